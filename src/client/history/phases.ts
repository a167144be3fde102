import type { ContainerView, TaskView, View } from '../../lab/index.ts';
import type { Silence, TaskPhase } from './types.ts';

/* Reads from one view what a history follows over time. */

export const hasEnded = ({ state }: TaskView): boolean =>
  /^(complete|shutdown|failed|rejected|remove|orphaned)$/.test(state);

/** Whether a leader has marked a node as down. Without one, the view only guesses. */
export const isDown = (nodeId: string, swarm: View['swarm']): boolean =>
  swarm?.leader !== undefined && swarm.nodes[nodeId]?.state === 'down';

const isUp = (container: ContainerView | undefined): boolean =>
  container?.state === 'running' || container?.state === 'paused';

export const sharesSlot = (one: TaskView, other: TaskView): boolean =>
  one.serviceName === other.serviceName && one.slot === other.slot && (one.slot > 0 || one.nodeId === other.nodeId);

/**
 * @param container its container, which a host may have before the manager knows
 * @param followsAnother whether another task in its slot was still up when it began
 * @returns undefined if it isn't up, and isn't going to be
 */
export function phaseOf(
  task: TaskView,
  container: ContainerView | undefined,
  followsAnother: boolean,
  { swarm }: View,
): TaskPhase | undefined {
  const isWanted = task.desiredState === 'running' || task.desiredState === 'complete' || task.desiredState === 'ready';
  if (isUp(container)) {
    if (isDown(task.nodeId, swarm)) return 'abandoned';
    if (container!.health === 'unhealthy') return 'unhealthy';
    return !isWanted ? 'stopping' : container!.health === 'starting' ? 'checking' : 'running';
  }
  if (!isWanted || hasEnded(task) || task.state === 'running' || container?.state === 'exited') return undefined;
  if (task.state === 'pending' && task.error !== '') return 'pending';
  return task.desiredState === 'ready' && task.state === 'ready' && !followsAnother ? 'delayed' : 'starting';
}

/** Why a node's heartbeats don't reach the leader, if they don't. */
export function silenceOf(host: string, { hosts, swarm }: View): Silence['cause'] | undefined {
  const { powered, engine, cutFrom, swarm: membership } = hosts[host]!;
  const node = swarm?.nodes[membership.nodeId];
  if (!node) return undefined;
  if (!powered) return 'power';
  if (engine === 'stopped') return 'engine';
  const managers = Object.values(swarm.nodes).filter(({ role, id }) => role === 'manager' && id !== node.id);
  if (managers.length > 0 && managers.every(({ hostname }) => cutFrom.includes(hostname))) return 'link';
  return isDown(node.id, swarm) ? 'unknown' : undefined;
}
