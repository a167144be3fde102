import { columnsIn, errorHeading, isRowOf, type Column } from '../output-table.ts';

/*
 * Lays out a terminal's lines for a pane that may be narrower than the terminal. Text wraps at the pane's edge. Only
 * Docker's tables run on past it, because they are unreadable when wrapped; an error that is out of sight in a table is
 * repeated below its row.
 */

export interface Cell {
  readonly char: string;
  /** In columns: 2 for Hangul, for example. */
  readonly width: number;
  /** The parameters of the escape sequence for its colors and weight; empty for plain text. */
  readonly style: string;
}

export interface Row {
  readonly cells: readonly Cell[];
  /** Whether it continues the row above, so that both are copied as one line. */
  readonly isWrapped: boolean;
}

/** In columns. */
export interface Widths {
  /** What can be seen without scrolling sideways. */
  readonly pane: number;
  readonly terminal: number;
}

export interface LaidOutLine {
  readonly rows: readonly Row[];
  /** The columns of the table that the line belongs to. The next line may continue it. */
  readonly table: readonly Column[] | undefined;
}

/** A progress bar, or the padding before text that is aligned with the right edge, but not JSON's indentation. */
const filler = /\[=*> *\]| {20,}(?![ "])/;
/** The columns to which a filler can shrink. */
const shortestFiller = 8;
const bold = '1';

export const cellsOf = (text: string, style = ''): Cell[] => text.split('').map((char) => ({ char, width: 1, style }));

export const widthOf = (cells: readonly Cell[]): number => cells.reduce((sum, { width }) => sum + width, 0);

/** One character for each cell, so that offsets in the text are offsets in the cells. */
const textOf = (cells: readonly Cell[]): string => cells.map(({ char }) => char[0]).join('');

/**
 * @param above the table that the line above belongs to
 * @param hasCursor whether the line may be being edited: its rows then have all of its cells, and no others
 */
export function layOut(
  cells: readonly Cell[],
  widths: Widths,
  above: LaidOutLine['table'],
  hasCursor = false,
): LaidOutLine {
  const text = textOf(cells);
  const isRow = above && isRowOf(text, above);
  const columns = columnsIn(text);
  const table = columns ?? (isRow ? above : undefined);
  if (!table) return { rows: wrap(hasCursor ? cells : shrink(cells, text, widths.pane), widths.pane), table };
  const error = columns || hasCursor ? [] : hiddenError(cells, text, table, widths);
  // An error that makes its row wrap would be seen twice, so it moves below instead, if nothing follows it.
  const start = table.find(({ heading }) => heading === errorHeading)?.start;
  const moves = error.length > 0 && text.trimEnd().length > widths.terminal && text.trimEnd().endsWith('"');
  return { rows: [...wrap(moves ? cells.slice(0, start) : cells, widths.terminal), ...error], table };
}

/** Breaks a line between words, and inside those that are longer than a row. */
function wrap(cells: readonly Cell[], width: number): Row[] {
  const rows: Row[] = [];
  const indent = cells.findIndex(({ char }) => char !== ' ');
  let [start, word, used] = [0, 0, 0];
  for (const [i, cell] of cells.entries()) {
    if (used + cell.width > width && i > start) {
      const end = word > start && wordWidth(cells, word, width) <= width ? word : i;
      rows.push({ cells: cells.slice(start, end), isWrapped: start > 0 });
      [start, used] = [end, widthOf(cells.slice(end, i))];
    }
    used += cell.width;
    if (cell.char === ' ' && i > indent) word = i + 1;
  }
  return [...rows, { cells: cells.slice(start), isWrapped: start > 0 }];
}

/** The width of the word at an offset with the space after it, counted no further than past a limit. */
function wordWidth(cells: readonly Cell[], start: number, limit: number): number {
  const rest = cells.slice(start, start + limit + 1);
  return widthOf(rest.slice(0, rest.findIndex(({ char }) => char === ' ') + 1 || undefined));
}

/** Shortens the filler of a line that is too wide. A progress bar keeps its proportions. */
function shrink(cells: readonly Cell[], text: string, width: number): readonly Cell[] {
  const excess = widthOf(cells) - width;
  const found = excess > 0 ? filler.exec(text) : null;
  if (!found || found[0].length <= shortestFiller) return cells;
  const { 0: whole, index } = found;
  const length = Math.max(whole.length - excess, shortestFiller);
  const filled = Math.floor(((whole.indexOf('>') - 1) * (length - 3)) / (whole.length - 3));
  const short = whole.startsWith('[') ? `${`[${'='.repeat(filled)}>`.padEnd(length - 1)}]` : ' '.repeat(length);
  return cells.toSpliced(index, whole.length, ...cellsOf(short, cells[index]!.style));
}

/** The rows that repeat a table row's error, if it reaches past the pane's edge. */
function hiddenError(cells: readonly Cell[], text: string, table: readonly Column[], widths: Widths): Row[] {
  const column = table.findIndex(({ heading }) => heading === errorHeading);
  if (column < 0 || widths.pane === widths.terminal) return [];
  const { start } = table[column]!;
  const end = start + text.slice(start, table[column + 1]?.start).trimEnd().length;
  if (end === start || widthOf(cells.slice(0, end)) <= widths.pane) return [];
  return wrap([...cellsOf(`  ${errorHeading} `, bold), ...cells.slice(start, end)], widths.pane);
}
