import type { Co } from '../../sim/index.ts';
import type { Call } from '../command.ts';
import { Future } from '../container/future.ts';
import { serviceName, type Listed } from './containers.ts';
import type { Project } from './project.ts';

/**
 * Runs an action for all containers at once, except that a service waits for its dependencies (models docker/compose
 * pkg/compose/dependencies.go).
 *
 * @param containers in the order of their dependencies
 * @param backwards whether a service waits for the services that depend on it instead, as when it stops
 */
export function* together(
  { self }: Call,
  { services }: Project,
  containers: readonly Listed[],
  act: (container: Listed) => Co<void>,
  backwards = false,
): Co<void> {
  const needs = (one: string, other: string): boolean =>
    services.some((service) => service.name === one && service.waits.some((need) => need.service === other));
  const jobs: { name: string; job: Future<void> }[] = [];
  for (const container of backwards ? [...containers].reverse() : containers) {
    const name = serviceName(container);
    const before = jobs.filter((each) => (backwards ? needs(each.name, name) : needs(name, each.name)));
    const work = function* (): Co<void> {
      for (const { job } of before) yield* job.result();
      yield* act(container);
    };
    jobs.push({ name, job: new Future(self.clock, work()) });
  }
  for (const { job } of jobs) yield* job.result();
}
