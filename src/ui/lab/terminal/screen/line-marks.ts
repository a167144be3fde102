import type { Terminal } from '@xterm/xterm';
import { findLines, rowsOfLines } from './buffer-lines.ts';

/** Some lines of an output, marked in a terminal. */
export interface LineMark {
  /** Scrolls to the lines, and stays there until the next input or output. The terminal must be shown. */
  readonly show: () => void;
  readonly remove: () => void;
}

interface MarkedOutput {
  readonly lines: readonly string[];
  readonly marked: readonly number[];
  readonly onLost: () => void;
  /** The row of the source at which it was last found. */
  start: number;
}

/**
 * Gives the rows of marked lines the attribute `data-marked`. Outputs are found by their text, because their rows change
 * when the terminal is resized or drops old lines. See painter.ts for the source and the display.
 */
export class LineMarks {
  readonly #outputs = new Set<MarkedOutput>();
  readonly #source: Terminal;
  readonly #display: Terminal;
  readonly #rowOf: (y: number) => number;
  /** Ends `#keepInView`. */
  #keeping: AbortController | undefined;

  /** @param rowOf the display's row for a row of the source */
  constructor(source: Terminal, display: Terminal, rowOf: (y: number) => number) {
    this.#source = source;
    this.#display = display;
    this.#rowOf = rowOf;
    display.onRender(() => this.#outputs.size > 0 && this.#draw());
  }

  /**
   * Returns undefined if the terminal no longer has the output.
   * @param marked indexes of `lines`, in order
   * @param onLost called when the output is erased
   */
  add(lines: readonly string[], marked: readonly number[], onLost: () => void): LineMark | undefined {
    const start = findLines(this.#source.buffer.normal, lines)?.[0];
    if (start === undefined) return undefined;
    const output = { lines, marked, onLost, start };
    this.#outputs.add(output);
    this.#draw();
    return {
      show: () => this.#keepInView(output),
      remove: () => {
        this.#outputs.delete(output);
        this.#draw();
      },
    };
  }

  /** The display's rows with an output's marked lines. */
  #locate(output: MarkedOutput): number[] {
    const buffer = this.#source.buffer.normal;
    const rows = rowsOfLines(buffer, output.lines, output.start) ?? findLines(buffer, output.lines);
    if (!rows) {
      this.#outputs.delete(output);
      output.onLost();
      return [];
    }
    output.start = rows[0]!;
    return output.marked.flatMap((i) => {
      const from = this.#rowOf(rows[i]!);
      return Array.from({ length: this.#rowOf(rows[i + 1]!) - from }, (_, n) => from + n);
    });
  }

  #draw(): void {
    const { type, viewportY } = this.#display.buffer.active;
    const marked = new Set(type === 'normal' ? [...this.#outputs].flatMap((output) => this.#locate(output)) : []);
    for (const [i, row] of this.#display.element!.querySelectorAll('.xterm-rows > div').entries())
      row.toggleAttribute('data-marked', marked.has(viewportY + i));
  }

  /** Scrolling once isn't enough: a terminal that was hidden or resized jumps to its end when it is redrawn. */
  #keepInView(output: MarkedOutput): void {
    this.#keeping?.abort();
    const keeping = (this.#keeping = new AbortController());
    const { signal } = keeping;
    const stop = (): void => keeping.abort();
    const listeners = [
      this.#display.onRender(() => (this.#outputs.has(output) ? this.#show(output) : stop())),
      this.#source.onLineFeed(stop),
      this.#source.buffer.onBufferChange(stop),
    ];
    for (const listener of listeners) signal.addEventListener('abort', () => listener.dispose());
    for (const type of ['wheel', 'pointerdown', 'keydown', 'input'])
      document.addEventListener(type, stop, { capture: true, passive: true, signal });
    this.#show(output);
  }

  /** Also shows the command and the headings above the lines, as far as there is room. */
  #show(output: MarkedOutput): void {
    const rows = this.#locate(output);
    if (rows.length === 0) return;
    const command = this.#rowOf(Math.max(0, output.start - 1));
    const { baseY } = this.#display.buffer.normal;
    const top = Math.max(command, rows.at(-1)! + 2 - this.#display.rows);
    // On a phone, a bar may cover the first row (Ways.tsx).
    this.#display.scrollToLine(Math.min(baseY, top, Math.max(command, rows[0]! - 1)));
    // xterm doesn't report the render that follows a scroll made from within `onRender`.
    this.#draw();
  }
}
