import type { Process } from '../../emulator/host/index.ts';
import { causeOf, type Cause } from '../../emulator/net/index.ts';
import type { Micros, Signal } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';
import type { FromLab, LabHeader, Printer, ProbeResult } from '../port.ts';
import { isRecordedBefore } from '../script/header.ts';

/** The characters that are kept of one output, from its beginning, and the numbers of command lines and programs. */
const kept = { characters: 50_000, commands: 100, programs: 300 };

/** Text without colors, and with one space wherever it had any. */
const plain = (text: string): string => text.replace(/\x1b\[[\d;?]*[A-Za-z]/g, '').replace(/\s+/g, ' ');

/** Ctrl+C, `head` and `timeout` are how a program that follows a log ends. */
const successes = [0, 130, 141, 143];

/** A command line, with what its terminal has shown. */
interface Command extends Pick<Printer, 'host' | 'container'> {
  readonly id?: number;
  readonly line: string;
  readonly since: Micros;
  text: string;
  end?: { readonly at: Micros; readonly exit: number };
}

/** What one process has written for one command line, wherever that went. */
interface Output extends Pick<Printer, 'container'> {
  readonly process: Process;
  readonly cause: Cause['command'];
  readonly since: Micros;
  at: Micros;
  text: string;
}

/** An error message may well contain the name of what wasn't found. `dig` exits with 0 all the same. */
const hasFailed = ({ process: { argv, exit }, text }: Output): boolean =>
  !successes.includes(exit!.code) || (/(^|\/)dig$/.test(argv[0] ?? '') && /status: (?!NOERROR)/.test(text));

/** A filter, `ssh` or `docker exec` is already running when the program before it, or within it, begins to write. */
function isRelay({ process: { startedAt }, at }: Output, index: number, all: readonly Output[]): boolean {
  const isWithin = ({ process, since }: Output): boolean => process.startedAt > startedAt && since <= at;
  return all.some((source, i) => (i < index ? source.since >= startedAt : isWithin(source)));
}

function keep<T>(list: T[], item: T, most: number): T {
  if (list.push(item) > most) list.shift();
  return item;
}

/** What a lab's latest commands have printed, so that a check can ask whether the learner has seen something. */
export class PrintedText {
  readonly #commands: Command[] = [];
  readonly #outputs: Output[] = [];
  readonly #outputOf = new WeakMap<Process, Output>();
  /** By terminal. Output from a container arrives after its command has ended, so it counts until the next key. */
  readonly #printing = new Map<string, Command>();
  /** The running `exec` inputs, by their IDs. */
  readonly #executed = new Map<string, Command>();
  readonly #cluster: Cluster;
  readonly #header: LabHeader;

  constructor(cluster: Cluster, messages: Signal<FromLab>, header: LabHeader) {
    this.#cluster = cluster;
    this.#header = header;
    messages.subscribe((message) => this.#noteMessage(message));
    cluster.outputs.subscribe(({ process, text }) => this.#noteOutput(process, text));
  }

  /** Finds the programs that have written a text, if a terminal has shown it since. */
  search(part: string): Pick<ProbeResult, 'printers' | 'printedAt'> {
    const wanted = plain(part);
    const hasIt = ({ text }: { text: string }): boolean => plain(text).includes(wanted);
    const showing = this.#commands.filter(hasIt);
    const written = this.#outputs.filter(hasIt);
    const isShown = ({ since }: Output): boolean => showing.some(({ end }) => !end || end.at >= since);
    const programs = written
      .filter((output) => output.process.exit && isShown(output))
      .map((output, i, all): Printer => {
        const { process, container, at } = output;
        const flags = { hasFailed: hasFailed(output), isRelay: isRelay(output, i, all) };
        return { command: process.argv, host: process.host.name, container, at, ...flags };
      });
    const shells = showing.flatMap(({ line, host, container, since, end }): Printer[] =>
      !end || written.some((output) => output.since >= since && output.since <= end.at)
        ? []
        : [{ command: line, host, container, at: end.at, hasFailed: !successes.includes(end.exit), isRelay: false }],
    );
    const printers = [...programs, ...shells];
    if (!isRecordedBefore(this.#header, 8)) return { printers };
    return { printers, printedAt: showing.findLast(({ end }) => end?.exit === 0 || end?.exit === 130)?.end?.at };
  }

  #noteMessage(message: FromLab): void {
    if (message.type === 'terminal.output') {
      const command = this.#printing.get(message.terminal);
      if (command && command.text.length < kept.characters) command.text += message.data;
    } else if (message.type === 'script.line') {
      const { input, at: since } = message.line;
      if (input.type === 'exec')
        this.#executed.set(input.id, { line: input.command, host: input.host, container: undefined, since, text: '' });
      if (input.type === 'terminal.input' && this.#printing.get(input.terminal)?.end)
        this.#printing.delete(input.terminal);
    } else if (message.type === 'command') {
      const { id, text: line, host, at: since } = message;
      const command = { id, line, host, container: this.#containerName(host, message.container), since, text: '' };
      this.#printing.set(message.terminal, keep(this.#commands, command, kept.commands));
    } else if (message.type === 'command.done') {
      const command = this.#commands.findLast(({ id }) => id === message.id);
      if (command) command.end = message;
    } else if (message.type === 'exec.done') {
      const { id, stdout, stderr, exit } = message;
      const [command, text] = [this.#executed.get(id), (stdout + stderr).slice(0, kept.characters)];
      this.#executed.delete(id);
      if (command)
        keep(this.#commands, { ...command, text, end: { at: this.#cluster.clock.now, exit } }, kept.commands);
    }
  }

  /** @param known its ID or its hostname, which by default is the beginning of its ID */
  #containerName(host: string, known: string | undefined): string | undefined {
    const containers = known ? this.#cluster.machines.get(host)?.engine.containers() : undefined;
    return containers?.find(({ id }) => id.startsWith(known!))?.name;
  }

  #noteOutput(process: Process, text: string): void {
    const { clock } = this.#cluster;
    const { command: cause } = causeOf(clock);
    if (!cause?.isRunning) return;
    let output = this.#outputOf.get(process);
    if (output?.cause !== cause) {
      const { host, space } = process;
      const container = this.#containerName(host.name, space.base === host.root ? undefined : space.base.id);
      output = { process, cause, container, since: clock.now, at: clock.now, text: '' };
      this.#outputOf.set(process, keep(this.#outputs, output, kept.programs));
    }
    output.at = clock.now;
    output.text += text.slice(0, kept.characters - output.text.length);
  }
}
