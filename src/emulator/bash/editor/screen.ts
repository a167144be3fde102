import { cellWidth, type OpenFile, type Terminal } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';

/** Counted from the start of the prompt's last line. */
interface Cell {
  row: number;
  col: number;
}

/** Draws the edited line, wrapped at the terminal's width. It sends only changes. */
export class Screen {
  readonly #output: OpenFile;
  readonly #terminal: Terminal;
  /** The text after the prompt, and the offset of the terminal's cursor in it. */
  #shown = '';
  #cursor = 0;
  /** Columns of the prompt's last line. */
  #start = 0;
  /** Where the shown text ends, while the cursor is there, and the width for which that holds. */
  #end: { cell: Cell; cols: number } | undefined;

  constructor(output: OpenFile, terminal: Terminal) {
    this.#output = output;
    this.#terminal = terminal;
  }

  get #cols(): number {
    return Math.max(2, this.#terminal.size.cols);
  }

  /** The position of the character after `text`, which begins at a cell or else right after the prompt. */
  #cellAfter(text: string, from?: Cell): Cell {
    const cols = this.#cols;
    let { row, col } = from ?? { row: Math.floor(this.#start / cols), col: this.#start % cols };
    for (const c of text) {
      if (c === '\n') {
        [row, col] = [row + 1, 0];
        continue;
      }
      const width = cellWidth(c);
      // A wide character that does not fit goes to the next row.
      if (col + width > cols) [row, col] = [row + 1, 0];
      col += width;
      if (col === cols) [row, col] = [row + 1, 0];
    }
    return { row, col };
  }

  /** Prints a prompt and starts an empty line after it. */
  *begin(prompt: string): Co<void> {
    const last = prompt.slice(prompt.lastIndexOf('\n') + 1);
    this.#start = cellWidth(last.replace(/\x1b\[[\d;?]*[A-Za-z]/g, ''));
    [this.#shown, this.#cursor, this.#end] = ['', 0, undefined];
    yield* this.#output.write(prompt);
  }

  #move(from: Cell, to: Cell): string {
    const rows = to.row - from.row;
    const vertical = rows < 0 ? `\x1b[${-rows}A` : rows > 0 ? `\x1b[${rows}B` : '';
    if (to.col === from.col) return vertical;
    if (to.col === 0) return `${vertical}\r`;
    const columns = to.col - from.col;
    return vertical + (columns < 0 ? (columns === -1 ? '\b' : `\x1b[${-columns}D`) : `\x1b[${columns}C`);
  }

  /** The text to send, with explicit wrapping because terminals delay the wrap after the last column. */
  #drawn(text: string, from: Cell): string {
    let out = '';
    let at = from;
    for (const c of text) {
      const next = this.#cellAfter(c, at);
      out += c === '\n' ? '\r\n' : c;
      if (next.col === 0 && next.row > at.row && c !== '\n') out += ' \r';
      at = next;
    }
    return out;
  }

  /** Shows a text with the cursor at an offset. */
  *show(text: string, cursor: number): Co<void> {
    let same = 0;
    while (same < text.length && text[same] === this.#shown[same]) same++;
    if (isLowSurrogate(text, same)) same--;
    let out = '';
    // This runs for every key, so the unchanged part of the line is measured only once.
    const change = this.#cellAfter(text.slice(0, same));
    const cellIn = (line: string, offset = line.length): Cell =>
      offset < same ? this.#cellAfter(line.slice(0, offset)) : this.#cellAfter(line.slice(same, offset), change);
    let at = cellIn(this.#shown, this.#cursor);
    if (text !== this.#shown) {
      out += this.#move(at, change);
      out += this.#drawn(text.slice(same), change);
      const end = cellIn(text);
      const oldEnd = cellIn(this.#shown);
      if (oldEnd.row > end.row) out += '\x1b[J';
      else if (oldEnd.row === end.row && oldEnd.col > end.col) out += '\x1b[K';
      at = end;
    }
    const cell = cellIn(text, cursor);
    out += this.#move(at, cell);
    [this.#shown, this.#cursor] = [text, cursor];
    this.#end = cursor === text.length ? { cell, cols: this.#cols } : undefined;
    if (out) yield* this.#output.write(out);
  }

  /** Like `show`, after `typed` was inserted. At the end of a line, that takes no longer however long the line is. */
  *showTyped(typed: string, text: string, cursor: number): Co<void> {
    const end = this.#end;
    if (end?.cols !== this.#cols) return yield* this.show(text, cursor);
    [this.#shown, this.#cursor] = [text, cursor];
    this.#end = { cell: this.#cellAfter(typed, end.cell), cols: end.cols };
    yield* this.#output.write(this.#drawn(typed, end.cell));
  }

  /** Moves the cursor below the line. */
  *finish(suffix = ''): Co<void> {
    yield* this.show(this.#shown, this.#shown.length);
    yield* this.#output.write(`${suffix}\r\n`);
  }

  /** Prints a text below the line, such as a list of completions. Call `begin` afterwards. */
  *below(text: string): Co<void> {
    yield* this.finish();
    yield* this.#output.write(text.replace(/\n/g, '\r\n'));
  }

  *write(text: string): Co<void> {
    yield* this.#output.write(text);
  }
}

const isLowSurrogate = (text: string, i: number): boolean =>
  i > 0 && i < text.length && /[\uDC00-\uDFFF]/.test(text.charAt(i));
