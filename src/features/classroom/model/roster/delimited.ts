import { EncodingError, textOfFile, unicodeEncoding } from '../../../../text/text-file.ts';
import { headerIn } from './columns.ts';
import { RosterError } from './error.ts';

/* Reads CSV and its relatives, in the encodings in which spreadsheets save them. */

function decode(bytes: Uint8Array): string {
  try {
    return textOfFile(bytes);
  } catch (error) {
    const guess = error instanceof EncodingError ? error.encoding : undefined;
    if (guess === undefined) throw new RosterError('format');
    const as = (label: string): string => new TextDecoder(label).decode(bytes);
    if (unicodeEncoding(bytes) !== 'utf-8') return as(unicodeEncoding(bytes));
    // The guess relies on common words, which a list of names lacks. In browsers, `euc-kr` covers all of CP949.
    const korean = as('euc-kr');
    const count = (pattern: RegExp): number => korean.match(pattern)?.join('').length ?? 0;
    if (!korean.includes('\ufffd') && count(/[가-힣]{2,}/g) > 4 * count(/\p{Script=Han}/gu)) return korean;
    if (guess === 'Windows-1252' || guess === 'EUC-KR') return as(guess);
    throw new RosterError('encoding', { value: guess });
  }
}

/** `unclosed` is the number of the first row in which a quotation mark opens a cell and never closes it. */
function split(text: string, delimiter: string): { rows: string[][]; unclosed?: number | undefined } {
  const cell = new RegExp(`(?: *"([^"]*(?:""[^"]*)*)" *|([^${delimiter}\\n]*))([${delimiter}\\n])`, 'gy');
  const rows: string[][] = [[]];
  let unclosed: number | undefined;
  for (const [, quoted, plain = '', end] of `${text}\n`.matchAll(cell)) {
    if (/^"[^"]*$/.test(plain)) unclosed ??= rows.length;
    rows.at(-1)!.push(quoted?.replaceAll('""', '"') ?? plain);
    if (end === '\n') rows.push([]);
  }
  return { rows, unclosed };
}

/** @throws RosterError */
export function delimitedRows(bytes: Uint8Array): string[][] {
  // DOS programs end a file with Ctrl+Z.
  const text = decode(bytes)
    .replaceAll('\ufeff', '')
    .replaceAll('\x1a', '')
    .replaceAll(/\r+\n?/g, '\n');
  // Some systems export a web page, and call it .xls.
  if (/^\s*(<[!?a-z]|%PDF|\{|\[\s*[{["])/i.test(text)) throw new RosterError('format');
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
