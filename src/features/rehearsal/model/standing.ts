import type { ServiceView, View } from '../../../lab/index.ts';
import { hasTasks, tasksByService } from './stack-view.ts';
import { steady } from './stack-lab.ts';
import { errorReasonOf } from '../../../lab/rules/task-errors.ts';

/* Tells which services of a lab are not up. */

/** The services that lack tasks. One whose tasks have finished and are not restarted lacks none. */
export function notUp(view: View): ServiceView[] {
  const tasks = tasksByService(view);
  return Object.values(view.swarm?.services ?? {}).filter((service) => !hasTasks(service, tasks(service.id)));
}

/** Whether a service keeps restarting, and only looks up because its latest attempt hasn't exited yet. */
export function isBetweenCrashes(view: View, service: ServiceView): boolean {
  if (service.mode.endsWith('job')) return false;
  const tasks = tasksByService(view)(service.id).filter(({ upToDate }) => upToDate);
  const ended = tasks.filter(({ state }) => state === 'failed' || state === 'complete');
  return tasks.some(
    ({ state, since, slot }) =>
      state === 'running' && view.clock.now - since < steady && ended.filter((each) => each.slot === slot).length > 1,
  );
}

/** Whether waiting can't help a service, because its image doesn't exist. */
export const hasNoImage = (view: View, service: ServiceView): boolean =>
  tasksByService(view)(service.id).some((task) => errorReasonOf(task) === 'no-image');
