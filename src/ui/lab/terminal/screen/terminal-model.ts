import { Terminal, type IMarker } from '@xterm/xterm';
import { textFrom } from './buffer-lines.ts';

/** A terminal's content as its programs address it. It's never shown, so writing to it costs the page no drawing. */
export class TerminalModel {
  readonly terminal: Terminal;
  /** Whether nothing has been written since the start, or since `clear`. */
  isBlank = true;
  #start: IMarker;
  #startBefore: IMarker;
  /** The last line of the scrollback when the screen was last erased, together with the markers on it. */
  #aboveErased: IMarker | undefined;

  constructor(options: { cols: number; rows: number; scrollback: number }) {
    const terminal = (this.terminal = new Terminal(options));
    this.#startBefore = this.#start = terminal.registerMarker(0);
    terminal.parser.registerCsiHandler({ final: 'J' }, ([mode]) => {
      const { type, baseY, cursorY } = terminal.buffer.active;
      if (mode !== 2 || type !== 'normal') return false;
      this.#aboveErased?.dispose();
      this.#aboveErased = baseY > 0 ? terminal.registerMarker(-cursorY - 1) : undefined;
      return false;
    });
  }

  /** The output is in the buffer when this returns. */
  write(data: string): void {
    if (data === '') return;
    this.isBlank = false;
    // xterm parses output at once after an input, and otherwise in a later task.
    this.terminal.input('');
    this.terminal.write(data);
  }

  clear(): void {
    this.write('\x1bc');
    this.isBlank = true;
    this.#aboveErased = undefined;
    this.#startBefore = this.#start = this.terminal.registerMarker(0);
  }

  /** Marks the cursor's line as the beginning of a command. */
  mark(): void {
    if (this.#startBefore !== this.#start) this.#startBefore.dispose();
    this.#startBefore = this.#start;
    this.#start = this.terminal.registerMarker(0);
  }

  /** The lines from the mark to the cursor's. */
  textSinceMark(): string[] {
    return textFrom(this.terminal.buffer.active, this.#start.line);
  }

  /** The row at which the last command begins that has printed something. */
  lastCommand(): number {
    const { baseY, cursorY } = this.terminal.buffer.active;
    // The line of a marker is -1 once that line has been erased.
    const { line } = this.#start.line < baseY + cursorY ? this.#start : this.#startBefore;
    return line >= 0 ? line : (this.#aboveErased?.line ?? -1) + 1;
  }
}
