import type { Co } from '../../sim/index.ts';
import { Errno } from '../errno.ts';
import { findProgram, ScriptError, type Caller, type Executable } from './execute.ts';
import type { Signal } from './signals.ts';
import type { Process, Program } from '../types.ts';

/* How a command starts in a container, and how that fails (recording 170). */

const FORWARDED: readonly Signal[] = ['SIGHUP', 'SIGINT', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2', 'SIGTERM', 'SIGWINCH'];

/** Waits for a child and forwards the signals of its parent to it. Returns the child's status. */
export function* superviseChild(self: Process, child: Process): Co<number> {
  for (const signal of FORWARDED) self.trap(signal, () => child.signal(signal));
  return (yield* self.wait(child)).code;
}

const failing = (argv: readonly string[], status: number, message: (self: Process) => string): Executable => ({
  argv,
  *program(self) {
    yield* self.printError(`${message(self)}\n`);
    return status;
  },
});

/**
 * A command as runc starts it. runc only checks that the file is executable, so a broken script starts and then exits.
 * @throws Errno if that check fails
 */
export function findForRunc(argv: readonly string[], caller: Caller): Executable {
  try {
    return findProgram(argv, caller);
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    return failing(argv, 255, () => `exec ${error.path}: ${error.message.toLowerCase()}`);
  }
}

/** A pid 1 that runs a command as its child, forwards signals and ends with its status (`docker run --init`, tini). */
export function dockerInit(child: Executable, typed: readonly string[]): Executable {
  const program: Program = (self) => superviseChild(self, self.spawn(child));
  return { program, argv: ['/sbin/docker-init', '--', ...typed] };
}

/** A command as tini starts it. One that can't run becomes a process that says so. */
export function findForInit(argv: readonly string[], caller: Caller): Executable {
  try {
    return findProgram(argv, caller);
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    // Unlike runc, tini gives a script without `#!` to the shell.
    if (error instanceof ScriptError && error.code === 'ENOEXEC' && caller.files.exists('/bin/sh'))
      return findForInit(['/bin/sh', error.path, ...argv.slice(1)], caller);
    const status = { ENOENT: 127, EACCES: 126 }[error.code as string] ?? 1;
    return failing(argv, status, ({ pid }) => `[FATAL tini (${pid})] exec ${argv[0]} failed: ${error.message}`);
  }
}
