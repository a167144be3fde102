import type { TaskView, View, VisitStop } from './view.ts';

/** The time from one visitor to the next. */
export const visitsEvery = 500_000;

/** A visitor gives up after this long. A proxy takes three seconds to report that it can't reach a container. */
export const visitorPatience = 4_000_000;

/** The task at a stop. If it never accepted the connection, only its address tells which one it is. */
export function taskAt({ swarm }: View, { taskId, address }: VisitStop): TaskView | undefined {
  if (address === undefined) return swarm?.tasks[taskId ?? ''];
  const hasAddress = ({ networks, state }: TaskView): boolean =>
    state === 'running' && networks.some(({ addresses }) => addresses.some((each) => each.startsWith(`${address}/`)));
  return Object.values(swarm?.tasks ?? {}).find(hasAddress);
}
