import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { firstChildOf, signalIfRunning } from '../processes.ts';
import { secondsSince } from '../transcript.ts';

export interface CommandOptions {
  /** Seconds until the command is killed. */
  limit: number;
  /** Seconds until Ctrl-C. */
  interruptAfter?: number;
  tty?: boolean;
  input?: string;
}

export interface CommandResult {
  stdout: string;
  stderr: string;
  /** -1 if the command was cut short. */
  exit: number;
  took: number;
  /** When each piece of the standard output arrived, and its size. */
  chunks: [seconds: number, bytes: number][];
}

const environment = {
  HOME: '/root',
  LANG: 'C.UTF-8',
  LOGNAME: 'root',
  PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
  SHELL: '/bin/bash',
  TERM: 'xterm',
  USER: 'root',
};

/** Output that arrives within this many seconds counts as one chunk. */
const chunkGap = 0.02;
/** A background job may hold the output open for ever, so it is read only this many milliseconds after the exit. */
const drainTime = 100;

export const quote = (word: string): string => `'${word.replaceAll("'", String.raw`'\''`)}'`;

/** Runs a line of Bash in a session of its own. `enter` is a command that runs its arguments in a child process. */
export async function runCommand(
  enter: readonly string[],
  line: string,
  options: CommandOptions,
): Promise<CommandResult> {
  const { limit, interruptAfter, tty = false, input } = options;
  const [program = '', ...args] = [...enter, ...(tty ? onTerminal(line) : ['setsid', 'bash', '-c', line])];
  const start = performance.now();
  const child = spawn(program, args, { env: environment, stdio: [tty || input ? 'pipe' : 'ignore', 'pipe', 'pipe'] });
  // A terminal's input stays open. A command that fails may not read its input, and tells so by its status.
  if (input) child.stdin!.on('error', () => undefined).end(input);

  const [stdout, stderr]: [Buffer[], Buffer[]] = [[], []];
  const chunks: CommandResult['chunks'] = [];
  child.stderr!.on('data', (data: Buffer) => stderr.push(data));
  child.stdout!.on('data', (data: Buffer) => {
    const [now, last] = [secondsSince(start), chunks.at(-1)];
    stdout.push(data);
    if (last && now - last[0] < chunkGap) last[1] += data.length;
    else chunks.push([now, data.length]);
  });

  const signalGroup = (signal: NodeJS.Signals): void => {
    const entered = firstChildOf(child.pid);
    const shell = tty ? firstChildOf(entered) : entered;
    if (shell !== undefined) signalIfRunning(-shell, signal);
  };
  let cutShort = false;
  const cut = (): void => {
    cutShort = true;
    signalGroup('SIGKILL');
    child.kill('SIGKILL');
  };
  const timers = [setTimeout(cut, limit * 1000)];
  if (interruptAfter !== undefined) timers.push(setTimeout(signalGroup, interruptAfter * 1000, 'SIGINT'));

  const closed = new Promise((resolve) => child.on('close', resolve));
  const [code, signal] = (await once(child, 'exit')) as [number | null, NodeJS.Signals];
  const took = secondsSince(start);
  timers.forEach(clearTimeout);
  await Promise.race([closed, sleep(drainTime)]);
  for (const stream of [child.stdout!, child.stderr!]) stream.removeAllListeners('data').resume();
  return {
    stdout: Buffer.concat(stdout).toString(),
    stderr: Buffer.concat(stderr).toString(),
    exit: cutShort ? -1 : (code ?? 128 + constants.signals[signal]),
    took,
    chunks,
  };
}

function onTerminal(line: string): string[] {
  const command = `stty cols 120 rows 40; exec bash -c ${quote(line)}`;
  return ['script', '--quiet', '--return', '--echo=always', '--command', command, '/dev/null'];
}
