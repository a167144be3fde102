import type { Terminal } from '@xterm/xterm';
import { shortenIds } from '../../../../lessons/model/table.ts';
import { columnsIn, errorHeading, isNameHeading, isRowOf } from '../output-table.ts';
import { cellWidth } from './text-width.ts';

/* Keeps a table's names and headings in sight while the terminal is scrolled away from them. */

export interface RowName {
  /** As wide as the longest name of its table. */
  readonly text: string;
  /** The terminal's column at which the table has its names. */
  readonly start: number;
}

/** How many rows above the screen are searched for a table's headings. */
const lookBack = 200;

/** line-layout.ts repeats an error below its row. */
const continuesRow = (row: string): boolean => row === '' || row.startsWith(`  ${errorHeading} `);

/**
 * The name of each row that belongs to a table with names, and the heading above them.
 * @param rows empty where they continue a wrapped line
 */
export function rowNames(rows: readonly string[]): (RowName | undefined)[] {
  const found = rows.map((): RowName | undefined => undefined);
  for (const [top, header] of rows.entries()) {
    const columns = columnsIn(header) ?? [];
    const column = columns.findIndex(({ heading }) => isNameHeading(heading));
    if (column < 0) continue;
    const { start } = columns[column]!;
    const names = new Map<number, string>();
    for (let y = top; y < rows.length; y++) {
      const row = rows[y]!;
      if (continuesRow(row)) continue;
      if (y > top && (columnsIn(row) || !isRowOf(row, columns))) break;
      names.set(y, shortenIds(row.slice(start, columns[column + 1]?.start).trimEnd()));
    }
    const width = Math.max(...[...names.values()].map(({ length }) => length));
    for (const [y, name] of names) found[y] = { text: name.padEnd(width), start };
  }
  return found;
}

/** The index of the headings of the table that the last of some rows belongs to, if those are in an earlier row. */
export function headingsAbove(rows: readonly string[]): number | undefined {
  const top = rows.findLastIndex((row) => columnsIn(row));
  const columns = columnsIn(rows[top] ?? '');
  const below = rows.slice(top + 1).filter((row) => !continuesRow(row));
  return columns && rows.at(-1) !== '' && below.length > 0 && below.every((row) => isRowOf(row, columns))
    ? top
    : undefined;
}

/**
 * Gives a row the attribute `data-name` while its name is scrolled out of sight, and the first row `data-headings` while
 * those of its table are. terminal.module.css shows them at the edges.
 * @param frame the element that scrolls sideways
 */
export function pinNames(frame: HTMLElement, terminal: Terminal): void {
  const { scrollLeft, clientWidth } = frame;
  const { active } = terminal.buffer;
  const above = Math.min(active.viewportY, lookBack);
  const rows = Array.from({ length: above + terminal.rows }, (_, i) => {
    const line = active.getLine(active.viewportY - above + i);
    return line && !line.isWrapped ? line.translateToString(true) : '';
  });
  // They cover the first row, so they're only worth it for the second.
  const top = headingsAbove(rows.slice(0, above + 2));
  const headings = top !== undefined && top < above ? rows[top] : undefined;
  const all = scrollLeft > 0 ? rowNames(rows) : [];
  const names = [all[headings === undefined ? above : top!], ...all.slice(above + 1)];
  frame.toggleAttribute('data-has-headings', headings !== undefined);
  const cell = cellWidth(terminal);
  const isHidden = ({ text, start }: RowName): boolean =>
    start * cell < scrollLeft || (start + text.length) * cell > scrollLeft + clientWidth;
  for (const [i, row] of frame.querySelectorAll<HTMLElement>('.xterm-rows > div').entries()) {
    const name = names[i];
    if (name && isHidden(name)) row.dataset['name'] = name.text;
    else delete row.dataset['name'];
    if (i === 0 && headings !== undefined) row.dataset['headings'] = headings;
    else delete row.dataset['headings'];
  }
}
