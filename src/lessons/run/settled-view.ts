import type { NodeView, ServiceView, TaskView, View } from '../../lab/index.ts';
import { minute } from '../../lab/time.ts';
import { inProgress, settledState } from '../../lab/view/settling.ts';

/**
 * The view after the cluster has finished, without further input, what is in progress: tasks run, updates are complete,
 * nodes have the state of their hosts. This is an estimate of whether waiting can meet a step's goal: a service whose
 * tasks cannot start does not change, and a task of a lost node moves to any other node.
 */
export function settledView(view: View): View {
  const { swarm, hosts, clock } = view;
  if (!swarm) return view;
  const leader = Object.values(swarm.nodes).find(({ id }) => id === swarm.leader)?.hostname ?? '';
  const nodes = mapValues(swarm.nodes, (node): NodeView => ({
    ...node,
    state: settledState(node, hosts[node.hostname], leader),
  }));
  const others = Object.values(nodes).filter((node) => node.state === 'ready' && node.availability === 'active');
  const all = Object.values(swarm.tasks);
  const settle = (task: TaskView): TaskView[] => {
    const service = swarm.services[task.serviceId];
    if (!service || isBroken(service, all)) return [task];
    const lost = nodes[task.nodeId]?.state === 'down' && task.desiredState === 'running';
    if (lost) {
      const moved = others[0] && task.slot > 0 ? [running(task, service, others[0].id)] : [];
      return [{ ...task, desiredState: 'shutdown' }, ...moved];
    }
    if (task.desiredState === 'shutdown' || task.desiredState === 'remove')
      return [task.state === 'running' ? { ...task, state: 'shutdown' } : task];
    const replaced = isUpdating(service) && !task.upToDate && task.state === 'running';
    const starts = inProgress(task, (id) => nodes[id]?.state === 'ready');
    return [replaced || starts ? running(task, service, task.nodeId) : task];
  };
  const services = mapValues(swarm.services, (service): ServiceView => {
    const { update } = service;
    if (!update || !isUpdating(service) || isBroken(service, all)) return service;
    return {
      ...service,
      update: { ...update, state: update.state === 'updating' ? 'completed' : 'rollback_completed' },
    };
  });
  const tasks = Object.fromEntries(all.flatMap(settle).map((task) => [task.id, task]));
  return { ...view, clock: { ...clock, now: clock.now + minute }, swarm: { ...swarm, nodes, services, tasks } };
}

/** The same view, a minute later. Some conditions must hold for a while. */
export const later = (view: View): View => ({ ...view, clock: { ...view.clock, now: view.clock.now + minute } });

const isUpdating = ({ update }: ServiceView): boolean => /^(updating|rollback_started)$/.test(update?.state ?? '');

/**
 * Whether tasks of the current spec cannot start: one was rejected or has paused the update, or a slot failed twice. Any
 * other single failure may be an accident.
 */
function isBroken({ id, update }: ServiceView, tasks: readonly TaskView[]): boolean {
  const ended = tasks.filter(
    (task) => task.serviceId === id && task.upToDate && /^(rejected|failed)$/.test(task.state),
  );
  if (ended.length > 0 && update?.state.endsWith('paused')) return true;
  const slots = ended.map((task) => `${task.slot} ${task.nodeId}`);
  return ended.some(({ state }) => state === 'rejected') || new Set(slots).size < slots.length;
}

/** A task that runs in the place of another, with the service's current spec. */
function running(task: TaskView, { spec, specVersion }: ServiceView, nodeId: string): TaskView {
  return {
    ...task,
    id: nodeId === task.nodeId ? task.id : `${task.id} on ${nodeId}`,
    nodeId,
    state: 'running',
    desiredState: 'running',
    image: spec.TaskTemplate.ContainerSpec?.Image ?? task.image,
    specVersion,
    upToDate: true,
  };
}

function mapValues<T>(of: Readonly<Record<string, T>>, change: (value: T) => T): Record<string, T> {
  return Object.fromEntries(Object.entries(of).map(([key, value]) => [key, change(value)]));
}
