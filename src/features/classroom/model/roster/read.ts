import { cleanName } from '../../../../text/clean-name.ts';
import { textOfFile } from '../../../../text/text-file.ts';
import { nameKey, personLimits, type RosterPerson } from '../people.ts';
import { maxLearners } from '../protocol.ts';
import { headingKey, isEmail, type Columns, type Field } from './columns.ts';
import { delimitedRows } from './delimited.ts';
import type { LegacyEncoding } from './encodings.ts';
import { RosterError } from './error.ts';
import { filled, firstRowOf, summary, type Layout } from './layout.ts';
import type { Rows, Sheet } from './sheet.ts';
import { workbookSheets } from './xlsx.ts';

export interface Roster {
  readonly people: readonly RosterPerson[];
  /** The rows that have text but no further person, so that the teacher can check them. */
  readonly skipped: readonly { readonly sheet: string; readonly row: number; readonly text: string }[];
}

/** The student that Canvas adds to a course for its Student View. */
const testStudent = /^(student, test|test student|학생, 테스트|테스트 ?학생)$/i;

/** `="007"` and `'007` are ways to make a spreadsheet keep a cell as text. */
const cleanCell = (cell: string): string =>
  cell
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/[\p{Cc}\u200b\u200e\u200f]/gu, '')
    .trim()
    .normalize('NFC')
    .replace(/^="(.*)"$|^'([\d=+@-].*)$/, '$1$2');

/** Undoes what a spreadsheet does to an ID that it takes for a number, provided that no digit was lost. */
function plainId(cell: string): string {
  const id = cell.normalize('NFKC').replace(/^([\d, ]+)[.,]00?$/, '$1');
  const [, first, rest, exponent] = /^(\d)[.,](\d+)e\+(\d+)$/i.exec(id) ?? [];
  if (rest?.length === Number(exponent)) return first! + rest;
  return /^[1-9]\d{0,2}([, ]\d{3})+$/.test(id) ? id.replaceAll(/\D/g, '') : id;
}

function nameIn(cell: (field: Field) => string): string {
  const [first, last] = [cell('first'), cell('last')];
  return cleanName(cell('name') || (/^[가-힣]+$/.test(last + first) ? last + first : `${first} ${last}`), Infinity);
}

/** Undefined for a row that isn't about a person. */
function personIn(cells: readonly string[], columns: Columns, row: number, section: string): RosterPerson | undefined {
  const cell = (field: Field): string => cells[columns[field] ?? -1] ?? '';
  const detail = (field: Field): string => cell(field).replace(/^([-–—]+|#?n\/a|null|none|없음)$/i, '');
  const name = nameIn(cell);
  const details = {
    studentId: plainId(detail('studentId')),
    email: detail('email').replace(/^mailto:|^.*<(.+)>$/i, '$1'),
    login: detail('login'),
    canvasId: detail('canvasId'),
    section: (detail('section') || section).slice(0, personLimits.detail),
  };
  const { studentId, email, login } = details;
  // "Sum" and "계" are also family names.
  const label = [columns.first, columns.last].includes(cells.findIndex(Boolean)) ? name : filled(cells)[0]!;
  if ((!isEmail(email) && (summary.test(label) || summary.test(name))) || (details.canvasId && testStudent.test(name)))
    return undefined;
  if (/\ufffd|\?\?|Ã[\u00a0-\u00bf]|[êëìí][\u00a0-\u00bf]/.test(name))
    throw new RosterError('garbled', { row, value: name });
  if (!/[\p{L}\p{N}]/u.test(name)) {
    const value = [studentId, email, login].find((each) => /^\S*[\d@]\S*$/.test(each));
    if (value) throw new RosterError('noName', { row, value });
    return undefined;
  }
  const long =
    cleanName(name, personLimits.name) === name
      ? Object.values(details).find(({ length }) => length > personLimits.detail)
      : name;
  if (long) throw new RosterError('tooLong', { row, value: long.slice(0, 30) });
  if (/^\d([.,]\d+)?e\+\d+$|^###+$/i.test(studentId)) throw new RosterError('rounded', { row, value: studentId });
  if (email && !isEmail(email)) throw new RosterError('badEmail', { row, value: email });
  return { name, identity: Object.fromEntries(Object.entries(details).filter(([, value]) => value !== '')) };
}

/** Whether an earlier row has the same person, as when somebody is in two sections. A name alone doesn't say so. */
function isRepeated({ name, identity }: RosterPerson, earlier: readonly RosterPerson[], row: number): boolean {
  const field = (['studentId', 'canvasId', 'email', 'login'] as const).find((each) => identity[each]);
  const same = field ? earlier.filter((other) => other.identity[field] === identity[field]) : [];
  if (same.some((other) => nameKey(other.name) === nameKey(name))) return true;
  if (same.length > 0 && field?.endsWith('Id')) throw new RosterError('sameId', { row, value: identity[field]! });
  return false;
}

/** Adds a sheet's people to those of the sheets before it. */
function addPeople(sheet: Sheet, layout: Layout, people: RosterPerson[], skipped: Roster['skipped'][number][]): void {
  const { rows, hiddenRows, unmerged } = sheet;
  const { header, columns, includesHiddenRows, isSection } = layout;
  const first = header === undefined ? firstRowOf(rows) : header + 1;
  const headings = header === undefined ? undefined : rows[header];
  const keyOf = (cells: readonly string[]): string => filled(cells).map(headingKey).join();
  const headingsKey = headings && keyOf(headings);
  for (const [i, cells] of rows.entries()) {
    const [row, text] = [i + 1, filled(cells)[0]];
    // A printed list repeats its headings on each page.
    if (text === undefined || keyOf(cells) === headingsKey || (hiddenRows?.has(i) && !includesHiddenRows)) continue;
    const merged = unmerged?.[i]?.[columns.section ?? -1];
    const section = (merged === cells[columns.section ?? -1] ? '' : merged) || (isSection ? sheet.name : '');
    const person = i < first ? undefined : personIn(cells, columns, row, section);
    if (person && headings && cells.findLastIndex(Boolean) >= headings.length)
      throw new RosterError('extraCells', { row });
    if (person && !isRepeated(person, people, row)) people.push(person);
    else skipped.push({ sheet: sheet.name, row, text: person?.name ?? text.slice(0, 40) });
    if (people.length > maxLearners) throw new RosterError('tooMany');
  }
}

/**
 * The people in the included sheets.
 * @param layouts one for each sheet
 * @throws RosterError
 */
export function rosterIn(sheets: readonly Sheet[], layouts: readonly Layout[]): Roster {
  const roster = { people: [], skipped: [] };
  for (const [i, sheet] of sheets.entries())
    try {
      if (layouts[i]!.isIncluded) addPeople(sheet, layouts[i]!, roster.people, roster.skipped);
    } catch (error) {
      if (error instanceof RosterError) error.sheet = sheet.name;
      throw error;
    }
  if (roster.people.length === 0) throw new RosterError('noNames');
  return roster;
}

const startsWith = (bytes: Uint8Array, start: readonly number[]): boolean =>
  start.every((byte, i) => bytes[i] === byte);

/**
 * Reads the sheets that have any text from a workbook or a text file.
 * @param encoding for a text file that isn't Unicode
 * @throws RosterError, or EncodingError if it needs an encoding
 */
export async function readSheets(bytes: Uint8Array, encoding?: LegacyEncoding): Promise<Sheet[]> {
  // An .xls file, or a workbook with a password.
  if (startsWith(bytes, [0xd0, 0xcf, 0x11, 0xe0])) throw new RosterError('format');
  const text = (): string => (encoding ? new TextDecoder(encoding).decode(bytes) : textOfFile(bytes));
  const clean = (rows: Rows): Rows => rows.map((cells) => cells.map(cleanCell));
  const isZip = startsWith(bytes, [0x50, 0x4b, 3, 4]);
  const sheets = (isZip ? await workbookSheets(bytes) : [{ name: '', rows: delimitedRows(text()) }])
    .map((sheet: Sheet) => ({
      ...sheet,
      rows: clean(sheet.rows),
      ...(sheet.unmerged && { unmerged: clean(sheet.unmerged) }),
    }))
    .filter(({ rows }) => rows.some((cells) => cells.some(Boolean)));
  if (sheets.length === 0) throw new RosterError('noNames');
  return sheets;
}
