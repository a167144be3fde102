import Papa from 'papaparse';
import { headerIn } from './columns.ts';
import { RosterError } from './error.ts';

/* Reads CSV and its relatives. */

/** `unclosed` is the number of the first row in which a quotation mark opens a cell and never closes it. */
function split(text: string, delimiter: string): { rows: string[][]; unclosed: number | undefined } {
  // People put a space after the delimiter, which would make the quotation marks part of the cell.
  const tight = text.replaceAll(new RegExp(`(?<=[${delimiter}]) +(?="[^"${delimiter}\\n])`, 'g'), '');
  const { data, errors } = Papa.parse<string[]>(tight, { delimiter, newline: '\n' });
  const row = errors.find(({ type }) => type === 'Quotes')?.row;
  return { rows: data, unclosed: row === undefined ? undefined : row + 1 };
}

/** @throws RosterError */
export function delimitedRows(source: string): string[][] {
  // DOS programs end a file with Ctrl+Z.
  const text = source
    .replaceAll('\ufeff', '')
    .replaceAll('\x1a', '')
    .replaceAll(/\r+\n?/g, '\n');
  // Some systems export a web page, and call it .xls.
  if (text.includes('\0') || /^\s*(<[!?a-z]|%PDF|\{|\[\s*[{["])/i.test(text)) throw new RosterError('format');
  const tables = ['\t', ';', ',', '|'].map((delimiter) => {
    const table = split(text, delimiter);
    const filled = table.rows.filter((row) => row.join('').trim() !== '');
    const isSplit = 2 * filled.filter((row) => row.length > 1).length >= filled.length;
    const header = headerIn(table.rows);
    // Under a single heading, a comma is part of the name.
    return { ...table, score: header ? 2 * Object.keys(header.columns).length : Number(isSplit) };
  });
  const { rows, unclosed } = tables.reduce((best, next) => (next.score > best.score ? next : best));
  if (unclosed !== undefined) throw new RosterError('quote', { row: unclosed });
  return rows;
}
