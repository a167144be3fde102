import { emulatorVersion } from '../../../lab/script/header.ts';
import { toCsv } from '../../../text/csv.ts';
import { terminalText } from '../../../text/escape.ts';
import {
  duplicatesOf,
  gradeText,
  isSettled,
  marksTable,
  notesOn,
  resultText,
  scoreOf,
  type ShiftMarks,
} from '../../on-call/model/shift/marks.ts';
import { isOrdinary, type IncidentGrade } from '../../on-call/model/shift/verdict.ts';
import { withSameWork, type FileGrade, type FileState } from '../model/marks/grade-file.ts';

/* What `swarmbox grade` prints. */

export interface Unreadable {
  readonly file: string;
  readonly error: string;
}

export interface LessonMarks extends FileGrade {
  readonly name: string;
  readonly file: string;
  /** The lesson's ID. */
  readonly lesson: string;
  readonly outOf: number;
}

interface Report {
  readonly shifts: readonly ShiftMarks[];
  readonly lessons: readonly LessonMarks[];
  readonly unreadable: readonly Unreadable[];
}

const stateTexts: Readonly<Record<FileState, string>> = {
  checked: 'Checked',
  differs: "The replay doesn't solve every step that the file claims",
  changedSetup: "The lab's set-up was edited to solve a step, which earns no mark",
  damaged: 'The file is damaged. Ask the learner to send it again',
  tooLarge: 'Too large to replay',
  newer: 'A newer release of Swarmbox or of the course saved this file',
  failed: "The replay didn't finish. Try again",
  diverged: 'It replays differently here. Another release of Swarmbox may have saved it',
};

/** For each kind of file, a table with a row for each, followed by the reasons for rejections and the notes. */
export const textReport = ({ shifts, lessons }: Report): string =>
  [shiftsText(shifts), lessonsText(lessons)].filter(Boolean).join('\n');

function lessonsText(all: readonly LessonMarks[]): string {
  if (all.length === 0) return '';
  const rows = all.map(({ name, lesson, checked, outOf, file }) => [
    name,
    lesson,
    `${checked?.length ?? '?'}/${outOf}`,
    file,
  ]);
  const notes = all.flatMap((marks) => lessonNotes(marks, all).map((note) => `${marks.file}: ${note}`));
  return tableText([['NAME', 'LESSON', 'MARKS', 'FILE'], ...rows], notes);
}

function lessonNotes(own: LessonMarks, all: readonly LessonMarks[]): string[] {
  const names = withSameWork(own, all).map(({ name, file }) => `${name} (${file})`);
  return [
    ...(own.state === 'checked' ? [] : [stateTexts[own.state]]),
    ...(names.length > 0 ? [`Same work as ${names.join(', ')}`] : []),
  ];
}

function tableText(rows: readonly (readonly string[])[], notes: readonly string[]): string {
  const table = aligned(rows.map((row) => row.map(terminalText)));
  return `${[...table, ...(notes.length > 0 ? ['', ...notes.map(terminalText)] : [])].join('\n')}\n`;
}

function shiftsText(all: readonly ShiftMarks[]): string {
  if (all.length === 0) return '';
  const indexes = Array.from({ length: Math.max(...all.map(({ grades }) => grades.length)) }, (_, i) => i);
  const rows = all.map((marks) => {
    const { name, file = '', shift, grades } = marks;
    const score = isSettled(marks) ? scoreOf(marks) : '?';
    return [name, shift, `${score}/${grades.length}`, ...indexes.map((i) => cellOf(grades[i])), file];
  });
  const heading = ['NAME', 'SHIFT', 'MARKS', ...indexes.map((i) => `INCIDENT ${i + 1}`), 'FILE'];
  const notes = all.flatMap((marks) =>
    [...reasonsIn(marks), ...notesOn(marks, all, 'en')].map((note) => `${marks.file}: ${note}`),
  );
  if (new Set(all.map(({ shift }) => shift)).size > 1)
    notes.push('These files are from different shifts. Use --shift to accept only the one that you set.');
  return tableText([heading, ...rows], notes);
}

/** A report has either shifts or lessons. Work that couldn't be checked has an empty cell, not a zero. */
export function csvReport({ shifts, lessons }: Report): string {
  if (lessons.length === 0) return toCsv(marksTable(shifts, 'en'));
  const rows = lessons.map((marks) => {
    const { name, file, lesson, checked, outOf } = marks;
    return [name, file, lesson, checked?.length ?? '', outOf, lessonNotes(marks, lessons).join('; ')];
  });
  return toCsv([['Learner', 'File', 'Lesson', 'Marks', 'Out of', 'Notes'], ...rows]);
}

export function jsonReport({ shifts, lessons: graded, unreadable }: Report): string {
  const files = shifts.map((marks) => ({
    file: marks.file,
    name: marks.name,
    shift: marks.shift,
    marks: scoreOf(marks),
    outOf: marks.grades.length,
    incidents: marks.grades.map((grade) => ({
      verdict: grade?.verdict,
      message: gradeText(grade, 'en'),
      seconds: grade?.seconds,
      sideEffects: grade?.sideEffects,
      recordedWith: grade?.emulator,
    })),
    sameWorkAs: duplicatesOf(marks, shifts).map(({ file }) => file),
  }));
  const lessons = graded.map((marks) => ({
    file: marks.file,
    name: marks.name,
    lesson: marks.lesson,
    marks: marks.checked?.length ?? null,
    outOf: marks.outOf,
    solved: marks.checked ?? [],
    result: marks.state,
    message: stateTexts[marks.state],
    sameWorkAs: withSameWork(marks, graded).map(({ file }) => file),
  }));
  return `${JSON.stringify({ emulator: emulatorVersion, files, lessons, unreadable }, undefined, 2)}\n`;
}

function cellOf(grade: IncidentGrade | null | undefined): string {
  if (!grade) return '';
  if (grade.verdict === 'failed') return 'Not graded (see below)';
  if (!isOrdinary(grade.verdict)) return 'No mark (see below)';
  return resultText(grade, 'en');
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
