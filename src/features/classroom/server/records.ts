import type { LessonRecord } from '../model/protocol.ts';
import { statement, type Database, type Statement } from './database.ts';

/* The record of a class: how far each learner came in each lesson. */

interface StoredRecord {
  learner: string;
  lesson: string;
  body: string;
}

/** The most predictions that are kept for one lesson. */
const maxGuesses = 200;

const read = (body: string): Omit<LessonRecord, 'lesson'> => {
  const { solved, hints, shown, began, guesses, handIn } = JSON.parse(body) as LessonRecord;
  return {
    solved,
    hints,
    ...(shown && { shown }),
    ...(began && { began }),
    ...(guesses && { guesses }),
    ...(handIn && { handIn }),
  };
};

/**
 * Adds a learner's progress to the stored record of the lesson. What was solved once stays solved, even if the learner
 * goes on in another browser.
 */
export function recordStatements(
  learner: string,
  stored: string | null,
  { lesson, solved, hints, shown = [], began, guesses }: LessonRecord,
  now: number,
): Statement[] {
  const known: Omit<LessonRecord, 'lesson'> = stored === null ? { solved: [], hints: 0 } : read(stored);
  const allSolved = [...new Set([...known.solved, ...solved])];
  const unaided = [
    ...known.solved.filter((step) => !known.shown?.includes(step)),
    ...solved.filter((step) => !shown.includes(step)),
  ];
  const allShown = allSolved.filter((step) => !unaided.includes(step));
  const allGuesses = Object.entries({ ...known.guesses, ...guesses }).slice(0, maxGuesses);
  const body = JSON.stringify({
    ...known,
    solved: allSolved,
    hints: Math.max(known.hints, hints),
    shown: allShown.length > 0 ? allShown : undefined,
    // Work that doesn't name its revision may be older than any that does.
    began: known.solved.length > 0 ? known.began && began && Math.min(known.began, began) : began,
    ...(allGuesses.length > 0 && { guesses: Object.fromEntries(allGuesses) }),
  });
  if (body === stored) return [];
  return [
    statement(
      `INSERT INTO records (learner, lesson, began, body) VALUES ($1, $2, $3, $4)
      ON CONFLICT (learner, lesson) DO UPDATE SET body = excluded.body`,
      learner,
      lesson,
      now,
      body,
    ),
  ];
}

/** Adds one learner's records to another's. */
export async function mergedRecords(database: Database, from: string, into: string): Promise<Statement[]> {
  const shared = await database.read<{ lesson: string; body: string; other: string; began: number }>(
    `SELECT kept.lesson, kept.body, kept.began, moved.body AS other FROM records AS kept
    JOIN records AS moved ON moved.lesson = kept.lesson WHERE moved.learner = $1 AND kept.learner = $2`,
    from,
    into,
  );
  return [
    ...shared.flatMap(({ lesson, body, other, began }) =>
      recordStatements(into, body, { lesson, ...read(other) }, began),
    ),
    statement(
      'UPDATE records SET learner = $2 WHERE learner = $1 AND lesson NOT IN (SELECT lesson FROM records WHERE learner = $2)',
      from,
      into,
    ),
  ];
}

/** The records of all learners of a class, by learner, in the order in which they opened the lessons. */
export async function recordsIn(database: Database, code: string): Promise<ReadonlyMap<string, LessonRecord[]>> {
  const stored = await database.read<StoredRecord>(
    `SELECT records.learner, records.lesson, records.body FROM records JOIN learners ON learners.id = records.learner
    WHERE learners.class = $1 ORDER BY records.began`,
    code,
  );
  const found = new Map<string, LessonRecord[]>();
  for (const { learner, lesson, body } of stored) {
    const own = found.get(learner) ?? [];
    found.set(learner, own);
    own.push({ lesson, ...read(body) });
  }
  return found;
}
