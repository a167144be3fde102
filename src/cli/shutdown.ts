import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';

export const endingSignals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** The parent and the process group of a process. */
interface ProcessInfo {
  readonly parent: number;
  readonly group: number;
  readonly argv: readonly string[];
}

/** Reads a process; undefined where it does not exist, or this system cannot tell. */
function readProcess(pid: number): ProcessInfo | undefined {
  try {
    if (process.platform === 'linux') {
      // The name before these fields may contain anything, even brackets and spaces (proc_pid_stat(5)).
      const [, parent, group] = readFileSync(`/proc/${pid}/stat`, 'utf8')
        .replace(/^.*\) /s, '')
        .split(' ');
      const argv = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0').slice(0, -1);
      return { parent: Number(parent), group: Number(group), argv };
    }
    const line = execFileSync('ps', ['-o', 'ppid=,pgid=,args=', '-p', String(pid)], { encoding: 'utf8' });
    const [parent, group, ...argv] = line.trim().split(/\s+/);
    return { parent: Number(parent), group: Number(group), argv };
  } catch {
    return undefined;
  }
}

/** A `&` that starts a command in the background, in contrast to `a && b` and `2>&1`. */
const background = /(?<![&>])&(?![&>])/;

/**
 * npx, npm and make start a command through `sh -c`. That shell stays between them and this program, and passes no
 * signal on. Returns it, unless it started the program in the background on purpose; undefined where there is none.
 */
function shellBetween(): ProcessInfo | undefined {
  if (process.platform === 'win32') return undefined;
  const parent = readProcess(process.ppid);
  const [program = '', flag, ...line] = parent?.argv ?? [];
  const waits = /^(.*\/)?-?(ba|da|a|z|k)?sh$/.test(program) && flag === '-c' && !background.test(line.join(' '));
  return waits ? parent : undefined;
}

/** Milliseconds between two checks of the parent process. */
const often = process.platform === 'linux' ? 300 : 1_000;

/**
 * Ends this program when it gets a signal, or the command that started it does.
 *
 * @param clean called before the program ends
 */
export function endWhenTold(clean: () => unknown = () => undefined): void {
  let ending = false;
  const end = (): void => {
    // A user who interrupts a second time does not want to wait.
    if (ending) process.exit(0);
    ending = true;
    void Promise.resolve()
      .then(clean)
      .finally(() => process.exit(0));
  };
  for (const signal of endingSignals) process.on(signal, end);

  const shell = shellBetween();
  const pid = process.ppid;
  if (!shell) return;
  const watch = setInterval(() => {
    const isGone = process.ppid !== pid;
    // A shell that leads a process group was separated from its parent on purpose, to outlive it.
    const isLeft = !isGone && shell.group !== pid && readProcess(pid)?.parent !== shell.parent;
    if (!isGone && !isLeft) return;
    clearInterval(watch);
    end();
  }, often);
  watch.unref();
}

/** Creates a folder that is removed when the program ends. From then on, long computations delay Ctrl-C. */
export function temporaryFolder(prefix: string): string {
  const folder = mkdtempSync(join(tmpdir(), prefix));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  // A signal that nobody handles, as before `endWhenTold`, would end the program without that event.
  for (const signal of endingSignals)
    process.on(signal, () => process.listenerCount(signal) === 1 && process.exit(128 + constants.signals[signal]));
  return folder;
}
