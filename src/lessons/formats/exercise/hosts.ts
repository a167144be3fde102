/** The most hosts that an exercise may have. */
export const mostHosts = 9;

export interface HostCounts {
  managers: number;
  workers: number;
  /** Hosts that have not joined the swarm. */
  apart: number;
}

/** Names as in the lessons: swarm-manager, swarm-manager2 …, swarm-worker1 …, then the hosts outside the swarm. */
export function hostNames({ managers, workers, apart }: HostCounts): string[] {
  // Limit the number here too: a poster calls this before the exercise is checked.
  const upTo = (count: number): { length: number } => ({ length: Math.min(count, mostHosts) });
  return [
    ...Array.from(upTo(managers), (_, i) => `swarm-manager${i === 0 ? '' : i + 1}`),
    ...Array.from(upTo(workers + apart), (_, i) => `swarm-worker${i + 1}`),
  ].slice(0, mostHosts);
}

/**
 * The number of hosts of each kind, from an exercise's unchecked field `hosts`. A plain number means a manager and its
 * workers.
 */
export function hostCounts(hosts: unknown): HostCounts {
  if (typeof hosts === 'number') return { managers: 1, workers: Math.min(mostHosts, Math.max(1, hosts)) - 1, apart: 0 };
  return { managers: 0, workers: 0, apart: 0, ...(hosts as object | undefined) };
}
