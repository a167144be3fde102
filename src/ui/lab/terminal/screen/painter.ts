import type { IMarker, Terminal } from '@xterm/xterm';
import { cursorCell, lineStart, linesFrom, type BufferLine } from './buffer-lines.ts';
import { layOut, widthOf, type LaidOutLine, type Row, type Widths } from './line-layout.ts';

/** A row with the escape sequences that draw it. */
interface DrawnRow {
  readonly text: string;
  readonly isWrapped: boolean;
  /** Whether it reaches the last column. */
  readonly isFull: boolean;
}

/** Lines as rows of the display. */
interface Picture {
  readonly rows: DrawnRow[];
  readonly cursor: { readonly row: number; readonly column: number };
  /** For each line, its row in the source, its first row here, and the table above it. */
  readonly lines: { readonly y: number; readonly row: number; readonly above: LaidOutLine['table'] }[];
}

/** The end of the display, with the lines that are still on the source's screen. Those above it can't change. */
interface Tail {
  /** Its first line in the source. */
  readonly marker: IMarker;
  /** Where the marker was. It moves up as the source drops its oldest lines. */
  readonly y: number;
  readonly above: LaidOutLine['table'];
  /** The number of rows that were drawn before it. */
  readonly offset: number;
  /** Down to the bottom of the display. */
  readonly rows: readonly DrawnRow[];
  /** How many of the rows come before the empty ones at the end. */
  readonly used: number;
}

const emptyRow: DrawnRow = { text: '', isWrapped: false, isFull: false };
const reset = '\x1bc';
const enterAlternate = '\x1b[?1049h';
/**
 * Begins a row that counts as wrapped, although the one above is not full. No escape sequence does that, but a wide
 * character that doesn't fit into the last column does. It's erased at once.
 */
const wrapEarly = '\x1b[9999G\u3000\r\x1b[2X';

const moveTo = (row: number, column = 0): string => `\x1b[${Math.max(row, 0) + 1};${column + 1}H`;

/**
 * Copies the lines of a terminal that is never shown, the source, to one that is, the display. Both have the same size.
 * Programs address the source's grid, so the display is free to lay out its lines for a narrow pane (line-layout.ts).
 */
export class Painter {
  readonly #source: Terminal;
  #tail: Tail | undefined;
  /** By row of the source, the row at which its line was drawn. */
  #drawnAt: number[] = [];
  #isCursorVisible = true;
  #isAlternate = false;
  #hasPainted = false;

  constructor(source: Terminal) {
    this.#source = source;
    const { parser } = source;
    for (const final of ['h', 'l'])
      parser.registerCsiHandler({ prefix: '?', final }, (modes) => {
        if (modes.includes(25)) this.#isCursorVisible = final === 'h';
        return false;
      });
    parser.registerCsiHandler({ final: 'J' }, ([mode]) => {
      if (mode === 2 || mode === 3) this.#forget();
      return false;
    });
    parser.registerEscHandler({ final: 'c' }, () => {
      this.#isCursorVisible = true;
      this.invalidate();
      return false;
    });
  }

  /** Makes the next update draw everything. */
  invalidate(): void {
    this.#forget();
    this.#isAlternate = false;
  }

  /**
   * The output that brings the display up to date.
   * @param pane the number of columns that are in sight
   */
  update(pane: number): string {
    const { buffer, modes, cols } = this.#source;
    const widths = { pane, terminal: cols };
    const drawn = buffer.active.type === 'normal' ? this.#updateNormal(widths) : this.#updateAlternate(widths);
    this.#hasPainted = true;
    const mode = (number: number, isOn: boolean): string => `\x1b[?${number}${isOn ? 'h' : 'l'}`;
    return (
      drawn +
      mode(1, modes.applicationCursorKeysMode) +
      mode(25, this.#isCursorVisible) +
      mode(2004, modes.bracketedPasteMode)
    );
  }

  /**
   * The display's row for a row of the source.
   * @param length the number of rows that the display has kept
   */
  rowOf(y: number, length: number): number {
    const tail = this.#tail;
    if (!tail) return 0;
    const row = this.#drawnAt[lineStart(this.#source.buffer.normal, y)] ?? tail.offset + tail.used;
    return Math.max(0, row - (tail.offset + tail.rows.length - length));
  }

  #forget(): void {
    this.#tail?.marker.dispose();
    this.#tail = undefined;
  }

