import type { TaskView, View, VisitStop } from './view.ts';

/** The task at a stop. If it never accepted the connection, only its address tells which one it is. */
export function taskAt({ swarm }: View, { taskId, address }: VisitStop): TaskView | undefined {
  if (address === undefined) return swarm?.tasks[taskId ?? ''];
  const hasAddress = ({ networks, state }: TaskView): boolean =>
    state === 'running' && networks.some(({ addresses }) => addresses.some((each) => each.startsWith(`${address}/`)));
  return Object.values(swarm?.tasks ?? {}).find(hasAddress);
}
