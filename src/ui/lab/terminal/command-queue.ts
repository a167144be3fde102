import { signal } from '@preact/signals';
import { Shells } from '../../../blocks/terminal/shells.ts';
import { hostOf, terminalOf } from '../../../lab/script/tabs.ts';
import { fillLine, lacksToken } from '../../../lessons/model/actions.ts';
import type { LabController } from '../../../client/controller.ts';
import type { Terminals } from '../../../client/terminals.ts';

export interface QueuedCommand {
  readonly host: string;
  readonly line: string;
  /** Whether it's typed as it is, and may answer a program's question. Otherwise its placeholders are filled in. */
  readonly isRaw?: boolean;
  /** Called when it has been typed or dropped. */
  readonly onLeave?: () => void;
}

/** How the output ends while a program such as `redis-cli` waits for a command, or one waits for an answer. */
const [programPrompt, question] = [/[>#] $/, /[:?\])] ?$/];

/** A shell prints this when it begins or stops reading a line. */
const promptMarker = '\x1b[?2004';

/** Commands that the page enters for the learner. Each waits for a prompt, which may be that of a container or `ssh`. */
export class CommandQueue {
  readonly #lab: LabController;
  readonly #terminals: Terminals;
  readonly #waiting = signal<readonly QueuedCommand[]>([]);
  #shells = new Shells();
  /** By host, how far its last command has got, until the terminal reacts to it. */
  readonly #unanswered = new Map<string, 'sent' | 'arrived'>();

  constructor(lab: LabController, terminals: Terminals) {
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
      const shell = this.#shells.of(host);
      this.#remove(command);
      this.#unanswered.set(host, 'sent');
      // Ctrl+E and Ctrl+U clear what the learner has begun to type.
      if (shell.isAtPrompt && !shell.isFree && !shell.isContinuing) this.#terminals.type(host, '\x05\x15');
      this.#terminals.enter(host, isRaw ? line : fillLine(line, this.#lab.run!.view!));
    }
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
