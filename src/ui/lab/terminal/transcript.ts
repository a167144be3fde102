import { signal } from '@preact/signals';
import type { LabController } from '../../../client/controller.ts';
import type { LabRun } from '../../../client/run.ts';
import { markedStep } from '../../../client/script.ts';
import { hostOf } from '../../../lab/script/tabs.ts';
import type { Terminals } from '../../../client/terminals.ts';
import type { View } from '../../../lab/index.ts';
import { hostsByPlace } from '../../../lessons/model/places.ts';
import { commandsIn, typedAtPrompt, unfinishedLine } from './commands.ts';
import { JobOutput } from './job-output.ts';
import type { Screen } from './screen/screen.ts';

/** A command that ran in a terminal, with its output as the screen showed it. */
export interface FinishedCommand {
  id: number;
  /** The ID of its `command` message. */
  idInLab?: number | undefined;
  /** The host of the terminal. */
  host: string;
  /** The container or other host on which it ran, inside `docker exec` or `ssh`. */
  ranOn?: string;
  /** The hosts that places such as `@web` stood for when it was entered. Tasks may have moved since. */
  places?: ReadonlyMap<string, string>;
  command: string;
  /** The further lines of the command. The screen shows them at the start of its output. */
  continued?: readonly string[];
  output: string;
  /** Its exit status, unless the screen was read before it ended. */
  exit?: number;
  /** The step of the lesson in which it was entered. */
  step?: string | undefined;
  /** Whether it ran in a replay, so that the learner has seen it before. */
  isReplayed?: boolean;
}

/** What background jobs printed while the shell was waiting. It has no command, and counts its ID with theirs. */
export type PrintedByJobs = Pick<FinishedCommand, 'id' | 'host' | 'output' | 'isReplayed'>;

/** A command with all of its lines, and its output without them. */
export function withWholeLine({ continued = [], ...ran }: FinishedCommand): FinishedCommand {
  const output = ran.output.split('\n').slice(continued.length).join('\n');
  return { ...ran, command: [ran.command, ...continued].join('\n'), output };
}

/** What is known of a command before its screen is read, and the view when it was entered. */
interface EnteredCommand extends Required<
  Pick<FinishedCommand, 'idInLab' | 'command' | 'continued' | 'ranOn' | 'step' | 'isReplayed'>
> {
  readonly view: View | undefined;
  exit?: number;
}

/** How far a terminal's screen has been read. */
interface Reading {
  /** The shell waits for a command, and the screen has been read up to its prompt. */
  isUpToDate: boolean;
  /** The screen may show something that it didn't when it was last read. */
  hasNews: boolean;
  /** There was no output since Enter, so the screen still shows the previous prompt. */
  isUnanswered: boolean;
  /** The latest command. Once it's done, its shell is back at a prompt, even if `ssh` keeps the terminal busy. */
  latest?: { readonly id: number; isDone: boolean };
  unread: EnteredCommand[];
  /** Whether the latest command has erased the screen, and with it its own line. */
  hasErased?: boolean;
  readonly jobs: JobOutput;
  retry?: ReturnType<typeof setTimeout> | undefined;
}

const maxCommands = 200;
/** Milliseconds after which a screen is read again: a prompt can come after the last change of the view. */
const retryDelay = 300;

/** Records commands. The text that a screen gains between two prompts is a command with its output. */
export class Transcript {
  /** The latest commands, oldest first. */
  readonly commands = signal<readonly FinishedCommand[]>([]);
  readonly #printedByJobs = signal<readonly PrintedByJobs[]>([]);
  /** What a shell has read so far, while it waits for more at its second prompt. */
  readonly unfinishedLine = signal<string | undefined>(undefined);
  /** The command line that was entered last, which may still be running. */
  latestLine: { readonly id: number; readonly text: string } | undefined;
  readonly #lab: LabController;
  readonly #terminals: Terminals<Screen>;
  readonly #listeners = new Set<(command: FinishedCommand) => void>();
  /** The same as `commands`, which doesn't change during a replay. */
  #recorded: readonly FinishedCommand[] = [];
  #readIdle: (() => void) | undefined;
  #count = 0;
  #step: string | undefined;

