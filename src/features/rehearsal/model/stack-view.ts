import type { Micros } from '../../../emulator/sim/index.ts';
import type { ContainerView, ServiceView, TaskView, View } from '../../../lab/index.ts';

/* Reads a stack's services, tasks and containers from a lab's view. */

/** The label of a stack's objects. */
const stackLabel = 'com.docker.stack.namespace';

/** Services of a stack in the view, by their names in the stack file. */
export function servicesOf({ swarm }: View, stack: string) {
  return new Map(
    Object.values(swarm?.services ?? {})
      .filter(({ spec }) => spec.Labels[stackLabel] === stack)
      .map((service) => [service.name.slice(stack.length + 1), service]),
  );
}

/** The running containers of a service. */
export const containersOf = ({ containers, swarm }: View, serviceId: string): ContainerView[] =>
  Object.values(containers).filter(
    ({ state, taskId = '' }) => state === 'running' && swarm?.tasks[taskId]?.serviceId === serviceId,
  );

/** Whether Docker has made up the name of a volume, because the container asked for none. */
export const isUnnamed = (volume: string): boolean => /^[\da-f]{64}$/.test(volume);

/** Returns a function that gives the tasks of a service by its ID. */
export function tasksByService({ swarm }: View): (serviceId: string) => readonly TaskView[] {
  const tasks = new Map<string, TaskView[]>();
  for (const task of Object.values(swarm?.tasks ?? {})) {
    const others = tasks.get(task.serviceId);
    if (others) others.push(task);
    else tasks.set(task.serviceId, [task]);
  }
  return (serviceId) => tasks.get(serviceId) ?? [];
}

const isUpdating = ({ update }: ServiceView): boolean => /^(updating|rollback_started)$/.test(update?.state ?? '');

/** Until when the running updates of a stack count as making progress: their last step, and the delay after it. */
export function lastUpdateOf(view: View, stack: string): Micros {
  const tasksOf = tasksByService(view);
  let last = -Infinity;
  for (const { id, spec } of [...servicesOf(view, stack).values()].filter(isUpdating)) {
    const waits = [spec.UpdateConfig, spec.RollbackConfig].map((each) => (each?.Delay ?? 0) + (each?.Monitor ?? 0));
    for (const { state, since } of tasksOf(id)) {
      // A health check decides about a starting task sooner or later. Docker counts the waits in nanoseconds.
      last = Math.max(last, state === 'starting' ? view.clock.now : since + Math.max(...waits) / 1000);
    }
  }
  return last;
}

/** Whether a service has its wanted tasks, or these have done their work and are not restarted. */
export function hasTasks({ mode, running, desired, completed }: ServiceView, tasks: readonly TaskView[]): boolean {
  if (mode.endsWith('job')) return running + completed >= desired;
  if (mode === 'replicated' && running >= desired) return true;
  // A global service does not count a task that waits for its restart as a wanted one.
  if (tasks.some(({ desiredState }) => desiredState === 'ready')) return false;
  const current = tasks.filter(({ upToDate }) => upToDate);
  const isDone = current.every(({ state, desiredState }) => state === 'complete' && desiredState === 'shutdown');
  return running >= desired || (current.length > 0 && isDone);
}

/** The services of a stack that lack tasks or are being updated, by their names in the stack file. */
export function unsettledIn(view: View, stack: string): string[] {
  const tasksOf = tasksByService(view);
  return [...servicesOf(view, stack)]
    .filter(([, service]) => isUpdating(service) || !hasTasks(service, tasksOf(service.id)))
    .map(([name]) => name);
}

export const isReady = ({ state, health = 'healthy', taskId }: ContainerView): boolean =>
  taskId !== undefined && state === 'running' && health === 'healthy';

/**
 * Containers that work, by service: they run on a host that is on, and are healthy if they have a check. The swarm's own
 * count would include the tasks of a dead node until the leader notices.
 *
 * @param which counts only these
 */
export function readyContainers(
  { containers, swarm }: View,
  which: (container: ContainerView) => boolean = () => true,
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const container of Object.values(containers)) {
    const service = swarm?.tasks[container.taskId ?? '']?.serviceId;
    if (service !== undefined && isReady(container) && which(container))
      counts.set(service, (counts.get(service) ?? 0) + 1);
  }
  return counts;
}
