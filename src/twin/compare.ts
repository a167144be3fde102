import type { TaskView, Twin, View } from '../lab/index.ts';
import { list, plain, text } from './objects.ts';

/** For "N of M services run as in yours". */
export interface ServiceComparison {
  /** How many of the imported services are in the same state as in the original swarm, out of `total`. */
  readonly same: number;
  readonly total: number;
  /** The names of the others. */
  readonly differing: readonly string[];
}

/**
 * Compares the services in a lab's view with the imported swarm. A healthy service matches if as many of its tasks run as in
 * the original, a failing one if its tasks fail, and a finished one if none of its tasks has failed.
 */
export function servicesAsImported({ objects, notes }: Twin, { swarm }: View): ServiceComparison {
  // The objects may come from a link, and have any shape.
  const services = list(objects.services).map(plain);
  const expected = new Map<unknown, number>();
  for (const { ServiceID, State } of list(objects.tasks).map(plain))
    if (State === undefined) expected.set(ServiceID, (expected.get(ServiceID) ?? 0) + 1);
  const tasks = new Map<string, TaskView[]>(services.map(({ ID }) => [text(ID), []]));
  for (const task of Object.values(swarm?.tasks ?? {})) tasks.get(task.serviceId)?.push(task);
  const differing = services.filter(({ ID, Outcome, FailsOn }) => {
    const service = swarm?.services[text(ID)];
    if (!service) return true;
    const own = tasks.get(service.id) ?? [];
    const hasFailed = own.some(({ state }) => state === 'failed' || state === 'rejected');
    const { State = 'running' } = plain(Outcome);
    if (State === 'complete') return hasFailed;
    if (State !== 'running' || FailsOn) return !hasFailed;
    const running = own.filter(({ state, desiredState }) => state === 'running' && desiredState === 'running');
    return running.length !== (notes?.withoutTasks ? service.desired : (expected.get(ID) ?? 0));
  });
  return {
    same: services.length - differing.length,
    total: services.length,
    differing: differing.map(({ Spec }) => text(plain(Spec)['Name'])),
  };
}