  constructor(lab: LabController, terminals: Terminals<Screen>) {
    this.#lab = lab;
    this.#terminals = terminals;
    lab.eachRun((run) => this.#follow(run));
    // After a reload, the replay may be over before the other hosts have their screens.
    terminals.onAttach(() => this.#readIdle?.());
  }

  /** The latest commands, and between them the output of background jobs. */
  get entries(): (PrintedByJobs & Partial<FinishedCommand>)[] {
    return [...this.commands.value, ...this.#printedByJobs.value].sort((a, b) => a.id - b.id);
  }

  /** The commands since the lab's step began. */
  get commandsOfStep(): FinishedCommand[] {
    return this.commandsIn(this.#step);
  }

  /** The commands that were entered while the lab was at a step. */
  commandsIn(step: string | undefined): FinishedCommand[] {
    return this.commands.value.filter((command) => command.step === step);
  }

  /** Calls the listener for each command that has finished, except in a replay. */
  onCommand(listener: (command: FinishedCommand) => void): void {
    this.#listeners.add(listener);
  }

  #follow(run: LabRun): void {
    this.commands.value = this.#recorded = [];
    this.#printedByJobs.value = [];
    this.latestLine = this.#step = undefined;
    const readings = new Map<string, Reading>();
    const readingOf = (terminal: string): Reading =>
      readings.get(terminal) ??
      readings
        .set(terminal, { isUpToDate: false, hasNews: true, isUnanswered: false, unread: [], jobs: new JobOutput() })
        .get(terminal)!;
    const readIdle = (): void => {
      for (const [terminal, { idle }] of Object.entries(run.view?.terminals ?? {}))
        if (idle || readingOf(terminal).latest?.isDone) this.#read(run, terminal, readingOf(terminal));
        else readingOf(terminal).isUpToDate = false;
    };
    this.#readIdle = readIdle;
    run.on('line', ({ input }) => {
      // A replay is too fast for the retries, so the screens are read before each input.
      if (this.#lab.isReplaying) readIdle();
      this.#step = markedStep(input, 'step') ?? this.#step;
      if (input.type === 'terminal.input') readingOf(input.terminal).jobs.noteKeys(input.data);
      // The view never shows a builtin such as `echo` as running: only the Enter key reveals it.
      if (input.type !== 'terminal.input' || !/[\r\x0c]/.test(input.data)) return;
      Object.assign(readingOf(input.terminal), { isUpToDate: false, isUnanswered: true });
    });
    run.on('output', (terminal, data) => {
      const reading = readingOf(terminal);
      reading.isUnanswered = false;
      reading.hasErased ||= reading.latest?.isDone === false && data.includes('\x1b[2J');
      // A replay has too much output to read the screen after each piece, so it waits for what could be a prompt.
      reading.hasNews ||= !this.#lab.isReplaying || /[#$>] /.test(data);
      if (!reading.jobs.noteOutput(data)) return;
      Object.assign(reading, { isUpToDate: false, hasNews: true });
      this.#readSoon(run, terminal, reading);
    });
    run.on('view', readIdle);
    run.on('message', (message) => {
      if (message.type === 'command') {
        const { id, terminal, text, host, container: ranOn = host } = (this.latestLine = message);
        const reading = readingOf(terminal);
        reading.latest = { id, isDone: false };
        reading.hasErased = false;
        const [command = '', ...continued] = text.trim().split('\n');
        const { view } = run;
        reading.unread.push({ idInLab: id, command, continued, ranOn, step: this.#step, isReplayed: false, view });
      }
      if (message.type === 'command.done')
        for (const [terminal, reading] of readings) {
          if (reading.latest?.id !== message.id) continue;
          reading.latest.isDone = true;
          for (const each of reading.unread) if (each.idInLab === message.id) each.exit = message.exit;
          if (this.#lab.isReplaying) for (const each of reading.unread) each.isReplayed = true;
          reading.isUpToDate = false;
          this.#readSoon(run, terminal, reading);
        }
      if (message.type === 'clock' && this.#lab.isReplaying) readIdle();
    });
    run.on('ready', () => (this.commands.value = this.#recorded));
  }

  /** Adds the commands that have finished since the last time, once the prompt is back. */
  #read(run: LabRun, terminal: string, reading: Reading): void {
    if (reading.isUpToDate || run !== this.#lab.run) return;
    const host = hostOf(terminal);
    const screen = this.#terminals.screenOf(host);
    if (!screen) return;
    if (reading.hasNews) this.#readScreen(host, screen, reading);
    if (!reading.isUpToDate) this.#readSoon(run, terminal, reading);
  }

  #readSoon(run: LabRun, terminal: string, reading: Reading): void {
    reading.retry ??= setTimeout(() => {
      reading.retry = undefined;
      if (run.view?.terminals[terminal]?.idle || reading.latest?.isDone) this.#read(run, terminal, reading);
    }, retryDelay);
  }

  #readScreen(host: string, screen: Screen, reading: Reading): void {
    const shown = reading.jobs.withPrompt(screen.textSince());
    const isWaiting = reading.latest?.isDone === true && !reading.isUnanswered;
    const byJobs = isWaiting ? reading.jobs.take(shown) : undefined;
    // A program with a screen of its own, such as `watch`, brings its line back.
    const isShown = ({ command }: EnteredCommand): boolean =>
      shown.some((line) => typedAtPrompt(line).trim() === command);
    const erased = reading.hasErased ? reading.unread.slice(-1).filter((each) => !isShown(each)) : [];
    const lines = [...erased.map(({ command }) => `root@${host}:~# ${command}`), ...(byJobs?.rest ?? shown)];
    const remote = reading.unread.filter(({ ranOn }) => ranOn !== host).map(({ command }) => command);
    const found = commandsIn(lines, remote);
    this.unfinishedLine.value = found || this.#lab.isReplaying ? undefined : unfinishedLine(lines);
    reading.hasNews = false;
    reading.isUpToDate = found !== undefined && !reading.isUnanswered;
    if (!found) return;
    screen.mark();
    for (const each of found) {
      const index = reading.unread.findIndex(({ command }) => command === each.command);
      const entered = reading.unread.splice(0, index + 1).at(-1);
      const { ranOn = host, continued = [], step = this.#step, isReplayed, view = this.#lab.run?.view } = entered ?? {};
      const places = view && hostsByPlace(view);
      this.#add({
        id: ++this.#count,
        host,
        step,
        ...each,
        ...(entered && { idInLab: entered.idInLab }),
        ...(entered?.exit !== undefined && { exit: entered.exit }),
        ...(isReplayed && { isReplayed }),
        ...(continued.length > 0 && { continued }),
        ...(ranOn !== host && { ranOn }),
        ...(places?.size ? { places } : {}),
      });
    }
    if (found.length > 0) reading.unread = [];
    if (!byJobs) reading.jobs.reset();
    else if (byJobs.output !== '') {
      const printed = { id: ++this.#count, host, output: byJobs.output, isReplayed: this.#lab.isReplaying };
      this.#printedByJobs.value = [...this.#printedByJobs.peek(), printed].slice(-maxCommands);
    }
  }

  #add(command: FinishedCommand): void {
    const { isReplaying } = this.#lab;
    this.#recorded = [...this.#recorded, isReplaying ? { ...command, isReplayed: true } : command].slice(-maxCommands);
    if (isReplaying) return;
    this.commands.value = this.#recorded;
    if (!command.isReplayed) for (const listener of this.#listeners) listener(command);
  }
}
