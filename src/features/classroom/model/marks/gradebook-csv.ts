import type { Language } from '../../../../i18n/text.ts';
import { toCsv } from '../../../../text/csv.ts';
import type { Assignment, Entry, GradebookRow } from './assignments.ts';
import { entryOf, outOf, isOver, scoreOf, totalOf, type Moment } from './entry.ts';

/*
 * The gradebook as CSV files. What an LMS does with them is taken from its source: `lib/gradebook_importer.rb` in Canvas,
 * and `grade/import/csv/classes/load_data.php` in Moodle.
 */

export interface CsvOptions {
  readonly language: Language;
  readonly countsLateWork: boolean;
  /** Work that is missing and overdue at this moment gets a zero instead of an empty cell. */
  readonly zeroIfMissingAt?: Moment | undefined;
}

type Cell = ReturnType<typeof scoreOf>;

function cellOf(entry: Entry, { countsLateWork, zeroIfMissingAt }: CsvOptions): Cell {
  const isZero = !entry.mark && zeroIfMissingAt !== undefined && isOver(entry, zeroIfMissingAt);
  return scoreOf(entry, countsLateWork) ?? (isZero ? 0 : undefined);
}

/** Canvas tells columns apart by their names, and takes a final "(123)" for the ID of one of its own assignments. */
function columnNames(assignments: readonly Assignment[], language: Language): string[] {
  const titles = assignments.map(({ title }) => title[language].replace(/\((\d+)\)$/, '$1'));
  return titles.map((title, i) => (titles.indexOf(title) === i ? title : `${title} [${assignments[i]!.item}]`));
}

/** The marks that go into a file for an LMS. */
export interface LmsTable {
  readonly columns: readonly { readonly name: string; readonly outOf: number }[];
  readonly lines: readonly { readonly row: GradebookRow; readonly cells: readonly Cell[] }[];
  /** Everyone in the class, including those without a line. */
  readonly rows: readonly GradebookRow[];
}

/**
 * Both systems erase the grade that they have for an empty cell, and neither has a value that means "unchanged". So rows
 * and columns without any mark are left out, and a table of a single assignment has no empty cell at all.
 * @param only the item of that single assignment. Its column keeps the name that it has among all of them.
 */
export function lmsTable(
  assignments: readonly Assignment[],
  rows: readonly GradebookRow[],
  options: CsvOptions,
  only?: string,
): LmsTable {
  const names = columnNames(assignments, options.language);
  const columns = assignments
    .map((assignment, i) => ({ assignment, name: names[i]!, outOf: outOf(assignment) }))
    .filter(({ assignment }) => only === undefined || assignment.item === only)
    .filter(({ assignment }) => rows.some((row) => cellOf(entryOf(row, assignment), options) !== undefined));
  const lines = rows
    .map((row) => ({ row, cells: columns.map(({ assignment }) => cellOf(entryOf(row, assignment), options)) }))
    .filter(({ cells }) => cells.some((cell) => cell !== undefined));
  return { columns, lines, rows };
}

export const countEmptyCells = ({ lines }: LmsTable): number =>
  lines.flatMap(({ cells }) => cells).filter((cell) => cell === undefined).length;

const realNameOf = ({ name, realName = name }: GradebookRow): string => realName;

/**
 * Canvas requires these five columns, in this order. It scales percentages to its own points, so the file needs no row of
 * points possible, which would overwrite those of an assignment that it already has.
 */
export function canvasCsv({ columns, lines, rows }: LmsTable): string {
  const percentage = (score: number, i: number): string => `${Number(((100 * score) / columns[i]!.outOf).toFixed(4))}%`;
  return toCsv([
    ['Student', 'ID', 'SIS User ID', 'SIS Login ID', 'Section', ...columns.map(({ name }) => name)],
    ...lines.map(({ row, cells }) => {
      const { canvasId = '', studentId = '', email = '', login = email, section = '' } = row.identity;
      // Without an ID, Canvas takes the first student with the name. A namesake's number makes it ask instead.
      const isAmbiguous = !(canvasId || studentId || login) && rows.some(({ name }) => name === row.realName);
      return [
        ...[isAmbiguous ? row.name : realNameOf(row), canvasId, studentId, login, section],
        ...cells.map((cell, i) => (cell === 'excused' ? 'EX' : cell === undefined ? '' : percentage(cell, i))),
      ];
    }),
  ]);
}

/** The details by which Moodle can find a person, with the names that it gives them. */
export const moodleColumns = { email: 'Email address', studentId: 'ID number', login: 'Username' } as const;
type MoodleKey = keyof typeof moodleColumns;
const moodleKeys = Object.keys(moodleColumns) as MoodleKey[];

/** The detail that the most learners have. */
export function moodleKeyOf(rows: readonly GradebookRow[]): MoodleKey {
  const counts = moodleKeys.map((key) => rows.filter(({ identity }) => identity[key]).length);
  return moodleKeys[counts.indexOf(Math.max(...counts))]!;
}

/**
 * Moodle rejects a whole file if it can't find one of the people, or if a grade isn't a number. So those without the
 * detail are left out, and an excused assignment is empty, which Moodle imports as "no grade".
 */
export function moodleCsv({ columns, lines, rows }: LmsTable): string {
  const key = moodleKeyOf(rows);
  return toCsv([
    ['Full name', ...Object.values(moodleColumns), ...columns.map(({ name }) => name)],
    ...lines
      .filter(({ row }) => row.identity[key])
      .map(({ row, cells }) => [
        realNameOf(row),
        ...moodleKeys.map((each) => row.identity[each] ?? ''),
        ...cells.map((cell) => (typeof cell === 'number' ? cell : '')),
      ]),
  ]);
}

interface SheetWords {
  /** The headings for a learner's name, ID and email address. */
  readonly person: readonly string[];
  /** The headings for their section, their total and what it's out of. */
  readonly summary: readonly string[];
  readonly status: string;
  readonly statusOf: (entry: Entry) => string;
}

/** For people to read: each mark is followed by its status in words. */
export const spreadsheetCsv = (
  assignments: readonly Assignment[],
  rows: readonly GradebookRow[],
  options: CsvOptions,
  { person, summary, status, statusOf }: SheetWords,
): string =>
  toCsv([
    [
      ...person,
      ...columnNames(assignments, options.language).flatMap((name, i) => [
        `${name} (/${outOf(assignments[i]!)})`,
        `${name}: ${status}`,
      ]),
      ...summary,
    ],
    ...rows.map((row) => {
      const { studentId = '', email = '', section = '' } = row.identity;
      const entries = assignments.map((assignment) => entryOf(row, assignment));
      return [
        // Without an ID, only a namesake's number tells their rows apart.
        ...[studentId || email ? realNameOf(row) : row.name, studentId, email],
        ...entries.flatMap((entry) => {
          const cell = cellOf(entry, options);
          return [typeof cell === 'number' ? cell : '', statusOf(entry)];
        }),
        ...[section, ...totalOf(entries, options.countsLateWork)],
      ];
    }),
  ]);
