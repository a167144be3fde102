import type { Micros, Signal } from '../../emulator/sim/index.ts';
import type { FromLab } from '../port.ts';

/** The characters that are kept of one command's output, from its beginning, and the number of commands. */
const kept = { characters: 50_000, commands: 100 };

/** Text without colors, and with one space wherever it had any. */
const plain = (text: string): string => text.replace(/\x1b\[[\d;?]*[A-Za-z]/g, '').replace(/\s+/g, ' ');

/** An error message may well contain the name of what wasn't found. Ctrl+C is how a command that follows a log ends. */
const hasSucceeded = (exit: number): boolean => exit === 0 || exit === 130;

interface Command {
  readonly id?: number;
  text: string;
  end?: { readonly at: Micros; readonly exit: number };
}

/** What a lab's latest commands have printed, so that a check can ask whether the learner has seen something. */
export class PrintedText {
  readonly #commands: Command[] = [];
  /** By terminal. Output from a container arrives after its command has ended, so it counts until the next key. */
  readonly #printing = new Map<string, Command>();

  constructor(output: Signal<FromLab>, now: () => Micros) {
    output.subscribe((message) => {
      if (message.type === 'terminal.output') {
        const command = this.#printing.get(message.terminal);
        if (command && command.text.length < kept.characters) command.text += message.data;
      } else if (message.type === 'script.line' && message.line.input.type === 'terminal.input') {
        const { terminal } = message.line.input;
        if (this.#printing.get(terminal)?.end) this.#printing.delete(terminal);
      } else if (message.type === 'command') {
        this.#printing.set(message.terminal, this.#add({ id: message.id, text: '' }));
      } else if (message.type === 'command.done') {
        const command = this.#commands.findLast(({ id }) => id === message.id);
        if (command) command.end = message;
      } else if (message.type === 'exec.done') {
        const { stdout, stderr, exit } = message;
        this.#add({ text: (stdout + stderr).slice(0, kept.characters), end: { at: now(), exit } });
      }
    });
  }

  /** When the latest command that printed this text, and succeeded, ended. */
  lastTime(part: string): Micros | undefined {
    const wanted = plain(part);
    return this.#commands.findLast(({ text, end }) => end && hasSucceeded(end.exit) && plain(text).includes(wanted))
      ?.end?.at;
  }

  #add(command: Command): Command {
    if (this.#commands.push(command) > kept.commands) this.#commands.shift();
    return command;
  }
}
