import type { ExitStatus, Host, OpenFile, Process, Signal, TerminalMaster } from '../../emulator/host/index.ts';
import { Errno } from '../../emulator/host/index.ts';
import { LongText, readable, type Co } from '../../emulator/sim/index.ts';

/** A command that runs on a host for a caller outside the lab (a set-up, a test, a recording). */
export interface Execution {
  readonly stdout: string;
  readonly stderr: string;
  /** Undefined while the command runs. */
  readonly exit: number | undefined;
  /** Signals all foreground processes: SIGINT has the effect of Ctrl-C, without the echo. */
  readonly signal: (signal: 'SIGINT' | 'SIGTERM' | 'SIGKILL') => void;
}

export interface ExecuteOptions {
  /** With a terminal of this size, `stdout` contains all output, raw; without one, the two streams are separate. */
  terminal?: { cols: number; rows: number } | undefined;
  onExit?: (stdout: string, stderr: string, exit: number) => void;
}

/**
 * The most characters of output that are kept. A program that writes more gets the error of a full disk; a terminal
 * drops the rest.
 */
const mostOutput = 2 ** 26;

/** Runs `bash -c command` in root's home directory. */
export function execute(host: Host, command: string, options: ExecuteOptions = {}): Execution {
  const { terminal, onExit } = options;
  const [stdout, stderr] = [new LongText(), new LongText()];
  let exit: number | undefined;
  const master = terminal && host.openTerminal(terminal.cols, terminal.rows);
  master?.onOutput((data) => {
    if (stdout.length + data.length <= mostOutput) stdout.add(data);
  });
  const collect = (text: LongText): OpenFile =>
    sink((data) => {
      if (text.length + data.length > mostOutput) throw new Errno('ENOSPC');
      text.add(data);
    });
  const files = master
    ? [master.slave, master.slave, master.slave]
    : [sink(() => undefined), collect(stdout), collect(stderr)];
  const program = host.root.files.program('/bin/bash');
  if (!program) throw new Errno('ENOENT');
  const shell = host.root.start({
    argv: ['bash', '-c', command],
    program,
    files: new Map(files.map((file, fd) => [fd, file])),
    onExit: ({ code }: ExitStatus) => {
      exit = code;
      onExit?.(readable(stdout.toString()), readable(stderr.toString()), code);
    },
  });
  return {
    get stdout() {
      return readable(stdout.toString());
    },
    get stderr() {
      return readable(stderr.toString());
    },
    get exit() {
      return exit;
    },
    signal: (signal) => signalGroup(shell, master, signal),
  };
}

/** The commands that a lab's script runs, by the IDs that it gave them. */
export class Commands {
  readonly #running = new Map<string, Execution>();
  readonly #known = new Set<string>();

  /** An ID that no command has used. */
  newId(): string {
    for (let n = this.#known.size + 1; ; n++) {
      const id = `command-${n}`;
      if (this.#known.has(id)) continue;
      this.#known.add(id);
      return id;
    }
  }

  get isAnyRunning(): boolean {
    return this.#running.size > 0;
  }

  /** The command with this ID; undefined before it begins and after it has ended. */
  running(id: string): Execution | undefined {
    return this.#running.get(id);
  }

  start(id: string, host: Host, command: string, { onExit, terminal }: ExecuteOptions): void {
    this.#known.add(id);
    const execution = execute(host, command, {
      terminal,
      onExit: (...result) => {
        this.#running.delete(id);
        onExit?.(...result);
      },
    });
    if (execution.exit === undefined) this.#running.set(id, execution);
  }
}

function signalGroup(shell: Process, master: TerminalMaster | undefined, signal: Signal): void {
  const group = master?.terminal.foreground ?? shell.pgid;
  for (const process of [...shell.space.processes.values()])
    if (process.pgid === group || process.pgid === shell.pgid) shell.kill(process.pid, signal);
}

/** A file that passes all written data to `keep`, and is empty when read. */
function sink(keep: (data: string) => void): OpenFile {
  const file: OpenFile = {
    kind: 'pipe',
    terminal: undefined,
    read: function* (): Co<string> {
      return '';
    },
    write: function* (data): Co<void> {
      keep(data);
    },
    dup: () => file,
    close: () => undefined,
  };
  return file;
}
