import { Fabric } from '../../../../src/emulator/net/index.ts';
import { createHost, type Host, type Space, type TerminalMaster } from '../../../../src/emulator/host/index.ts';
import { shell } from '../../../../src/emulator/bash/index.ts';
import { userland } from '../../../../src/emulator/programs/index.ts';
import { Chance, Clock, second } from '../../../../src/emulator/sim/index.ts';

const START = 1_790_000_000 * second;

/** A host with all programs, and its own clock. */
export function machine(): { clock: Clock; host: Host } {
  const clock = new Clock(START);
  const host = createHost({
    name: 'swarm-manager',
    address: '192.168.99.101',
    clock,
    chance: new Chance('test'),
    fabric: new Fabric(clock),
  });
  for (const [path, entry] of Object.entries(userland())) {
    if (typeof entry === 'function') host.root.files.writeProgram(path, entry);
    else if (typeof entry !== 'string' && 'link' in entry && !host.root.files.exists(path))
      host.root.files.symlink(entry.link, path);
    else if (typeof entry !== 'string' && 'directory' in entry) host.root.files.mkdir(path, { parents: true });
  }
  return { clock, host };
}

/**
 * Advances virtual time until `done` returns true or `until` is reached, and awaits modules that are loaded on the way.
 */
export async function advance(clock: Clock, until: number, done: () => boolean = () => false): Promise<void> {
  while (!done()) {
    const reached = clock.advance(until, done);
    if (reached === 'reached') return;
    if (reached === 'held') {
      for (const hold of clock.holds) hold.resolve(await hold.start());
      clock.release();
    }
  }
}

export interface Result {
  out: string;
  err: string;
  status: number | undefined;
}

/** Runs `argv`, such as `bash -c …`, on a new host until it ends, for at most an hour. */
export const run = (argv: readonly string[], input = '', on = machine()): Promise<Result> =>
  runIn(on.host.root, on, argv, '/root', input);

/** Runs a program in a space of a host: the host's own, or a container's. */
export async function runIn(
  space: Space,
  { clock }: { clock: Clock },
  argv: readonly string[],
  cwd: string,
  input = '',
): Promise<Result> {
  const result: Result = { out: '', err: '', status: undefined };
  const capture = (key: 'out' | 'err') => ({
    kind: 'pipe' as const,
    terminal: undefined,
    *read() {
      return '';
    },
    *write(data: string) {
      result[key] += data;
    },
    dup() {
      return this;
    },
    close: () => undefined,
  });
  let rest = input;
  const stdin = {
    ...capture('out'),
    *read(max = 65_536) {
      const piece = rest.slice(0, max);
      rest = rest.slice(piece.length);
      return piece;
    },
  };
  space.start({
    argv,
    cwd,
    files: new Map([
      [0, stdin],
      [1, capture('out')],
      [2, capture('err')],
    ]),
    onExit: (status) => (result.status = status.code),
  });
  await advance(clock, clock.now + 3_600 * second, () => result.status !== undefined);
  return result;
}

/** Runs a line with `bash -c`. */
export const bash = (line: string, input = ''): Promise<Result> => run(['bash', '-c', line], input);

/** An interactive shell with a user who types. */
export class Session {
  readonly clock: Clock;
  readonly host: Host;
  readonly master: TerminalMaster;
  output = '';
  exited = false;

  constructor(cols = 80, rows = 24, on = machine()) {
    ({ clock: this.clock, host: this.host } = on);
    this.master = this.host.openTerminal(cols, rows);
    this.master.onOutput((data) => (this.output += data));
    const file = this.master.slave;
    this.host.root.start({
      argv: ['-bash'],
      cwd: '/root',
      program: shell,
      files: new Map([
        [0, file],
        [1, file],
        [2, file],
      ]),
      onExit: () => (this.exited = true),
    });
  }

  /** Lets time pass, in seconds. Returns the output in the meantime. */
  async pass(seconds = 0.5): Promise<string> {
    const before = this.output.length;
    await advance(this.clock, this.clock.now + seconds * second);
    return this.output.slice(before);
  }

  /** Types keys and lets half a second pass. Returns the output since then. */
  async type(keys: string, seconds = 0.5): Promise<string> {
    const before = this.output.length;
    this.master.input(keys);
    await this.pass(seconds);
    return this.output.slice(before);
  }
}
