import { examDeadline, handInGrace } from '../model/exam.ts';
import { shiftItem } from '../model/marks/assignments.ts';
import { handInName, type HandedInLab, type IncidentHandIn } from '../model/protocol.ts';
import { callerOf } from './caller.ts';
import { condition, rowsOf, type Database, type Statement } from './database.ts';
import { runningExam } from './exams.ts';
import { assignmentsOf, examStatement } from './marks/assignments.ts';
import { submissionStatement } from './marks/submissions.ts';
import { recordStatements } from './records.ts';
import type { Caller } from './rows.ts';

/* The incidents that learners' pages hand in. Each is a submission, and a record of what the page claims. */

/** Whether a shift is homework, which may be late, or an exam in which the learner still has time. */
export async function takesHandIns(database: Database, caller: Caller, shift: string, now: number): Promise<boolean> {
  const exam = await runningExam(database, caller.class);
  if (exam?.shift === shift) return now <= (examDeadline(exam, caller.extra_minutes) ?? Infinity) + handInGrace;
  return (await assignmentsOf(database, caller.class)).some(({ item, isExam }) => item === shiftItem(shift) && !isExam);
}

/** A repair that comes too late earns nothing, but shows as unconfirmed, since an outage may have held it up. */
export async function noteRefusal(
  database: Database,
  token: string,
  { shift, index, outcome }: IncidentHandIn,
  now: number,
): Promise<void> {
  const lesson = shiftItem(shift);
  const { id, class: code, record } = await callerOf(database, token, lesson);
  if (outcome === 'resolved' && (await assignmentsOf(database, code)).some(({ item }) => item === lesson))
    await database.write(recordStatements(id, record, { lesson, solved: [String(index)], hints: 0 }, now), [
      rowsOf(code),
    ]);
}

/** Stores a hand-in, unless the learner has already handed in that incident or has left the class. */
export function handInStatements(
  { id: learner, class: code }: Caller,
  handIn: IncidentHandIn,
  now: number,
): Statement[] {
  const { shift, index, outcome, seconds, header, lines } = handIn;
  return [
    condition(
      `INSERT INTO records (learner, lesson, began, body)
      SELECT id, $2, CAST($3 AS BIGINT), $4 FROM learners WHERE id = $1 AND removed IS NULL ON CONFLICT DO NOTHING`,
      learner,
      handInName(shift, index),
      now,
      JSON.stringify({ solved: [], hints: 0, handIn: { shift, index, outcome, seconds } }),
    ),
    submissionStatement({
      learner,
      item: shiftItem(shift),
      part: String(index),
      received: now,
      lab: { outcome, header, lines },
    }),
    // An exam that was started before database version 5 has no column yet.
    examStatement(code, shift),
  ];
}

/** The lab that a learner of a class has handed in under a `handInName`; undefined if there is none. */
export async function handedInLab(
  database: Database,
  code: string,
  learner: string,
  name: string,
): Promise<HandedInLab | undefined> {
  const [found] = await database.read<{ body: string }>(
    `SELECT body FROM submissions JOIN learners ON learners.id = submissions.learner
    WHERE class = $1 AND learner = $2 AND item || '/' || part = $3 AND file IS NULL ORDER BY received`,
    code,
    learner,
    name,
  );
  if (!found) return undefined;
  const { header, lines } = JSON.parse(found.body) as HandedInLab;
  return { header, lines };
}
