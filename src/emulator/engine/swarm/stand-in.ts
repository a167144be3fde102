import type { ContainerSpec } from '../../api/index.ts';
import { Errno, NetError, signalNamed, type Process, type Program, type TreeSource } from '../../host/index.ts';
import type { HttpHandler } from '../../net/index.ts';
import { second, sleep, wait, within, type Co } from '../../sim/index.ts';
import type { TaskOutcome } from '../../swarm/index.ts';

/*
 * The program that takes the place of an imported service's own. The lab has neither the service's real image nor its data
 * and passwords, so the stand-in only repeats what the tasks did in the original swarm: keep running, finish, or fail.
 */

const [mainPath, checkPath] = ['/.swarmbox/stand-in', '/.swarmbox/health-check'];

/** How long a stand-in runs if its original ends by itself. */
const lifetime = second;

export interface StandIn {
  readonly service: string;
  readonly outcome: TaskOutcome;
  /** Seconds until it answers. */
  readonly startsIn: number;
  /** The ports on which it answers HTTP; 0 means all. */
  readonly ports: readonly number[];
}

/** The exit status in a task's error; undefined if its container never ran. */
export function exitStatusOf({ Error: error = '' }: TaskOutcome): number | undefined {
  const [, status] = /non-zero exit \((\d+)\)/.exec(error) ?? [];
  return status === undefined ? undefined : Number(status);
}

function listen(self: Process, { service, ports }: StandIn): void {
  const handler: HttpHandler = function* () {
    const body = `This is a stand-in for ${service}, in the container ${self.space.hostname}.\n`;
    return { status: 200, headers: { 'content-type': 'text/plain; charset=utf-8' }, body };
  };
  for (const port of ports)
    try {
      self.serve(port, handler);
    } catch (error) {
      // On the host's network, another service may have the port. The original then uses a different one.
      if (!(error instanceof Errno || error instanceof NetError)) throw error;
    }
}

/** The programs of one container: the stand-in, and a health check that passes once the stand-in answers. */
export function programsOf(standIn: StandIn, stopSignal: string | undefined): TreeSource {
  const { service, outcome, startsIn } = standIn;
  const signals = ['SIGINT', 'SIGTERM', 'SIGQUIT', signalNamed(stopSignal ?? '')] as const;
  let isReady = false;
  const main: Program = function* (self) {
    const stopped = (): Co<boolean> =>
      wait<boolean>((resume) => {
        for (const signal of signals) if (signal && signal !== 'SIGKILL') self.trap(signal, () => resume.value(true));
        return undefined;
      });
    const verb = { running: 'runs', complete: 'finishes', failed: 'fails', rejected: 'fails' }[outcome.State];
    yield* self.print(
      `Swarmbox does not run the programs of ${service}. This stand-in ${verb}, as the original does.\n`,
    );
    if (outcome.State !== 'running') {
      yield* sleep(self.clock, lifetime);
      return exitStatusOf(outcome) ?? 0;
    }
    if (startsIn > 0 && (yield* within(self.clock, stopped(), startsIn * second, () => false))) return 0;
    listen(self, standIn);
    isReady = true;
    yield* stopped();
    return 0;
  };
  const check: Program = function* () {
    return isReady ? 0 : 1;
  };
  return { [mainPath]: main, [checkPath]: check };
}

/** Makes the first health check come at once, for a task that was already running when the swarm was described. Nanoseconds. */
const alreadyHealthy = { StartPeriod: 60e9, StartInterval: 1e8 };

/**
 * A container's spec with the stand-in as its program.
 *
 * @param imageHasCheck whether the image has a health check of its own
 * @param wasRunning whether the task itself was imported
 */
export function withStandIn(spec: ContainerSpec, imageHasCheck: boolean, wasRunning: boolean): ContainerSpec {
  const { Args: _args, User: _user, Groups: _groups, Dir: _dir, ...rest } = spec;
  const [kind] = spec.Healthcheck?.Test ?? [];
  const isChecked = kind === undefined ? imageHasCheck : kind !== 'NONE';
  const Healthcheck = isChecked
    ? { ...spec.Healthcheck, ...(wasRunning ? alreadyHealthy : {}), Test: ['CMD', checkPath] }
    : { Test: ['NONE'] };
  return { ...rest, Command: [mainPath], Healthcheck };
}
