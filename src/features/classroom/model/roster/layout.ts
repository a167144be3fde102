import { columnsNamedBy, hasNames, headerIn, headingKey, isEmail, type Columns, type Field } from './columns.ts';
import { columnLetters, widthOf, type Rows, type Sheet } from './sheet.ts';

/* Proposes how to read a sheet. The teacher sees the proposal, and can change any part of it. */

export interface Layout {
  readonly isIncluded: boolean;
  /** The row of headings, from 0; undefined if there is none. */
  readonly header: number | undefined;
  readonly columns: Columns;
  /** The fields whose column was chosen without a known heading. */
  readonly guessed: readonly Field[];
  readonly includesHiddenRows?: boolean;
  /** The sheet's name is the section of everyone who has no other. */
  readonly isSection?: boolean;
}

/** The first cell of a row that sums up the others or comments on them. */
export const summary =
  /^((grand |sub)?totals?|sum|count|(overall )?average|points possible|합 ?계|총 ?계|소 ?계|계|총 ?인?원|인원|평균|총)( students| people)?\s*(:.*|\(?\d.*)?$|^\d+ ?(명|students|people|rows)$|^(#\s|※|\* |sep=|(notes?|source):|(generated|exported|printed)\b)/i;

export const filled = (cells: readonly string[]): string[] => cells.filter(Boolean);

const isId = (cell: string): boolean => /^[a-z]{0,4}[\d-]{3,}[a-z]?$/i.test(cell);

/** Lone cells above a table with several columns are its title. */
export function firstRowOf(rows: Rows): number {
  const widths = rows.map((cells) => filled(cells).length);
  const isTable = widths.filter((width) => width > 1).length >= widths.filter((width) => width === 1).length;
  return Math.max(
    0,
    widths.findIndex((width) => width > (isTable ? 1 : 0)),
  );
}

/** What each column seems to hold, by what most of its cells look like. */
function kindsOf(rows: Rows): (Field | undefined)[] {
  const people = rows.filter((cells) => !summary.test(filled(cells)[0] ?? ''));
  return Array.from({ length: widthOf(people) }, (_, i) => {
    const cells = people.flatMap((row) => row[i] || []);
    const mostly = (test: (cell: string, at: number) => boolean): boolean =>
      2 * cells.filter(test).length > cells.length;
    if (cells.length > 2 && new Set(cells).size === 1) return undefined;
    if (mostly(isEmail)) return 'email';
    if (mostly(isId)) return mostly((cell, at) => cell === String(at + 1)) ? undefined : 'studentId';
    return mostly((cell) => /\p{L}/u.test(cell)) ? 'name' : undefined;
  });
}

/** Without a heading for names, the first row has headings if it has other known ones, or text above IDs or addresses. */
function unknownHeaderIn(rows: Rows): number | undefined {
  const at = firstRowOf(rows);
  const cells = rows[at] ?? [];
  if (cells.some((cell) => isEmail(cell) || isId(cell))) return undefined;
  const isAboveDetails = kindsOf(rows.slice(at + 1)).some(
    (kind, i) => kind && kind !== 'name' && /\p{L}/u.test(cells[i] ?? ''),
  );
  const isKnown = Object.keys(columnsNamedBy(cells)).some((field) => field !== 'name');
  return isAboveDetails || isKnown ? at : undefined;
}

/** What an unknown heading must contain for its column to be proposed. A date or a phone number looks like an ID too. */
const clues = {
  name: /name|이름|성명|성함/,
  studentId: /(student|staff|employee|personnel|registration|matric\w*)(id|number|no)|학번|사번/,
  email: /mail|메일/,
} as const;
/** Headings about somebody or something other than the learner. */
const others =
  /manager|supervisor|advis[eo]r|parent|guardian|teacher|instructor|course|file|user|보호자|담당|교수|강사|과목/;

/** Proposes columns for a given row of headings, or for none. A field that several columns could hold is left open. */
export function columnsFor(
  { rows }: Sheet,
  header: number | undefined,
): Pick<Layout, 'header' | 'columns' | 'guessed'> {
  const headings = header === undefined ? undefined : (rows[header] ?? []);
  const columns = columnsNamedBy(headings ?? []);
  const kinds = kindsOf(rows.slice(header === undefined ? firstRowOf(rows) : header + 1));
  const guessed: Field[] = [];
  for (const field of ['email', 'studentId', 'name'] as const) {
    if (field === 'name' ? hasNames(columns) : field in columns) continue;
    const candidates = kinds.flatMap((kind, i) => {
      const key = headings && headingKey(headings[i] ?? '');
      const fits = key === undefined || (clues[field].test(key) && !others.test(key));
      return kind === field && fits && !Object.values(columns).includes(i) ? [i] : [];
    });
    if (candidates.length !== 1) continue;
    columns[field] = candidates[0]!;
    guessed.push(field);
  }
  return { header, columns, guessed };
}

/** A layout for each sheet. One sheet is included: the first visible one, preferring those with known headings. */
export function proposeLayouts(sheets: readonly Sheet[]): Layout[] {
  const visible = sheets.filter(({ isHidden }) => !isHidden);
  const main = visible.find(({ rows }) => headerIn(rows)) ?? visible[0] ?? sheets[0];
  return sheets.map((sheet) => ({
    isIncluded: sheet === main,
    ...columnsFor(sheet, headerIn(sheet.rows)?.at ?? unknownHeaderIn(sheet.rows)),
  }));
}

export interface Column {
  readonly index: number;
  /** Its heading, or else its letters. */
  readonly title: string;
  /** Its first cell below the headings. */
  readonly sample: string | undefined;
}

/** The columns that have any text. */
export function columnsOf({ rows }: Sheet, { header }: Layout): Column[] {
  const body = rows.slice(header === undefined ? firstRowOf(rows) : header + 1);
  return Array.from({ length: widthOf(rows) }, (_, index) => ({
    index,
    title: rows[header ?? -1]?.[index] ?? '',
    sample: body.find((cells) => cells[index])?.[index],
  }))
    .filter(({ title, sample }) => title || sample)
    .map((column) => ({ ...column, title: column.title || columnLetters(column.index) }));
}

/** The columns that aren't imported. A whole name makes its two halves unnecessary. */
export function unusedColumns(sheet: Sheet, layout: Layout): Column[] {
  const { first, last, ...rest } = layout.columns;
  const used = [...Object.values(rest), ...(rest.name === undefined ? [first, last] : [])];
  return columnsOf(sheet, layout).filter(({ index }) => !used.includes(index));
}
