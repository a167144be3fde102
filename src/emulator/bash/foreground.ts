import { Interrupted, type ExitStatus, type Process } from '../host/index.ts';
import type { Co } from '../sim/index.ts';
import { addJob, jobLine } from './jobs.ts';
import type { Io, Job, Shell } from './state.ts';

/**
 * Waits for the processes of a foreground pipeline; in an interactive shell, they control the terminal. A pipeline
 * ended by SIGINT ends the whole line, as if the shell had received the signal; one stopped by SIGTSTP becomes a job.
 * Returns the exit statuses.
 * @param job a continued job (`fg`); absent for a new pipeline
 */
export function* runInForeground(sh: Shell, children: readonly Process[], io: Io, job?: Job): Co<number[]> {
  if (!sh.interactive) {
    const codes: number[] = [];
    for (const child of children) codes.push(yield* waitInScript(sh, child));
    return codes;
  }
  const { terminal } = sh.self;
  const leader = children[0];
  if (terminal && leader) terminal.foreground = leader.pgid;
  const exits: ExitStatus[] = [];
  const interrupts = terminal?.interrupts;
  try {
    for (const child of children) {
      exits.push(yield* sh.self.wait(child, { untraced: true }));
      if (exits.at(-1)?.stopped) break;
    }
  } finally {
    if (terminal) {
      terminal.foreground = sh.self.pgid;
      terminal.mode = 'cooked';
      terminal.echo = true;
    }
  }
  yield* io.get(2)?.write(outcome(sh, children, exits, job)) ?? sh.self.charge(0);
  if (exits.some((exit) => exit.signal === 'SIGINT' && !exit.stopped)) throw new Interrupted('SIGINT');
  if (terminal?.interrupts !== interrupts && endsOnAnyInterrupt(sh)) throw new Interrupted('SIGINT');
  return exits.map((exit) => exit.code);
}

/**
 * Bash goes on with a loop if its command handles SIGINT, as `docker` does. A lab's terminal can't be closed to stop
 * such a loop, so Ctrl-C always ends it.
 */
const endsOnAnyInterrupt = (sh: Shell): boolean =>
  sh.loops + sh.callerLoops > 0 && !sh.self.host.olderRules?.has('a loop outlasts a handled Ctrl-C');

/** Waits for a child of a script. After SIGINT the shell still waits, and ends by the signal only if the child did. */
function* waitInScript(sh: Shell, child: Process): Co<number> {
  try {
    return (yield* sh.self.wait(child)).code;
  } catch (error) {
    if (!(error instanceof Interrupted) || error.signal !== 'SIGINT') throw error;
    const { code, signal } = yield* sh.self.wait(child);
    if (signal === 'SIGINT' || endsOnAnyInterrupt(sh)) throw error;
    return code;
  }
}

/** The message about a pipeline that was stopped or killed. */
function outcome(sh: Shell, children: readonly Process[], exits: readonly ExitStatus[], job: Job | undefined): string {
  const last = exits.at(-1);
  if (last?.stopped) {
    if (job) job.reported = false;
    const stopped = job ?? addJob(sh, children, sh.text);
    return `\n${jobLine(sh, stopped)}`;
  }
  if (last?.signal === 'SIGKILL') return 'Killed\n';
  return last?.signal === 'SIGTERM' ? 'Terminated\n' : '';
}
