import { examDeadline } from '../../model/exam.ts';
import {
  noDeadline,
  type Assignment,
  type Gradebook,
  type GradebookRow,
  type Homework,
  type Mark,
  type ReplayResult,
} from '../../model/marks/assignments.ts';
import { adjusted } from '../../model/marks/entry.ts';
import { markOf, type Submission } from '../../model/marks/mark.ts';
import type { Identity, LessonRecord } from '../../model/protocol.ts';
import type { Database } from '../database.ts';
import { runningExam } from '../exams.ts';
import { realNameField, type Caller, type StoredLearner } from '../rows.ts';
import { adjustmentsOf } from './adjustments.ts';
import { assignmentsOf } from './assignments.ts';

/* Reads marks from the stored results of replays. Nothing is replayed here. */

interface StoredSubmission {
  item: string;
  part: string;
  received: number;
  file: string | null;
  result: string | null;
}

/** A learner's work on one assignment. */
interface Work {
  readonly item: string;
  readonly mark: Mark;
  readonly fingerprints: readonly string[];
  readonly files: readonly string[];
}

/** The most learners that one mark names as having the same work. */
const maxNames = 5;

/** Lists an assignment's waivers where pages from before database version 6 look for them. */
function withWaivers<T extends Assignment>(
  assignment: T,
  rows: readonly Pick<GradebookRow, 'id' | 'adjustments'>[],
): T {
  const excused = rows
    .filter(({ adjustments }) => adjustments?.[assignment.item]?.due === noDeadline)
    .map(({ id }) => id);
  return excused.length > 0 ? { ...assignment, excused } : assignment;
}

/** @param assignments with the learner's own due dates */
async function workOf(database: Database, learner: string, assignments: readonly Assignment[]): Promise<Work[]> {
  const stored = await database.read<StoredSubmission>(
    'SELECT item, part, received, file, result FROM submissions WHERE learner = $1 ORDER BY received',
    learner,
  );
  const records = await database.read<{ lesson: string; body: string }>(
    'SELECT lesson, body FROM records WHERE learner = $1',
    learner,
  );
  return assignments.flatMap((assignment) => {
    const { item } = assignment;
    const rows = stored.filter((row) => row.item === item);
    const submissions = rows.map(({ part, received, file, result }): Submission => ({
      part,
      received,
      isFile: file !== null,
      result: result === null ? null : (JSON.parse(result) as ReplayResult),
    }));
    const record = records.find(({ lesson }) => lesson === item);
    const mark = markOf(assignment, submissions, record && (JSON.parse(record.body) as LessonRecord));
    if (!mark) return [];
    const fingerprints = submissions.flatMap(({ result }) => result?.fingerprint ?? []);
    return { item, mark, fingerprints, files: [...new Set(rows.flatMap(({ file }) => file ?? []))] };
  });
}

export async function gradebookOf(database: Database, code: string): Promise<Gradebook> {
  const assignments = await assignmentsOf(database, code);
  const current = assignments.filter(({ isWithdrawn }) => !isWithdrawn);
  const learners = await database.read<Pick<StoredLearner, 'id' | 'name' | 'real_name' | 'identity'>>(
    'SELECT id, name, real_name, identity FROM learners WHERE class = $1 AND removed IS NULL AND teacher = 0 ORDER BY joined, id',
    code,
  );
  const everyone: ((typeof learners)[number] & Required<Pick<GradebookRow, 'adjustments'>> & { work: Work[] })[] = [];
  const authors = new Map<string, string[]>();
  for (const learner of learners) {
    const adjustments = await adjustmentsOf(database, learner.id);
    const work = await workOf(
      database,
      learner.id,
      current.map((each) => adjusted(each, adjustments[each.item])),
    );
    everyone.push({ ...learner, work, adjustments });
    for (const fingerprint of new Set(work.flatMap(({ fingerprints }) => fingerprints)))
      authors.set(fingerprint, [...(authors.get(fingerprint) ?? []), learner.name].slice(0, maxNames));
  }
  const withCopies = (name: string, { mark, fingerprints }: Work): Mark => {
    const others = fingerprints.flatMap((each) => authors.get(each)!).filter((author) => author !== name);
    return others.length > 0 ? { ...mark, sameAs: [...new Set(others)].slice(0, maxNames) } : mark;
  };
  const names = new Set(learners.map(({ name }) => name));
  return {
    assignments: assignments.map((assignment) => withWaivers(assignment, everyone)),
    rows: everyone.map(({ id, name, real_name, identity, work, adjustments }) => ({
      id,
      name,
      ...realNameField({ name, real_name }, names),
      identity: JSON.parse(identity ?? '{}') as Identity,
      marks: Object.fromEntries(work.map((each) => [each.item, withCopies(name, each)])),
      adjustments,
    })),
    files: everyone.flatMap(({ id, work }) =>
      work.flatMap(({ item, files }) => files.map((file) => ({ learner: id, item, file }))),
    ),
  };
}

/** A learner's own assignments, marks and exam. */
export async function homeworkOf(database: Database, caller: Caller, clock: () => number): Promise<Homework> {
  const adjustments = await adjustmentsOf(database, caller.id);
  const assignments = (await assignmentsOf(database, caller.class))
    .filter(({ isWithdrawn }) => !isWithdrawn)
    .map((each) => adjusted(each, adjustments[each.item]));
  const work = await workOf(database, caller.id, assignments);
  const exam = await runningExam(database, caller.class);
  const endsAt = exam && examDeadline(exam, caller.extra_minutes);
  return {
    endsAt: caller.ends_at,
    now: clock(),
    assignments: assignments.map((assignment) => {
      const mark = work.find(({ item }) => item === assignment.item)?.mark;
      return { ...withWaivers(assignment, [{ id: caller.id, adjustments }]), ...(mark && { mark }) };
    }),
    ...(exam && { exam: { shift: exam.shift, ...(endsAt !== undefined && { endsAt }) } }),
  };
}
