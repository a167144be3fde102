import type { Co } from '../../sim/index.ts';
import type { Signal } from './signals.ts';
import type { Process, Program } from '../types.ts';

const FORWARDED: readonly Signal[] = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2', 'SIGTERM', 'SIGWINCH'];

/** Waits for a child and forwards the signals of its parent to it. Returns the child's status. */
export function* superviseChild(self: Process, child: Process): Co<number> {
  for (const signal of FORWARDED) self.trap(signal, () => child.signal(signal));
  return (yield* self.wait(child)).code;
}

/** A pid 1 that runs one command as its child, forwards signals and ends with its status (`docker run --init`, tini). */
export function dockerInit(
  command: { program: Program; argv: readonly string[] },
  typed: readonly string[],
): typeof command {
  const program: Program = function* (self) {
    return yield* superviseChild(self, self.spawn({ argv: command.argv, program: command.program }));
  };
  return { program, argv: ['/sbin/docker-init', '--', ...typed] };
}
