import { unzipSync } from 'fflate';
import { dateToSerial, type Cell, type CellValue, type Sheet as Worksheet } from 'hucre';
import { readXlsx } from 'hucre/xlsx';
import { format } from 'numfmt';
import { maxRosterBytes, RosterError } from './error.ts';
import { widthOf, type Rows, type Sheet } from './sheet.ts';

/* Reads the text of an Excel workbook's cells. */

/** A sheet with text beyond these is too large to be a roster. */
const limits = { rows: 10_000, columns: 500 };

/** Looks at the list of parts only, so a file that would fill the memory is never unpacked. */
function checkParts(bytes: Uint8Array): void {
  let [size, isWorkbook] = [0, false];
  unzipSync(bytes, {
    filter: ({ name, originalSize }) => {
      size += name.endsWith('.xml') ? originalSize : 0;
      isWorkbook ||= /^xl\/workbook\d*\.xml$/.test(name);
      return false;
    },
  });
  if (!isWorkbook) throw new RosterError('format');
  if (size > maxRosterBytes) throw new RosterError('tooLarge');
}

/** A cell as the spreadsheet shows it, such as "S0000123" for 123, unless its format would drop some of an ID. */
function textOf(value: CellValue, cell: Cell | undefined): string {
  if (value === null || value === '' || cell?.type === 'error') return '';
  // An ID may be in a column that was formatted for dates. If it's too large for one, spreadsheets show #### too.
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? '####' : String(dateToSerial(value));
  const [plain, code] = [String(value), cell?.style?.numFmt];
  if (code === undefined || /%|e[+-]/i.test(code)) return plain;
  const shown = format(code, value, { throws: false });
  return (typeof value === 'number' ? shown.replaceAll(/\D/g, '') : shown).includes(plain) ? shown : plain;
}

/** Only the top left cell of a merged range has its text. */
function unmerge(rows: Rows, merges: Worksheet['merges'] = []): Rows {
  const copy = rows.map((cells) => [...cells]);
  for (const { startRow, endRow, startCol } of merges) {
    const text = rows[startRow]?.[startCol];
    if (text) for (const cells of copy.slice(startRow, endRow + 1)) cells[startCol] = text;
  }
  return copy;
}

function sheetOf({ name, rows: values, cells, rowDefs, merges, hidden, veryHidden }: Worksheet): Sheet {
  const texts = values.map((row, i) => row.map((value, j) => textOf(value, cells?.get(`${i},${j}`))));
  const [height, width] = [texts.findLastIndex((row) => row.some(Boolean)) + 1, widthOf(texts)];
  if (height > limits.rows || width > limits.columns) throw new RosterError('tooLarge');
  const rows = texts.slice(0, height).map((row) => Array.from({ length: width }, (_, i) => row[i] ?? ''));
  const hiddenRows = new Set([...(rowDefs ?? [])].flatMap(([i, row]) => (row.hidden ? i : [])));
  return { name, rows, hiddenRows, isHidden: hidden === true || veryHidden === true, unmerged: unmerge(rows, merges) };
}

/**
 * All sheets, starting with the one that was open when the file was saved.
 * @throws RosterError
 */
export async function workbookSheets(bytes: Uint8Array): Promise<Sheet[]> {
  try {
    checkParts(bytes);
    const { sheets, activeSheet = 0 } = await readXlsx(bytes, { readStyles: true });
    return [...sheets.splice(activeSheet, 1), ...sheets].map(sheetOf);
  } catch (error) {
    throw error instanceof RosterError ? error : new RosterError('damaged');
  }
}
