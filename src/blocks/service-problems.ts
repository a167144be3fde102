import type { ServiceView, View } from '../lab/index.ts';
import { dockerCommandsIn, runsDocker } from '../shell/invocations.ts';
import { second } from '../lab/time.ts';
import { wait, type RunnerLab, type Waiting } from './terminal/waiting.ts';

/** Docker watches a new task for this long before it calls it stable. */
const monitorTime = 5 * second;
/** Long enough for an application to be restarted a few times while its database starts. */
const startupTime = 60 * second;

const tasksOf = ({ id }: ServiceView, { swarm }: View) =>
  Object.values(swarm!.tasks).filter(({ serviceId }) => serviceId === id);

const stableTasks = (service: ServiceView, view: View): number =>
  tasksOf(service, view).filter(({ state, since }) => state === 'running' && view.clock.now - since >= monitorTime)
    .length;

function problemOf(service: ServiceView, view: View, isRollback: boolean): string | undefined {
  const { name, desired, update } = service;
  const tasks = tasksOf(service, view);
  const { error } = tasks.findLast((task) => task.error !== '' && task.upToDate) ?? {};
  if (update?.state.endsWith('paused')) return `Swarm has paused the update of ${name}.`;
  if (update?.state.startsWith('rollback') && !isRollback) return `Swarm has rolled back the update of ${name}.`;
  const running = stableTasks(service, view);
  return running < desired && error !== undefined
    ? `${name} stays at ${running}/${desired} replicas: ${error}.`
    : undefined;
}

/**
 * A list of services, counting only the tasks that go on running. Otherwise a service that keeps crashing would show
 * `1/1` whenever the command catches it between a start and the next crash.
 */
export function* withLastingReplicas(text: string, output: string, lab: RunnerLab): Waiting<string> {
  if (!runsDocker(text, 'service ls', 'stack services')) return output;
  const restarted = Object.values(lab.view().swarm?.services ?? {}).filter((service) =>
    tasksOf(service, lab.view()).some(({ error, upToDate }) => error !== '' && upToDate),
  );
  if (restarted.length === 0) return output;
  yield* wait(lab, monitorTime);
  return output.replace(/^.+$/gm, (line) => {
    const service = restarted.find(({ name }) => line.split(/\s+/).includes(name));
    if (!service || !lab.view().swarm) return line;
    return line.replace(/(?<!\S)\d+(?=\/\d)/, (n) => String(Math.min(Number(n), stableTasks(service, lab.view()))));
  });
}

/**
 * Waits for the services that a successful command has changed, and describes those that don't come up.
 * @param before the view before the command
 */
export function* serviceProblems(text: string, before: View, lab: RunnerLab): Waiting<string | undefined> {
  const commands = dockerCommandsIn(text, 'stack deploy', 'service create', 'service update', 'service scale');
  if (commands.length === 0) return undefined;
  const isRollback = commands.some(({ has }) => has('--rollback'));
  const changed = (): ServiceView[] =>
    Object.values(lab.view().swarm?.services ?? {}).filter(({ id, mode, specVersion, update }) => {
      const old = before.swarm?.services[id];
      return !mode.endsWith('job') && (specVersion !== old?.specVersion || update?.startedAt !== old.update?.startedAt);
    });
  const isUp = (service: ServiceView): boolean =>
    stableTasks(service, lab.view()) >= service.desired && service.update?.state !== 'updating';
  yield* wait(lab, second);
  yield* wait(lab, startupTime, () => changed().every(isUp));
  const problems = changed().flatMap((service) => problemOf(service, lab.view(), isRollback) ?? []);
  return problems.join(' ') || undefined;
}
