import { clockText, duplicatesOf, gradeText, notesOn, scoreOf, type ShiftMarks } from '../model/shift/marks.ts';
import { isOrdinary, type IncidentGrade } from '../model/shift/verdict.ts';
import { emulatorVersion } from '../../../lab/header.ts';
import { terminalText } from '../../../text/escape.ts';

/* What `swarmbox grade` prints. */

export interface Unreadable {
  readonly file: string;
  readonly error: string;
}

/** A table with a row for each file, followed by the reasons for rejections and the notes. */
export function textReport(all: readonly ShiftMarks[]): string {
  if (all.length === 0) return '';
  const indexes = Array.from({ length: Math.max(...all.map(({ grades }) => grades.length)) }, (_, i) => i);
  const rows = all.map((marks) => {
    const { name, file = '', shift, grades } = marks;
    return [name, shift, `${scoreOf(marks)}/${grades.length}`, ...indexes.map((i) => cellOf(grades[i])), file];
  });
  const heading = ['NAME', 'SHIFT', 'MARKS', ...indexes.map((i) => `INCIDENT ${i + 1}`), 'FILE'];
  const notes = all.flatMap((marks) =>
    [...reasonsIn(marks), ...notesOn(marks, all, 'en')].map((note) => `${marks.file}: ${note}`),
  );
  if (new Set(all.map(({ shift }) => shift)).size > 1)
    notes.push('These files are from different shifts. Use --shift to accept only the one that you set.');
  const table = aligned([heading, ...rows.map((row) => row.map(terminalText))]);
  return `${[...table, ...(notes.length > 0 ? ['', ...notes.map(terminalText)] : [])].join('\n')}\n`;
}

export function jsonReport(all: readonly ShiftMarks[], unreadable: readonly Unreadable[]): string {
  const files = all.map((marks) => ({
    file: marks.file,
    name: marks.name,
    shift: marks.shift,
    marks: scoreOf(marks),
    outOf: marks.grades.length,
    incidents: marks.grades.map((grade) => ({
      verdict: grade?.verdict,
      message: gradeText(grade, 'en'),
      seconds: grade?.seconds,
      recordedWith: grade?.emulator,
    })),
    sameWorkAs: duplicatesOf(marks, all).map(({ file }) => file),
  }));
  return `${JSON.stringify({ emulator: emulatorVersion, files, unreadable }, undefined, 2)}\n`;
}

function cellOf(grade: IncidentGrade | null | undefined): string {
  if (!grade) return '';
  if (!isOrdinary(grade.verdict)) return 'No mark (see below)';
  return gradeText(grade, 'en') + (grade.seconds === undefined ? '' : ` ${clockText(grade.seconds)}`);
}

/** Each reason for a rejection, with the incidents that it applies to. */
function reasonsIn({ grades }: ShiftMarks): string[] {
  const reasons = grades.map((grade) => (grade && !isOrdinary(grade.verdict) ? gradeText(grade, 'en') : undefined));
  return [...new Set(reasons.filter((reason) => reason !== undefined))].map((reason) => {
    const positions = reasons.flatMap((each, i) => (each === reason ? [i + 1] : []));
    return `Incident${positions.length > 1 ? 's' : ''} ${positions.join(', ')}: ${reason}`;
  });
}

/** The columns that a text takes in a terminal, where Korean, Chinese and Japanese characters take two. */
const widthOf = (text: string): number =>
  [...text].length +
  (text.match(/[\p{sc=Hangul}\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{Emoji_Presentation}]/gu)?.length ?? 0);

function aligned(rows: readonly (readonly string[])[]): string[] {
  const widths = rows[0]!.map((_, column) => Math.max(...rows.map((row) => widthOf(row[column]!))));
  return rows.map((row) =>
    row
      .map((cell, column) => cell + ' '.repeat(widths[column]! - widthOf(cell)))
      .join('   ')
      .trimEnd(),
  );
}
