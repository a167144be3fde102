import type { View } from '../../../lab/index.ts';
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
  /** It runs outside the swarm. */
  readonly container: string;
  readonly containerHost: string;
}

export const neighborsOf = (id: IncidentId, containerHost: string): Neighbors => ({
  containerHost,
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

export const startNeighbors = ({
  otherStack,
  container,
  containerHost,
}: Neighbors): { host: string; line: string }[] => [
  { host: manager, line: `docker stack deploy -d -c /root/${otherStack}/stack.yml ${otherStack}` },
  { host: containerHost, line: `docker run -d --name ${container} --restart always --init alpine sleep 365d` },
];

/** The neighbors that aren't running, each with the host on which it was started. */
export function stoppedNeighbors(
  { otherStack, container, containerHost }: Neighbors,
  view: View,
): { name: string; host: string }[] {
  const running = Object.values(view.containers).filter(
    ({ state, image }) => state === 'running' && /^alpine\b/.test(image),
  );
  const hasStack = running.some(({ name }) => name.startsWith(`${otherStack}_worker.`));
  const hasContainer = running.some(({ name, host }) => name === container && host === containerHost);
  return [
    ...(hasStack ? [] : [{ name: otherStack, host: manager }]),
    ...(hasContainer ? [] : [{ name: container, host: containerHost }]),
  ];
}
