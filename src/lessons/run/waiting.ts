import type { HostView, NodeView, TaskView, View } from '../../lab/index.ts';
import type { Text } from '../../i18n/text.ts';

/** Offers to skip the time for which the swarm needs no input. */
export const waitingMessage: Text = {
  ko: '이제 기다리기만 하면 돼요.',
  en: "All that's left is to wait.",
};

/**
 * Whether the swarm will change without further input: an update or a task is in progress, or a node's state does not match
 * its host yet. A task that no node can take does not count: it needs an input.
 */
export function unsettled(view: View): boolean {
  const { swarm, hosts } = view;
  if (!swarm) return false;
  const nodes = Object.values(swarm.nodes);
  const leader = nodes.find(({ id }) => id === swarm.leader)?.hostname ?? '';
  const isReady = (id: string): boolean => swarm.nodes[id]?.state === 'ready';
  return (
    Object.values(swarm.services).some(({ update }) => update && /^(updating|rollback_started)$/.test(update.state)) ||
    Object.values(swarm.tasks).some((task) => inProgress(task, isReady)) ||
    nodes.some((node) => settledState(node, hosts[node.hostname], leader) !== node.state)
  );
}

const startingStates = new Set(['assigned', 'accepted', 'preparing', 'ready', 'starting']);

/** Whether a task on a reachable node is starting, waiting for its restart delay, or being stopped. */
export function inProgress({ desiredState, state, nodeId }: TaskView, isReady: (nodeId: string) => boolean): boolean {
  if (!isReady(nodeId)) return false;
  if (desiredState === 'running' || desiredState === 'ready') return startingStates.has(state);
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