  #updateNormal(widths: Widths): string {
    const { rows: height, buffer } = this.#source;
    const source = buffer.active;
    const before = this.#tail?.marker.isDisposed ? undefined : this.#tail;
    const { rows, cursor, lines } = compose(linesFrom(source, before?.marker.line ?? 0), widths, before?.above);
    const used = rows.length;
    const first = lines.findLast(({ y }) => y <= source.baseY) ?? lines[0]!;
    while (rows.length < Math.max(first.row + height, before?.rows.length ?? 0)) rows.push(emptyRow);

    // A new display needs no reset, which would delay the first prompt: xterm rebuilds its buffers and style sheets.
    let output = before ? '' : (this.#hasPainted ? reset : '') + print(rows);
    if (before) {
      const top = before.rows.length - height;
      const changed = firstChange(before.rows, rows);
      // The rows above the display's screen are out of the cursor's reach. They only matter if they should come back.
      if (changed < top && used < before.used) {
        this.invalidate();
        return this.#updateNormal(widths);
      }
      const from = Math.max(changed, top);
      if (from < rows.length) output = `${moveTo(from - top)}\x1b[J${print(rows.slice(from))}`;
    }

    const offset = before?.offset ?? 0;
    if (before) this.#drawnAt.splice(0, before.y - before.marker.line);
    else this.#drawnAt = [];
    for (const { y, row } of lines) this.#drawnAt[y] = offset + row;
    this.invalidate();
    this.#tail = {
      marker: this.#source.registerMarker(first.y - source.baseY - source.cursorY),
      y: first.y,
      above: first.above,
      offset: offset + first.row,
      rows: rows.slice(first.row),
      used: used - first.row,
    };
    return output + moveTo(cursor.row - (rows.length - height), cursor.column);
  }

  /** Programs such as `watch` and `less` use the whole screen. Their lines only wrap while there is room below them. */
  #updateAlternate(widths: Widths): string {
    const lines = linesFrom(this.#source.buffer.active, 0);
    const wrapped = compose(lines, widths, undefined);
    const fits = wrapped.rows.length <= this.#source.rows;
    const { rows, cursor } = fits ? wrapped : compose(lines, { ...widths, pane: widths.terminal }, undefined);
    const start = this.#isAlternate ? '' : reset + enterAlternate;
    this.#forget();
    this.#isAlternate = true;
    return `${start}${moveTo(0)}\x1b[J${print(rows)}${moveTo(cursor.row, cursor.column)}`;
  }
}

function compose(source: readonly BufferLine[], widths: Widths, table: LaidOutLine['table']): Picture {
  const picture = { rows: [] as DrawnRow[], cursor: { row: 0, column: 0 }, lines: [] as Picture['lines'] };
  let above = table;
  for (const { y, cells, cursor } of source) {
    const line = layOut(cells, widths, above, cursor !== undefined);
    picture.lines.push({ y, row: picture.rows.length, above });
    let left = cursor ?? -1;
    for (const row of line.rows) {
      if (left >= 0) picture.cursor = { row: picture.rows.length, column: widthOf(row.cells.slice(0, left)) };
      left -= row.cells.length;
      picture.rows.push(draw(row, widths.terminal));
    }
    above = line.table;
  }
  return picture;
}

function draw({ cells, isWrapped }: Row, columns: number): DrawnRow {
  let [text, current] = ['', ''];
  // Drawing the cursor's cell would add a space to copied text. But only a character makes a full row wrap.
  const isSkipped = cells.at(-1) === cursorCell && !(isWrapped && cells.length === 1);
  for (const { char, style } of isSkipped ? cells.slice(0, -1) : cells) {
    if (style !== current) text += `\x1b[0;${(current = style)}m`;
    text += char;
  }
  return { text: current === '' ? text : `${text}\x1b[m`, isWrapped, isFull: widthOf(cells) === columns };
}

const print = (rows: readonly DrawnRow[]): string =>
  rows
    .map(({ text, isWrapped }, i) => (i === 0 ? '' : !isWrapped ? '\r\n' : rows[i - 1]!.isFull ? '' : wrapEarly) + text)
    .join('');

/** The row from which to draw: the beginning of the first line that differs, or the number of rows if none does. */
function firstChange(before: readonly DrawnRow[], after: readonly DrawnRow[]): number {
  let row = after.findIndex(({ text, isWrapped }, i) => text !== before[i]?.text || isWrapped !== before[i].isWrapped);
  if (row < 0) return after.length;
  // New rows scroll in from the last one that exists.
  row = Math.min(row, before.length - 1);
  while (row > 0 && after[row]!.isWrapped) row--;
  return row;
}
