import { runCommand, type Lab, type ServiceView, type View } from '../../../lab/index.ts';
import { hasTasks, tasksByService } from './stack-view.ts';
import { steady } from './stack-lab.ts';

/* Tells which services of a lab are not up, and why. */

/** Runs a command line on a manager. */
export type Run = (line: string) => ReturnType<typeof runCommand>;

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
  tasksByService(view)(service.id).some(({ error }) => error.startsWith('No such image'));

/** Why a service's tasks don't run. */
export interface Diagnosis {
  readonly cause: 'pending' | 'rejected' | 'exited' | 'unhealthy' | 'other';
  /** The newest error, as `docker service ps` shows it, with what the program or its health check printed. */
  readonly why: string;
  /** The part of `why` that the program or its health check printed; absent if the task failed before either ran. */
  readonly printed?: string | undefined;
  readonly exitCode?: number | undefined;
  /** The end of the service's log, if its program ran. */
  readonly log: string;
  /** The names that its containers tried to reach and couldn't resolve. */
  readonly unresolved: readonly string[];
}

/** The last line that a container's failing health check printed. */
async function checkOutput(lab: Lab, host: string, container: string): Promise<string> {
  const { stdout, exit } = await runCommand(lab, host, `docker inspect -f '{{json .State.Health.Log}}' ${container}`);
  const results = exit === 0 ? (JSON.parse(stdout) as { ExitCode: number; Output: string }[] | null) : null;
  const last = results?.findLast(({ ExitCode }) => ExitCode !== 0);
  return last?.Output.trim().split('\n').at(-1) || `its check exits with ${last?.ExitCode ?? 1}`;
}

/** The line of a log that most likely says why a program exited. */
function reasonIn(log: string): string | undefined {
  const lines = log.split('\n').filter((line) => line.trim() !== '' && !line.startsWith('Swarmbox '));
  return (lines.find((line) => /error|fatal|emerg|not found|no such|does not/i.test(line)) ?? lines.at(-1))?.trim();
}

export async function diagnose(lab: Lab, run: Run, service: ServiceView): Promise<Diagnosis> {
  const view = lab.view();
  const tasks = tasksByService(view)(service.id).toSorted((a, b) => b.createdAt - a.createdAt);
  const failed = tasks.find(({ error }) => error !== '');
  const quoted = `"${failed?.error ?? ''}"`;
  if (failed?.state === 'pending' || failed?.state === 'rejected')
    return { cause: failed.state, why: quoted, log: '', unresolved: [] };
  const containers = tasks.flatMap(({ containerId = '' }) => view.containers[containerId] ?? []);
  const unresolved = view.requests.flatMap(({ from, to, outcome }) =>
    outcome === 'no such host' && tasks.some(({ containerId }) => containerId === from) ? [to] : [],
  );
  const { stdout: log } = await run(`docker service logs --raw --tail 30 ${service.name} 2>&1`);
  const unhealthy = containers.find(({ health }) => health === 'unhealthy');
  // A server that exits cleanly when it is stopped, as nginx does, leaves no error on its task.
  if (!failed && unhealthy) {
    const printed = await checkOutput(lab, unhealthy.host, unhealthy.id);
    return { cause: 'unhealthy', why: `unhealthy container (${printed})`, printed, log, unresolved };
  }
  if (!failed) {
    const { state } = tasks.find(({ desiredState }) => desiredState === 'shutdown') ?? tasks[0] ?? {};
    return { cause: 'other', why: state === undefined ? 'no task' : `task state: ${state}`, log, unresolved };
  }
  const hasExited = (failed.exitCode ?? 0) !== 0 && failed.error.startsWith('task:');
  const reason = hasExited ? reasonIn(log) : undefined;
  const cause =
    unhealthy || failed.error.endsWith('unhealthy container') ? 'unhealthy' : hasExited ? 'exited' : 'other';
  return {
    cause,
    why: reason === undefined ? quoted : `${quoted} (${reason})`,
    printed: reason,
    exitCode: failed.exitCode,
    log,
    unresolved,
  };
}
