import { codesIn } from '../../model/chat-log.ts';
import { toCsv } from '../../../../text/csv.ts';
import type { ReceivedFile } from '../../model/hand-in-file.ts';
import { gradeLessonFile, withSameWork, type FileGrade, type FileState } from '../../model/marks/grade-file.ts';
import type { GradingTools } from '../../model/marks/grade-submission.ts';
import type { ClassWords } from '../../words/index.ts';
import { fill } from '../../../../ui/words/index.ts';
import { momentText } from '../term/dates.ts';
import { cancellableTools } from './cancellable-tools.ts';
import { FileQueue } from './file-queue.ts';
import { StoredResults, type Row } from './stored-results.ts';

/* What learners handed in to the board of a class without a server. */

export interface HandIn extends Row, Omit<FileGrade, 'state'> {
  /** The lesson's ID. */
  readonly lesson: string;
  /** The revision of the lesson that was solved; absent for the first. */
  readonly revision?: number;
  /** The steps that the learner's page reported as solved. */
  readonly claimed: readonly string[];
  /** When its file was last changed, in milliseconds since 1970. */
  readonly saved?: number | undefined;
  /** The key of its message in `classWords`. */
  readonly state: FileState | 'codeOnly' | 'notChecked' | 'checking';
}

/** The files are not stored: what was not checked yet needs its file again. */
const revived = (stored: readonly (HandIn & { labs?: string[] })[]): HandIn[] =>
  stored.map(({ labs, ...row }) => ({
    // Older rows have digests of whole labs instead, which can still be compared with each other.
    ...(labs && { fingerprints: labs }),
    ...row,
    state: row.state === 'checking' ? 'notChecked' : row.state,
  }));

/** What the board needs to know about a lesson to show its rows. */
interface LessonOutline {
  readonly id: string;
  /** The revision that has these steps; absent for the first. */
  readonly revision?: number;
  readonly steps: readonly { readonly id: string }[];
}

/**
 * The rows that belong to each revision of each lesson, for those that have any. Work on a revision that the board doesn't
 * know yet is listed under the newest one that it does.
 */
export function rowsByLesson<T extends LessonOutline>(rows: readonly HandIn[], lessons: readonly T[]): [T, HandIn[]][] {
  const lessonOf = ({ lesson, revision = 1 }: HandIn): T | undefined =>
    lessons.findLast((each) => each.id === lesson && (each.revision ?? 1) <= revision);
  return lessons
    .map((lesson): [T, HandIn[]] => [lesson, rows.filter((row) => lessonOf(row) === lesson)])
    .filter(([, own]) => own.length > 0);
}

/** The rows of the board, starting with those that this browser has stored. */
export class HandIns extends StoredResults<HandIn> {
  readonly #tools: GradingTools;
  readonly #queue: FileQueue;

  constructor(tools: GradingTools, queue = new FileQueue()) {
    super('swarmbox:hand-ins', { read: revived, write: (rows) => rows });
    this.#tools = tools;
    this.#queue = queue;
  }

  /** Adds files to the board, and checks one after another. */
  async addFiles(
    files: readonly { readonly file: ReceivedFile; readonly name: string; readonly saved?: number }[],
  ): Promise<void> {
    const found = files.map(({ file, name, saved }) => {
      const { lesson, revision = 1, solved } = file;
      const key = [lesson, name, ...(file.labs.length > 0 ? file.labs.map(digest) : ['no labs'])].join(' ');
      const row: HandIn = { key, name, lesson, revision, saved, claimed: solved, state: 'checking' };
      return { row, file };
    });
    this.add(found.map(({ row }) => row));
    await Promise.all(found.map(({ row, file }) => this.#queue.add((cancelled) => this.#check(row, file, cancelled))));
  }

  async #check(row: HandIn, file: ReceivedFile, cancelled: AbortSignal): Promise<void> {
    const result = cancelled.aborted
      ? undefined
      : await gradeLessonFile(file, cancellableTools(this.#tools, cancelled));
    this.update(row.key, (now) => (cancelled.aborted ? { ...now, state: 'notChecked' } : { ...now, ...result }));
  }

  /** Adds the codes in a chat. `revisionsOf` finds all revisions of a lesson, oldest first, by its number in codes. */
  addCodes(chat: string, revisionsOf: (number: number) => readonly LessonOutline[]): void {
    this.add(
      codesIn(chat).flatMap(({ name, isGuess, code, handedIn }): HandIn[] => {
        const { revision, steps } = handedIn;
        const revisions = revisionsOf(handedIn.lesson);
        const [lesson, known] = [revisions[0]?.id, revisions[revision - 1]];
        if (lesson === undefined) return [];
        const claimed = known?.steps.flatMap(({ id }, i) => ((steps[i] ?? 'open') === 'open' ? [] : [id])) ?? [];
        const writer = name || code;
        const state = known ? 'codeOnly' : 'newer';
        return [
          { key: `${lesson} ${writer}${isGuess ? ` ${code}` : ''}`, name: writer, lesson, revision, claimed, state },
        ];
      }),
    );
  }
}

/** A short digest of a text (FNV-1a, 32 bits twice). It tells labs apart; nobody gains from forging it. */
function digest(text: string): string {
  let [a, b] = [0x811c9dc5, 0x9747b28c];
  for (let i = 0; i < text.length; i++) {
    a = Math.imul(a ^ text.charCodeAt(i), 0x01000193);
    b = Math.imul(b ^ text.charCodeAt(i), 0x01000193);
  }
  return [a, b].map((half) => (half >>> 0).toString(36)).join('.');
}

/** The names on the other files that contain some of the same work. */
export const sameWorkAs = (own: HandIn, all: readonly HandIn[]): string[] => [
  ...new Set(withSameWork(own, all).map(({ name }) => name)),
];

/** How each step of the lesson appears in a row. Only a replay can show a step as `solved`. */
export const stepStatesOf = (
  { state, checked, claimed }: HandIn,
  { steps }: LessonOutline,
): ('solved' | 'open' | 'reported' | 'unknown')[] =>
  steps.map(({ id }) => {
    if (checked) return checked.includes(id) ? 'solved' : 'open';
    if (state === 'codeOnly') return claimed.includes(id) ? 'reported' : 'open';
    return 'unknown';
  });

/** What the board found out about a hand-in, in words. */
export function resultOf(row: HandIn, all: readonly HandIn[], w: ClassWords): string {
  const same = sameWorkAs(row, all);
  const hasOthers = all.some(({ key, name, lesson }) => key !== row.key && name === row.name && lesson === row.lesson);
  return [
    w[row.state],
    ...(same.length > 0 ? [fill(w.sameWork, { names: same.join(', ') })] : []),
    ...(hasOthers && row.saved ? [fill(w.fileSaved, { date: momentText(row.saved) })] : []),
  ].join(' · ');
}

/** The board as CSV. What could not be checked has an empty cell, since a spreadsheet would take a zero for a grade. */
export const csvOf = (
  rows: readonly HandIn[],
  lessons: readonly (LessonOutline & { readonly title: string })[],
  w: ClassWords,
): string =>
  toCsv([
    [w.learner, w.lesson, w.solvedCount, w.stepCount, w.result, w.reportedCount],
    ...rowsByLesson(rows, lessons).flatMap(([{ title, steps }, own]) =>
      own.map((row) => [
        row.name,
        title,
        row.checked?.length ?? '',
        steps.length,
        resultOf(row, rows, w),
        row.state === 'codeOnly' ? row.claimed.length : '',
      ]),
    ),
  ]);
