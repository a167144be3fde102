import type { Terminal } from '@xterm/xterm';
import { shortenIds } from '../../../../lessons/model/table.ts';
import { columnsIn, errorHeading, isNameHeading, isRowOf } from '../output-table.ts';
import { cellWidth } from './text-width.ts';

/* Keeps the rows of a table apart while the terminal is scrolled sideways. */

export interface RowName {
  /** As wide as the longest name of its table. */
  readonly text: string;
  /** The terminal's column at which the table has its names. */
  readonly start: number;
}

/** How many rows above the screen are searched for a table's headings. */
const lookBack = 200;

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
      // line-layout.ts repeats an error below its row.
      if (row === '' || row.startsWith(`  ${errorHeading} `)) continue;
      if (y > top && (columnsIn(row) || !isRowOf(row, columns))) break;
      names.set(y, shortenIds(row.slice(start, columns[column + 1]?.start).trimEnd()));
    }
    const width = Math.max(...[...names.values()].map(({ length }) => length));
    for (const [y, name] of names) found[y] = { text: name.padEnd(width), start };
  }
  return found;
}

/**
 * Gives a row the attribute `data-name` while its name is scrolled out of sight. terminal.css shows it at the left edge.
 * @param frame the element that scrolls sideways
 */
export function pinNames(frame: HTMLElement, terminal: Terminal): void {
  const { scrollLeft, clientWidth } = frame;
  const { active } = terminal.buffer;
  const above = Math.min(active.viewportY, lookBack);
  const rows = Array.from({ length: scrollLeft > 0 ? above + terminal.rows : 0 }, (_, i) => {
    const line = active.getLine(active.viewportY - above + i);
    return line && !line.isWrapped ? line.translateToString(true) : '';
  });
  const names = rowNames(rows).slice(above);
  const cell = cellWidth(terminal);
  const isHidden = ({ text, start }: RowName): boolean =>
    start * cell < scrollLeft || (start + text.length) * cell > scrollLeft + clientWidth;
  for (const [i, row] of frame.querySelectorAll<HTMLElement>('.xterm-rows > div').entries()) {
    const name = names[i];
    if (name && isHidden(name)) row.dataset['name'] = name.text;
    else delete row.dataset['name'];
  }
}
