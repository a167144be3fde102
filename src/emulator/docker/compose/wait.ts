import { millisecond, type Co } from '../../sim/index.ts';
import { Failure } from '../failure.ts';
import { pathOf } from '../service/find.ts';
import type { Call } from '../command.ts';
import { nameOf, serviceName, type Listed } from './containers.ts';
import type { Events, Status } from './events.ts';
import type { Dependency, ProjectService } from './project.ts';
import { warn } from './warn.ts';

/*
 * Waits for containers like `docker compose` does (models docker/compose pkg/compose/convergence.go waitDependencies).
 */

interface Inspected {
  readonly State: { Status: string; ExitCode: number; Health?: { Status: string } };
  readonly Config: { Healthcheck?: object | null };
}

/** The condition of `up --wait`: healthy, or running without a health check. */
const running = 'running_or_healthy';

/** The word for a container that satisfies a condition; undefined if it does not yet, an error if it never will. */
function reached(
  { State, Config }: Inspected,
  name: string,
  service: string,
  condition: string,
): string | Error | undefined {
  const { Status, ExitCode, Health } = State;
  if (condition === 'service_completed_successfully') {
    if (Status !== 'exited') return undefined;
    if (ExitCode === 0) return 'Exited';
    return new Error(`service ${JSON.stringify(service)} didn't complete successfully: exit ${ExitCode}`);
  }
  const why = condition === running ? '' : 'dependency failed to start: ';
  if (Status === 'exited') return new Error(`${why}container ${name} exited (${ExitCode})`);
  if (condition === running && !Config.Healthcheck) return Status === 'running' ? 'Healthy' : undefined;
  if (!Health) return new Error(`${why}container ${name} has no healthcheck configured`);
  if (Health.Status === 'unhealthy') return new Error(`${why}container ${name} is unhealthy`);
  return Health.Status === 'healthy' ? 'Healthy' : undefined;
}

/** Waits until the dependencies of a service satisfy their conditions. Throws Failure if one never will. */
export function* waitFor(
  call: Call,
  needs: readonly Dependency[],
  containers: readonly Listed[],
  events: Events,
): Co<void> {
  const { self, api } = call;
  const tell = (container: Listed, status: Status, state: string): Co<void> =>
    events.report({ id: `Container ${nameOf(container)}`, status, state });
  const left: { need: Dependency; container: Listed }[] = [];
  for (const need of needs) {
    if (need.condition === 'service_started') continue;
    // There are none after --no-deps, or for a service with a scale of 0.
    for (const container of containers.filter((each) => serviceName(each) === need.service)) {
      yield* tell(container, 'working', 'Waiting');
      left.push({ need, container });
    }
  }
  while (left.length > 0) {
    yield* self.sleep(500 * millisecond);
    for (const one of [...left]) {
      const { need, container } = one;
      const inspected = yield* api.get<Inspected>(pathOf('containers', container.Id, '/json'));
      const word = reached(inspected, nameOf(container), need.service, need.condition);
      if (word === undefined) continue;
      if (!(word instanceof Error)) yield* tell(container, 'done', word);
      else if (need.required) {
        yield* tell(container, 'error', need.condition === 'service_healthy' ? 'Error' : word.message);
        throw new Failure(word.message);
      } else {
        const reason = `optional dependency ${JSON.stringify(need.service)} failed to start`;
        yield* tell(container, 'warning', `Skipped: ${reason}`);
        yield* warn(call, `${reason}: ${word.message}`);
      }
      left.splice(left.indexOf(one), 1);
    }
  }
}

/** `up --wait`: waits until all services are running, and healthy if they have a health check. */
export const waitForAll = (
  call: Call,
  services: readonly ProjectService[],
  containers: readonly Listed[],
  events: Events,
): Co<void> =>
  waitFor(
    call,
    services.map(({ name }) => ({ service: name, condition: running, required: true })),
    containers,
    events,
  );
