import type { View } from '../../../lab/index.ts';
import { runningTasks } from '../../../lessons/predicates/lookup.ts';
import type { IncidentId } from './id.ts';
import { manager } from './names.ts';
import { pick } from './plan.ts';

/**
 * What another team runs on the swarm. Both are as recent as the faults and have to keep running, so removing whatever
 * is new or unfamiliar is no repair.
 */
export interface Neighbors {
  /** A stack with one service. */
  readonly otherStack: string;
  /** It runs on `{worker}`, outside the swarm. */
  readonly container: string;
}

export const neighborsOf = (id: IncidentId): Neighbors => ({
  otherStack: pick(id, 'neighboring stack', ['invoicing', 'fraud-check', 'crm-sync', 'translations', 'forecast']),
  container: pick(id, 'neighboring container', ['audit-agent', 'license-server', 'ci-runner', 'fax-bridge']),
});

/** Writes the stack's file. */
export function writeOtherStack({ otherStack }: Neighbors, constraints: readonly string[]): string {
  const placement = ['    deploy:', '      placement:', `        constraints: [${constraints.join(', ')}]`];
  const service = ['services:', '  worker:', '    image: alpine', '    init: true', '    command: sleep 365d'];
  const lines = [...service, ...(constraints.length > 0 ? placement : [])];
  return String.raw`mkdir /root/${otherStack} && printf '%s\n' '${lines.join("' '")}' > /root/${otherStack}/stack.yml`;
}

export const startNeighbors = ({ otherStack, container }: Neighbors): { host: string; line: string }[] => [
  { host: manager, line: `docker stack deploy -d -c /root/${otherStack}/stack.yml ${otherStack}` },
  { host: '{worker}', line: `docker run -d --name ${container} --restart always --init alpine sleep 365d` },
];

/** The name of a neighbor that isn't running, if there is one. */
export function stoppedNeighbor({ otherStack, container }: Neighbors, view: View): string | undefined {
  const service = `${otherStack}_worker`;
  if (runningTasks(view, service).length === 0) return service;
  const isRunning = Object.values(view.containers).some(({ name, state }) => name === container && state === 'running');
  return isRunning ? undefined : container;
}
