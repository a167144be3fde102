import type { ScriptLine } from '../lab/index.ts';
import { findKeys, textOf, type Key } from './keys.ts';
import type { Micros } from './phase.ts';
import { terminalOf } from '../lab/script/tabs.ts';

/* Divides the keys of a script among the commands that they entered or were typed into. */

/** A shell has started a command, or finished one. */
export interface ShellReport {
  /** The number of script lines that had been applied. */
  readonly lineCount: number;
  readonly at: Micros;
  readonly terminal: string;
  /** The command, and the keys that the shell read for it. Undefined if the shell has finished one. */
  readonly started: { readonly text: string; readonly keys: string } | undefined;
  /** The status of the command that has finished. */
  readonly exit?: number | undefined;
}

/** A command, or several that came in one input, as a paste does. Its lines are indexes into the script. */
export interface TypedCommand {
  text: string;
  readonly firstLine: number;
  /** The line of the key that submitted it. */
  readonly enterLine: number;
  /** The line of the last key that it received, such as Ctrl-C or an answer. */
  lastLine: number;
  /** When the shell had finished the previous command; 0 if there was none. */
  readonly promptAt: Micros;
  /** The status of the last command that has finished. */
  exit?: number;
}

/** An entry at a prompt whose shell started no command: it was cancelled, or the shell is still waiting or busy. */
const unreportedEntry = /\r+|[^\x03\x04]*[\x03\x04]|[^\x03\x04]*\r/gy;
/** Without reports, every line counts as a command unless a backslash continues it. */
const guessedEntry = /(?:\\\r|[^\r\x03\x04\x1a])*[\r\x03\x04\x1a]/gy;

/** The commands of one terminal, including those of shells behind `ssh` or `docker exec`. */
class TerminalHistory {
  readonly commands: TypedCommand[] = [];
  readonly #hasReports: boolean;
  /** The keys since the last command was submitted. */
  #keys: Key[] = [];
  /** How many of them were typed while that command ran. */
  #typedWhileRunning = 0;
  #isRunning = false;
  #promptAt: Micros = 0;

  constructor(hasReports: boolean) {
    this.#hasReports = hasReports;
  }

  type(data: string, line: number): void {
    for (const char of data.replaceAll('\n', '\r').split('')) this.#keys.push({ char, line });
    if (this.#isRunning) this.#typedWhileRunning = this.#keys.length;
  }

  start(text: string, keys: string): void {
    const range = findKeys(this.#keys, keys.replaceAll('\n', '\r'), this.#typedWhileRunning);
    const oneLine = text.trim().replaceAll(/\s*\n\s*/g, ' ');
    const previous = this.commands.at(-1);
    if (range) {
      this.assignKeys(range.start);
      this.#add(oneLine, this.#keys.splice(0, range.end - range.start));
    } else if (previous) previous.text += `; ${oneLine}`; // It came in the same paste.
    this.#isRunning = true;
    this.#typedWhileRunning = this.#keys.length;
  }

  finish(at: Micros, exit?: number): void {
    const command = this.commands.at(-1);
    if (command && exit !== undefined) command.exit = exit;
    this.#isRunning = false;
    this.#promptAt = at;
  }

  /** Assigns the oldest keys, for which no shell has reported a command. */
  assignKeys(count = Infinity): void {
    const keys = this.#keys.splice(0, count);
    this.#extend(keys.splice(0, this.#typedWhileRunning));
    const typed = keys.map(({ char }) => char).join('');
    for (const { 0: entry, index } of typed.matchAll(this.#hasReports ? unreportedEntry : guessedEntry)) {
      const own = keys.slice(index, index + entry.length);
      // Ctrl-D at an empty prompt ends the shell.
      const text = textOf(entry) || (this.#hasReports && entry.endsWith('\x04') ? 'exit' : '');
      if (text !== '') this.#add(text, own);
      else if (!this.#hasReports) this.#extend(own);
    }
  }

  #extend(keys: readonly Key[]): void {
    const [command, key] = [this.commands.at(-1), keys.at(-1)];
    if (command && key) command.lastLine = key.line;
  }

  #add(text: string, keys: readonly Key[]): void {
    const [firstLine, enterLine] = [keys[0]!.line, keys.at(-1)!.line];
    const previous = this.commands.at(-1);
    // A script can only be cut between two lines.
    if (previous?.lastLine === firstLine)
      Object.assign(previous, { text: `${previous.text}; ${text}`, lastLine: enterLine });
    else this.commands.push({ text, firstLine, enterLine, lastLine: enterLine, promptAt: this.#promptAt });
  }
}

/** @param reports what the shells reported when the script ran, in order; undefined if it has not run */
export function typedCommands(lines: readonly ScriptLine[], reports?: readonly ShellReport[]): TypedCommand[] {
  const histories = new Map<string, TerminalHistory>();
  let next = 0;
  for (const [i, { at, input }] of lines.entries()) {
    if (input.type === 'terminal.input') {
      const history = histories.get(input.terminal) ?? new TerminalHistory(reports !== undefined);
      histories.set(input.terminal, history);
      history.type(input.data, i);
    }
    // A shell that loses power reports nothing.
    if (input.type === 'power' && !input.on) histories.get(terminalOf(input.host))?.finish(at);
    for (let report = reports?.[next]; report && report.lineCount <= i + 1; report = reports?.[++next]) {
      const history = histories.get(report.terminal);
      if (report.started) history?.start(report.started.text, report.started.keys);
      else history?.finish(report.at, report.exit);
    }
  }
  return [...histories.values()].flatMap((history) => {
    history.assignKeys();
    return history.commands;
  });
}
