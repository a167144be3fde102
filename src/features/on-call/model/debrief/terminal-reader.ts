/** The shell's line editor turns bracketed paste on before a prompt, and off once the line is entered. */
const [promptBegins, promptEnds] = ['\x1b[?2004h', '\x1b[?2004l'];
/** An escape sequence, a line break, or a run of other characters. An unfinished sequence doesn't match. */
const token = /\x1b\[[0-?]*[ -/]*[@-~]|\x1b\][^\x07]{0,4096}\x07|\x1b[^[\]]|[\r\n]|[^\x1b\r\n]+/y;
/** Sequences that move the cursor to another row. */
const leavesRow = /^\x1b\[[\d;]*[ABEFHf]$/;
/** The most characters that are kept of a line, and of an unfinished escape sequence. */
const longest = 8192;

/**
 * Splits a terminal's output into the lines that each command printed, without prompts, the echo of the command line,
 * or escape sequences. The result doesn't depend on the terminal's width or on how the output is cut into pieces.
 */
export class TerminalReader {
  readonly #onLine: (command: number, line: string) => void;
  #unfinished = '';
  #line = '';
  /** `entered`: a line was entered, and no command has been announced for it. */
  #state: 'prompt' | 'entered' | 'running' = 'prompt';
  #command: number | undefined;
  /** A remote shell's commands are announced before their echo has crossed the network. */
  readonly #announced: number[] = [];

  constructor(onLine: (command: number, line: string) => void) {
    this.#onLine = onLine;
  }

  /** The command that would receive keys now; undefined at a prompt. */
  get running(): number | undefined {
    return this.#state === 'prompt' ? undefined : this.#command;
  }

  /** A shell has started to run a command. */
  announce(command: number): void {
    this.#announced.push(command);
    if (this.#state === 'entered') this.#enter();
  }

  read(data: string): void {
    const text = this.#unfinished + data;
    let position = 0;
    while (position < text.length) {
      token.lastIndex = position;
      const [found] = token.exec(text) ?? [];
      if (found !== undefined) this.#take(found);
      else if (mayContinue(text.slice(position, position + longest))) break;
      position += found?.length ?? 1;
    }
    this.#unfinished = text.slice(position);
  }

  #take(found: string): void {
    if (found === promptBegins) {
      this.#endLine();
      this.#state = 'prompt';
    } else if (found === promptEnds) this.#enter();
    else if (found === '\r' || found === '\n' || leavesRow.test(found)) this.#endLine();
    else if (this.#state !== 'prompt' && !found.startsWith('\x1b') && this.#line.length < longest)
      this.#line = (this.#line + found).slice(0, longest);
  }

  #enter(): void {
    const next = this.#announced.shift();
    this.#state = next === undefined ? 'entered' : 'running';
    this.#command = next ?? this.#command;
  }

  #endLine(): void {
    const line = this.#line.trimEnd();
    this.#line = '';
    if (line !== '' && this.#command !== undefined) this.#onLine(this.#command, line);
  }
}

/** Whether more output can turn a text into an escape sequence. */
const mayContinue = (text: string): boolean => /^\x1b(\[[0-?]{0,64}[ -/]{0,4}|\][^\x07]{0,4096})?$/.test(text);
