import { cellText, isRows } from './client.ts';
import type { Cell, Result } from './model.ts';

/** `-t`: rows alone; `-A`: not aligned. */
export interface Layout {
  readonly bare: boolean;
  readonly loose: boolean;
  readonly mark: string;
}

/** Formats a result as psql does, with numbers aligned to the right. */
export function table(result: Result, { bare, loose, mark }: Layout): string {
  if (!isRows(result))
    return `${result.done}${/^(INSERT|UPDATE|DELETE|COPY)/.test(result.done) ? ` ${result.count}` : ''}\n`;
  const { columns, rows, numbers } = result;
  const widths = columns.map((name, i) =>
    Math.max(name.length, ...rows.map((row) => cellText(row[i] ?? null, '').length)),
  );
  const center = (text: string, width: number): string =>
    text.padStart(text.length + Math.floor((width - text.length) / 2)).padEnd(width);
  const cell = (value: Cell, i: number): string =>
    cellText(value, '')[typeof value === 'number' || numbers?.[i] ? 'padStart' : 'padEnd'](widths[i] ?? 0);
  const line = (cells: readonly string[]): string => ` ${cells.join(' | ')}`;
  const last = columns.length - 1;
  const count = `(${rows.length} row${rows.length === 1 ? '' : 's'})`;
  if (loose) {
    const lines = rows.map((row) => row.map((value) => cellText(value, '')).join(mark));
    return [...(bare ? [] : [columns.join(mark)]), ...lines, ...(bare ? [] : [count])]
      .map((text) => `${text}\n`)
      .join('');
  }
  if (bare) return `${rows.map((row) => `${line(row.map(cell)).trimEnd()}\n`).join('')}\n`;
  return `${[
    `${line(columns.map((name, i) => center(name, widths[i] ?? 0)))} `,
    widths.map((width) => '-'.repeat(width + 2)).join('+'),
    ...rows.map((row) => line(row.map(cell)).replace(last >= 0 ? / +$/ : /$^/, '')),
    count,
  ].join('\n')}\n\n`;
}
