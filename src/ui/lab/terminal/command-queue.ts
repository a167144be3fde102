import { signal } from '@preact/signals';
import { Shells } from '../../../blocks/terminal/shells.ts';
import { hostOf, terminalOf } from '../../../lab/script/tabs.ts';
import { fillLine, lacksToken } from '../../../lessons/model/actions.ts';
import type { LabController } from '../../../client/controller.ts';
import type { Terminals } from '../../../client/terminals.ts';
import { promptIn } from './commands.ts';
import type { Screen } from './screen/screen.ts';

export interface QueuedCommand {
  readonly host: string;
  readonly line: string;
  /** Whether it's typed as it is, and may answer a program's question. Otherwise its placeholders are filled in. */
  readonly isRaw?: boolean;
  /** Whether it's left for the learner to run. It waits for an empty line in the host's own shell. */
  readonly isDraft?: boolean;
  /** Called when it has been typed or dropped. */
  readonly onLeave?: () => void;
}

/** The field that takes the place of the shell's line where fingers type. */
export interface InputField {
  readonly isUsed: () => boolean;
  readonly read: () => string;
  readonly write: (line: string) => void;
}

/** Ctrl+E and Ctrl+U. */
const clearLine = '\x05\x15';

/** How the output ends while a program such as `redis-cli` waits for a command, or one waits for an answer. */
const [programPrompt, question] = [/[>#] $/, /[:?\])] ?$/];

/** A shell prints this when it begins or stops reading a line. */
const promptMarker = '\x1b[?2004';

/** Commands that the page enters for the learner. Each waits for a prompt, which may be that of a container or `ssh`. */
export class CommandQueue {
  field: InputField | undefined;
  readonly #lab: LabController;
  readonly #terminals: Terminals<Screen>;
  readonly #waiting = signal<readonly QueuedCommand[]>([]);
  #shells = new Shells();
  /** By host, how far its last command has got, until the terminal reacts to it. */
  readonly #unanswered = new Map<string, 'sent' | 'arrived'>();
  /** The drafts that were typed, which another one may replace as long as they're unchanged. */
  readonly #drafts = new Set<string>();

  constructor(lab: LabController, terminals: Terminals<Screen>) {
    this.#lab = lab;
    this.#terminals = terminals;
    lab.eachRun((run) => {
      // After undo or a reset, they would run in a cluster that they weren't meant for.
      for (const command of this.#waiting.peek()) this.#remove(command);
      this.#shells = new Shells();
      this.#unanswered.clear();
      run.on('line', ({ input }) => {
        if (input.type === 'terminal.input' && input.data.endsWith('\r'))
          this.#unanswered.set(hostOf(input.terminal), 'arrived');
      });
      run.on('output', (terminal, data) => {
        const host = hostOf(terminal);
        const isEcho = this.#shells.of(host).isAtPrompt && !data.includes(promptMarker);
        if (!isEcho && this.#unanswered.get(host) === 'arrived') this.#unanswered.delete(host);
      });
      run.on('message', (message) => {
        this.#shells.receive(message);
        // The clock ends a batch of messages. A prompt in its middle may have been taken by keys typed ahead.
        if (message.type === 'clock') this.#advance();
      });
    });
  }

  /** The commands that wait for a host's terminal, in order. */
  waitingOn(host: string): QueuedCommand[] {
    return this.#waiting.value.filter((command) => command.host === host);
  }

  /** A host's next command. One that waits for a join token lets others pass, since they may create the swarm. */
  nextOn(host: string): QueuedCommand | undefined {
    const view = this.#lab.run?.view;
    return this.waitingOn(host).find(({ line, isRaw = false }) => isRaw || !view || !lacksToken(line, view));
  }

  /** Whether a host's terminal is busy with a command that wouldn't read a line. */
  ignoresInput(host: string): boolean {
    return this.#lab.isReady && (this.#lab.run?.view?.terminals[terminalOf(host)]?.ignoresInput ?? false);
  }

  /** Shows the command's terminal, and enters the command as soon as that is free. */
  add(command: QueuedCommand): void {
    this.#terminals.show(command.host);
    for (const earlier of this.#waiting.peek()) if (earlier.isDraft) this.#remove(earlier);
    this.#waiting.value = [...this.#waiting.peek(), command];
    this.#advance();
    // Like any input, this continues the lab from the moment that it shows.
    if (this.#lab.phase.is === 'past') this.#terminals.type(command.host, '');
  }

  cancel(host: string): void {
    for (const command of this.waitingOn(host)) this.#remove(command);
  }

  #advance(): void {
    for (const command of this.#waiting.peek()) {
      const { host, line, isRaw } = command;
      if (!this.#lab.isReady || this.nextOn(host) !== command || !this.#isFreeFor(command)) continue;
      if (command.isDraft) {
        if (this.#typeDraft(command)) this.#remove(command);
        continue;
      }
      const shell = this.#shells.of(host);
      this.#remove(command);
      this.#unanswered.set(host, 'sent');
      if (shell.isAtPrompt && !shell.isFree && !shell.isContinuing) this.#terminals.type(host, clearLine);
      this.#terminals.enter(host, isRaw ? line : fillLine(line, this.#lab.run!.view!));
    }
  }

  /** Returns false if the text would end up in a program, on another host, or in a line that the learner has begun. */
  #typeDraft({ host, line }: QueuedCommand): boolean {
    const run = this.#lab.run!;
    const shell = this.#shells.of(host);
    const place = shell.placeIn(run.view!);
    // Keys that haven't been echoed yet can't be seen.
    const isSettled = run.isInSync && !this.#lab.isStopped && this.#terminals.queuedKeys(host) === '';
    if (!isSettled || !shell.isAtPrompt || place.host !== host || place.isInContainer) return false;
    const isReplaceable = (text: string): boolean => text.trim() === '' || this.#drafts.has(text.trim());
    const shown = this.#terminals.screenOf(host)?.textSince().at(-1) ?? '';
    const typed = promptIn(shown)?.command.trim() ?? (shell.isFree ? '' : undefined);
    if (typed === undefined) return false;
    const field = this.field?.isUsed() ? this.field : undefined;
    if (field ? typed !== '' || !isReplaceable(field.read()) : !isReplaceable(typed)) return false;
    if (field && this.#terminals.active !== host) return false;
    this.#drafts.add(line);
    if (field) field.write(line);
    else this.#terminals.type(host, (typed === '' ? '' : clearLine) + line);
    return true;
  }

  #isFreeFor({ host, isRaw = false }: QueuedCommand): boolean {
    const run = this.#lab.run!;
    // A host that is off loses its keys, and the page says so.
    if (!run.view?.hosts[host]?.powered) return true;
    if (this.#unanswered.has(host) || this.ignoresInput(host)) return false;
    const shell = this.#shells.of(host);
    if (shell.isContinuing) return isRaw;
    const end = run.outputOf(terminalOf(host)).slice(-2);
    // The first keys open a terminal.
    return end === '' || shell.isAtPrompt || programPrompt.test(end) || (isRaw && question.test(end));
  }

  #remove(command: QueuedCommand): void {
    this.#waiting.value = this.#waiting.peek().filter((other) => other !== command);
    command.onLeave?.();
  }
}
