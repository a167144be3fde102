import type { HostView, NodeView, ServiceView, SwarmView, TaskView, View } from './view.ts';

/**
 * Whether the swarm will change without further input: an update or a task is in progress, or a node's state does not match
 * its host yet. A task that no node can take does not count: it needs an input.
 */
export function unsettled({ swarm, hosts }: View): boolean {
  if (!swarm) return false;
  return (
    Object.values(swarm.services).some(isUpdating) ||
    tasksInProgress(swarm).length > 0 ||
    Object.values(swarm.nodes).some((node) => settledState(node, hosts[node.hostname], leaderOf(swarm)) !== node.state)
  );
}

/**
 * Whether the managers are working toward an end: an update that isn't stuck on a task without a node, or the verdict on
 * a node that has fallen silent.
 */
export function isMakingProgress({ swarm, hosts }: View): boolean {
  if (swarm?.leader === undefined) return false;
  const stuck = new Set(
    Object.values(swarm.tasks).flatMap(({ serviceId, state, desiredState }) =>
      state === 'pending' && isWanted(desiredState) ? serviceId : [],
    ),
  );
  const isSilent = (node: NodeView): boolean =>
    node.state !== 'down' && settledState(node, hosts[node.hostname], leaderOf(swarm)) === 'down';
  return (
    Object.values(swarm.services).some((service) => isUpdating(service) && !stuck.has(service.id)) ||
    Object.values(swarm.nodes).some(isSilent)
  );
}

export const tasksInProgress = ({ tasks, nodes }: SwarmView): TaskView[] =>
  Object.values(tasks).filter((task) => inProgress(task, (id) => nodes[id]?.state === 'ready'));

const isUpdating = ({ update }: ServiceView): boolean =>
  update?.state === 'updating' || update?.state === 'rollback_started';

const isWanted = (desiredState: TaskView['desiredState']): boolean =>
  desiredState === 'running' || desiredState === 'ready';

const leaderOf = ({ nodes, leader = '' }: SwarmView): string => nodes[leader]?.hostname ?? '';

const startingStates = new Set(['assigned', 'accepted', 'preparing', 'ready', 'starting']);

/** Whether a task on a reachable node is starting, waiting for its restart delay, or being stopped. */
export function inProgress({ desiredState, state, nodeId }: TaskView, isReady: (nodeId: string) => boolean): boolean {
  if (!isReady(nodeId)) return false;
  if (isWanted(desiredState)) return startingStates.has(state);
  return state === 'running' && (desiredState === 'shutdown' || desiredState === 'remove');
}

/**
 * The state that the managers will see without further input: a node follows its host, and one that they have not heard of
 * since their election is Unknown only for a while.
 */
export function settledState(node: NodeView, host: HostView | undefined, leader: string): NodeView['state'] {
  const hasLeft = host?.swarm.nodeId !== node.id;
  if (!hasLeft && host.powered && host.engine === 'running' && !host.cutFrom.includes(leader)) return 'ready';
  return node.state === 'unknown' || (node.state === 'ready' && !hasLeft) ? 'down' : node.state;
}
