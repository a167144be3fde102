import { isPlain, type Plain } from '../../../lab/script/guards.ts';
import { maxHosts, numberedHosts } from '../../model/starts.ts';

/* The hosts of an exercise that hasn't been checked yet. Posters load this, so it uses no schemas. */

/**
 * An exercise with `hosts` in today's notation. Stored ones may have `{ managers, workers, apart }`, where hosts that are
 * apart haven't joined the swarm. Their addresses stay, because a saved lab only continues on the very same hosts.
 */
export function withHostList(exercise: Plain): Plain {
  const { hosts: given, ...rest } = exercise;
  if (given === null) return rest;
  if (!isPlain(given)) return exercise;
  const { managers = 0, workers = 0, apart = 0, ...unknown } = given as Partial<Record<string, number>>;
  const areCounts = [managers, workers, apart].every((n) => Number.isInteger(n) && n >= 0 && n <= maxHosts);
  if (!areCounts || Object.keys(unknown).length > 0 || (workers > 0 && managers === 0)) return exercise;
  const hosts = numberedHosts(managers, workers + apart);
  const swarm = hosts.slice(0, managers + workers).map(({ name }) => name);
  return { ...exercise, hosts: managers === 1 ? hosts.length : hosts, ...(apart > 0 && { swarm }) };
}

export function hostNamesOf(exercise: Plain): string[] {
  const { hosts = 3 } = withHostList(exercise);
  const listed: unknown[] = Array.isArray(hosts) ? hosts : numberedHosts(1, Math.min(Number(hosts), maxHosts) - 1);
  return listed.slice(0, maxHosts).map((host) => String(isPlain(host) ? host['name'] : host));
}
