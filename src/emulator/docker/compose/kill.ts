import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { Future } from '../container/future.ts';
import { pathOf } from '../service/find.ts';
import type { Call, Command } from '../command.ts';
import { nameOf, type Listed } from './containers.ts';
import { chosen, stop } from './down.ts';
import { eventsOf } from './events.ts';
import { projectOf } from './project.ts';

/*
 * `docker compose kill`, `pause`, `unpause` and `rm`: they apply to all containers at once, regardless of dependencies.
 */

/** Runs an action for all chosen containers at once, and shows its progress. */
function* forAll(
  call: Call,
  containers: readonly Listed[],
  title: string,
  [doing, done]: readonly [string | undefined, string],
  act: (path: string) => Co<unknown>,
): Co<void> {
  const events = eventsOf(call.self, title);
  const jobs = containers.map(
    (container) =>
      new Future(
        call.self.clock,
        (function* () {
          const id = `Container ${nameOf(container)}`;
          if (doing) yield* events.report({ id, status: 'working', state: doing });
          yield* act(pathOf('containers', container.Id));
          yield* events.report({ id, status: 'done', state: done });
        })(),
      ),
  );
  for (const job of jobs) yield* job.result();
  yield* events.end();
}

const isStopped = ({ State }: Listed): boolean => ['created', 'exited', 'dead'].includes(State);

/** `docker compose kill`. */
export const kill: Command = function* (call) {
  const { self, api, flags } = call;
  const running = (yield* chosen(call, yield* projectOf(call), true)).filter((each) => !isStopped(each));
  if (running.length === 0) return yield* self.printError('no container to kill');
  const signal = flags.text('signal', 'SIGKILL');
  yield* forAll(call, running, 'Killing', ['Killing', 'Killed'], (path) =>
    api.post(`${path}/kill`, undefined, { signal }),
  );
};

const halt = (title: string, action: 'pause' | 'unpause', done: string): Command =>
  function* (call) {
    const running = (yield* chosen(call, yield* projectOf(call))).filter((each) => !isStopped(each));
    yield* forAll(call, running, title, [undefined, done], (path) => call.api.post(`${path}/${action}`));
  };
export const pause = halt('Pausing', 'pause', 'Paused');
export const unpause = halt('Running', 'unpause', 'Unpaused');

/** Asks for a confirmation like Compose does: with a coloured mark on a terminal only. */
function* confirm(self: Process, question: string): Co<boolean> {
  yield* self.print(self.stdin.terminal ? `\x1b[32m?\x1b[0m ${question} (y/N) ` : question);
  return /^\s*(y|yes|1|t|true)\s*$/im.test((yield* self.stdin.read()).split('\n')[0] ?? '');
}

/** `docker compose rm`: removes containers that have stopped. */
export const rm: Command = function* (call) {
  const { self, api, flags } = call;
  if (flags.is('stop')) yield* stop(call);
  const stopped = (yield* chosen(call, yield* projectOf(call))).filter(isStopped);
  if (stopped.length === 0) return yield* self.printError('No stopped containers\n');
  const question = `Going to remove ${stopped.map(nameOf).join(', ')}`;
  if (flags.is('force')) yield* self.print(`${question}\n`);
  else if (!(yield* confirm(self, question))) return;
  const options = { force: flags.is('force'), v: flags.is('volumes') };
  yield* forAll(call, stopped, 'Removing', ['Removing', 'Removed'], (path) => api.delete(path, options));
};
