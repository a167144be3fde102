import { withQuality } from '../repair-quality.ts';
import { verdictTexts, type IncidentGrade } from './verdict.ts';
import { emulatorVersion } from '../../../../lab/script/header.ts';
import { say, type Language, type Text } from '../../../../i18n/text.ts';

/* One learner's marks for a shift, and how the board and the command line report them. */

export interface ShiftMarks {
  readonly name: string;
  /** The name of the hand-in file; absent for work that came through the class server. */
  readonly file?: string;
  /** The shift's ID. */
  readonly shift: string;
  /** One for each incident; null while it hasn't been graded. */
  readonly grades: readonly (IncidentGrade | null)[];
  /** The learner is in the class, but hasn't taken the shift. */
  readonly isAbsent?: boolean;
}

const words = {
  incident: { en: 'Incident {n}', ko: '장애 {n}' },
  sameWork: { en: 'Same work as {names}', ko: '작업 내용이 같은 제출: {names}' },
  emulator: {
    en: 'Recorded with emulator {theirs}, graded with {ours}',
    ko: '에뮬레이터 버전이 달라요(기록 {theirs}, 채점 {ours})',
  },
  ungraded: { en: 'Not graded yet', ko: '아직 채점하지 않았어요' },
  learner: { en: 'Learner', ko: '학습자' },
  file: { en: 'File', ko: '파일' },
  shift: { en: 'Shift', ko: '근무' },
  marks: { en: 'Marks', ko: '점수' },
  outOf: { en: 'Out of', ko: '만점' },
  seconds: { en: 'Incident {n} seconds', ko: '장애 {n} 시간(초)' },
  sideEffects: { en: 'Incident {n} side effects', ko: '장애 {n} 부작용(건)' },
  notes: { en: 'Notes', ko: '비고' },
} as const satisfies Readonly<Record<string, Text>>;

/** The number of marks: one for each incident that the replay resolved. */
export const scoreOf = ({ grades }: Pick<ShiftMarks, 'grades'>): number =>
  grades.filter((grade) => grade?.verdict === 'resolved').length;

/** False while an incident is being graded, or has to be graded again, so that its score may still go up. */
export const isSettled = ({ grades }: Pick<ShiftMarks, 'grades'>): boolean =>
  grades.every((grade) => grade !== null && grade.verdict !== 'failed');

/** A time as `m:ss`. */
export const clockText = (seconds: number): string =>
  `${Math.floor(seconds / 60)}:${String(Math.floor(seconds % 60)).padStart(2, '0')}`;

/** A grade in words, without its time. */
export function gradeText(grade: IncidentGrade | null, language: Language): string {
  if (!grade) return words.ungraded[language];
  return verdictTexts[grade.verdict][language] + (grade.detail === undefined ? '' : ` (${grade.detail})`);
}

/** A grade in words, with its time and whether the repair was clean: "Resolved 2:08 · clean". */
export function resultText(grade: IncidentGrade, language: Language): string {
  const time = grade.seconds === undefined ? '' : ` ${clockText(grade.seconds)}`;
  return withQuality(gradeText(grade, language) + time, grade.sideEffects, language);
}

/** The other hand-ins that contain an attempt that's also in this one. */
export function duplicatesOf<T extends ShiftMarks>(own: T, all: readonly T[]): T[] {
  const fingerprints = new Set(own.grades.flatMap((grade) => grade?.fingerprint ?? []));
  // A learner may hand in the same work through the class server and as a file.
  const isOwn = (other: T): boolean =>
    other === own || (other.name === own.name && (other.file === undefined) !== (own.file === undefined));
  return all.filter(
    (other) => !isOwn(other) && other.grades.some((grade) => fingerprints.has(grade?.fingerprint ?? '')),
  );
}

/** What a teacher should know about a hand-in besides its grades. */
export function notesOn(own: ShiftMarks, all: readonly ShiftMarks[], language: Language): string[] {
  const names = duplicatesOf(own, all).map(({ name, file }) => (file === undefined ? name : `${name} (${file})`));
  const versions = new Set(own.grades.flatMap((grade) => grade?.emulator ?? []));
  return [
    ...(names.length > 0 ? [say(words.sameWork, { names: names.join(', ') })] : []),
    ...[...versions].map((theirs) => say(words.emulator, { theirs, ours: emulatorVersion })),
  ].map((note) => note[language]);
}

/** A table for a spreadsheet. The marks stay empty until grading is done, so that they aren't mistaken for a result. */
export function marksTable(all: readonly ShiftMarks[], language: Language): (string | number)[][] {
  const indexes = Array.from({ length: Math.max(0, ...all.map(({ grades }) => grades.length)) }, (_, i) => i);
  const heading = [
    ...[words.learner, words.file, words.shift, words.marks, words.outOf],
    ...indexes.flatMap((i) => [say(words.incident, { n: i + 1 }), say(words.seconds, { n: i + 1 })]),
    words.notes,
    ...indexes.map((i) => say(words.sideEffects, { n: i + 1 })),
  ];
  const rows = all.map((marks) => {
    const { name, file = '', shift, grades } = marks;
    return [
      ...[name, file, shift, marks.isAbsent || !isSettled(marks) ? '' : scoreOf(marks), grades.length],
      ...indexes.flatMap((i) =>
        i < grades.length ? [gradeText(grades[i]!, language), grades[i]?.seconds ?? ''] : ['', ''],
      ),
      notesOn(marks, all, language).join('; '),
      ...indexes.map((i) => grades[i]?.sideEffects ?? ''),
    ];
  });
  return [heading.map((text) => text[language]), ...rows];
}
