import type { Statement } from 'unbash';
import type { ExitStatus, Process, Signal } from '../host/index.ts';
import type { Co } from '../sim/index.ts';
import { Exit, Leave, Return, ShellError } from './flow.ts';
import { complain } from './io.ts';
import type { Io, Shell } from './state.ts';

/* A shell as a process: how it ends, its forked copies, its traps. */

/** Runs a shell's commands to the end: handles `exit` and errors, then runs the EXIT trap. Returns the exit status. */
export function* runToEnd(sh: Shell, io: Io, work: () => Co<number>): Co<number> {
  try {
    sh.status = yield* work();
  } catch (error) {
    if (error instanceof Exit || error instanceof Return) sh.status = error.status;
    else if (error instanceof ShellError) {
      yield* complain(sh, io, error.message);
      sh.status = error.status;
    } else if (!(error instanceof Leave)) throw error;
  }
  try {
    yield* runTrap(sh, 'EXIT', io);
  } catch (error) {
    if (!(error instanceof Exit)) throw error;
    sh.status = error.status;
  }
  return sh.status & 255;
}

/** Forks a child process that runs statements on a copy of the shell. */
export function subshell(
  sh: Shell,
  io: Io,
  statements: readonly Statement[],
  source: string,
  newGroup = false,
): Process {
  return fork(
    sh,
    io,
    (copy, files) => {
      copy.source = source;
      return copy.evaluate(statements, files);
    },
    newGroup,
  );
}

/** Forks a child process that runs `body` on a copy of the shell and ends with its status. */
export function fork(sh: Shell, io: Io, body: (copy: Shell, io: Io) => Co<number>, newGroup = false): Process {
  return sh.self.spawn({
    argv: sh.self.argv,
    files: io,
    newGroup,
    env: sh.self.env,
    program: (child) => {
      const copy = sh.fork(child);
      copy.vars.set('$', String(sh.vars.get('$') ?? sh.self.pid));
      const files = new Map(child.files);
      return runToEnd(copy, files, () => body(copy, files));
    },
  });
}

/** Runs the commands of a trap, if it is set; `$?` is preserved. */
export function* runTrap(sh: Shell, name: string, io: Io): Co<void> {
  const commands = sh.traps.get(name);
  const { interpreter } = sh; // `trap` is a command, so the interpreter has been loaded
  if (!commands || !interpreter) return;
  if (name === 'EXIT') sh.traps.delete('EXIT');
  const { status, source, trapped } = sh;
  sh.trapped ??= source.slice(0, sh.pos);
  sh.source = commands;
  try {
    yield* sh.evaluate(interpreter.parse(commands).commands, io);
  } finally {
    sh.source = source;
    sh.trapped = trapped;
  }
  sh.status = status;
}

/** Runs the traps of signals that arrived in the meantime. */
export function* runPending(sh: Shell, io: Io): Co<void> {
  for (let name = sh.pending.shift(); name !== undefined; name = sh.pending.shift()) yield* runTrap(sh, name, io);
}

/** Sets a trap: commands, '' to ignore the signal, undefined to restore the default. */
export function setTrap(sh: Shell, name: string, commands: string | undefined): void {
  if (commands === undefined) sh.traps.delete(name);
  else sh.traps.set(name, commands);
  if (name === 'EXIT' || name === 'ERR' || name === 'DEBUG' || name === 'RETURN') return;
  const signal = `SIG${name}` as Signal;
  if (commands === undefined) sh.self.trap(signal, 'default');
  else if (commands === '') sh.self.trap(signal, 'ignore');
  else sh.self.trap(signal, () => sh.pending.push(name));
}

/** Forwards a signal to a program that should have replaced its parent. Like a pid 1, it then only gets signals it handles. */
export function forwardSignal(self: Process, child: Process, signal: Signal): void {
  if (self.pid !== 1 || child.handles(signal)) self.kill(child.pid, signal);
}

/** Waits for a program that should have replaced its parent (exec), and forwards SIGTERM to it. */
export function* waitForReplacement(self: Process, child: Process): Co<ExitStatus> {
  self.trap('SIGTERM', () => forwardSignal(self, child, 'SIGTERM'));
  return yield* self.wait(child);
}
