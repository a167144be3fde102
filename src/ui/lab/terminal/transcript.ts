import { signal } from '@preact/signals';
import type { LabController } from '../../../client/controller.ts';
import type { LabRun } from '../../../client/run.ts';
import { hostOf, markedStep } from '../../../client/script.ts';
import type { Terminals } from '../../../client/terminals.ts';
import { commandsIn, unfinishedLine } from './commands.ts';
import type { Screen } from './screen.ts';

/** A command that ran in a terminal, with its output as the screen showed it. */
export interface FinishedCommand {
  id: number;
  host: string;
  command: string;
  output: string;
}

/** How far a terminal's screen has been read. */
interface Reading {
  /** The shell waits for a command, and the screen has been read up to its prompt. */
  isUpToDate: boolean;
  /** How often Enter was pressed. A screen that was read before the last time is outdated. */
  enterCount: number;
  /** There was no output since Enter, so the screen still shows the previous prompt. */
  isUnanswered: boolean;
  retry?: ReturnType<typeof setTimeout> | undefined;
}

const maxCommands = 200;
/** Milliseconds after which a screen is read again: a prompt can come after the last change of the view. */
const retryDelay = 300;

/** Records commands. The text that a screen gains between two prompts is a command with its output. */
export class Transcript {
  /** The latest commands, oldest first. */
  readonly commands = signal<readonly FinishedCommand[]>([]);
  /** What a shell has read so far, while it waits for more at its second prompt. */
  readonly unfinishedLine = signal<string | undefined>(undefined);
  readonly #lab: LabController;
  readonly #terminals: Terminals<Screen>;
  readonly #listeners = new Set<(command: FinishedCommand) => void>();
  #count = 0;
  #countBeforeStep = 0;

  constructor(lab: LabController, terminals: Terminals<Screen>) {
    this.#lab = lab;
    this.#terminals = terminals;
    lab.eachRun((run) => this.#follow(run));
  }

  /** The commands since the lab's step began. */
  get commandsOfStep(): FinishedCommand[] {
    return this.commands.value.filter(({ id }) => id > this.#countBeforeStep);
  }

  /** Calls the listener for each command that has finished. */
  onCommand(listener: (command: FinishedCommand) => void): void {
    this.#listeners.add(listener);
  }

  #follow(run: LabRun): void {
    this.commands.value = [];
    const readings = new Map<string, Reading>();
    const readingOf = (terminal: string): Reading =>
      readings.get(terminal) ??
      readings.set(terminal, { isUpToDate: false, enterCount: 0, isUnanswered: false }).get(terminal)!;
    run.on('line', ({ input }) => {
      if (markedStep(input, 'step') !== undefined) this.#countBeforeStep = this.#count;
      // The view never shows a builtin such as `echo` as running: only the Enter key reveals it.
      if (input.type !== 'terminal.input' || !/[\r\x0c]/.test(input.data)) return;
      const reading = readingOf(input.terminal);
      Object.assign(reading, { isUpToDate: false, isUnanswered: true, enterCount: reading.enterCount + 1 });
    });
    run.on('output', (terminal) => (readingOf(terminal).isUnanswered = false));
    run.on('view', ({ terminals }) => {
      for (const [terminal, { idle }] of Object.entries(terminals))
        if (idle) this.#read(run, terminal, readingOf(terminal));
        else readingOf(terminal).isUpToDate = false;
    });
  }

  /** Adds the commands that have finished since the last time, once the prompt is back. */
  #read(run: LabRun, terminal: string, reading: Reading): void {
    const isDue = (): boolean => run === this.#lab.run && !reading.isUpToDate;
    const host = hostOf(terminal);
    const screen = this.#terminals.screenOf(host);
    const { enterCount } = reading;
    if (!screen || !isDue()) return;
    screen.textSince((lines) => {
      if (!isDue()) return;
      const found = commandsIn(lines);
      this.unfinishedLine.value = found ? undefined : unfinishedLine(lines);
      reading.isUpToDate = found !== undefined && reading.enterCount === enterCount && !reading.isUnanswered;
      if (!reading.isUpToDate)
        reading.retry ??= setTimeout(() => {
          reading.retry = undefined;
          if (run.view?.terminals[terminal]?.idle) this.#read(run, terminal, reading);
        }, retryDelay);
      if (!found) return;
      screen.mark();
      for (const each of found) this.#add({ id: ++this.#count, host, ...each });
    });
  }

  #add(command: FinishedCommand): void {
    this.commands.value = [...this.commands.peek(), command].slice(-maxCommands);
    for (const listener of this.#listeners) listener(command);
  }
}
