import type { ExamAction } from '../model/exam.ts';
import { shiftItem } from '../model/marks/assignments.ts';
import { lastingActions } from './actions.ts';
import { condition, rowsOf, type Database } from './database.ts';
import { Refused } from './refused.ts';

/* An exam is a shift that the teacher has started for everyone, and hasn't ended yet. */

export async function runningExam(
  database: Database,
  code: string,
): Promise<(ExamAction & { shift: string }) | undefined> {
  const action = (await lastingActions(database, code)).map(({ deed }) => deed).find((deed) => deed.type === 'shift');
  return action?.shift ? { ...action, shift: action.shift } : undefined;
}

/** Whether any class is taking this shift as an exam. Pages ask even outside a class, since a learner could leave it. */
export async function isExamRunning(database: Database, shift: string, now: number): Promise<boolean> {
  const classes = await database.read<{ class: string }>(
    'SELECT class FROM assignments JOIN classes ON code = class WHERE item = $1 AND ends_at > $2',
    shiftItem(shift),
    now,
  );
  for (const { class: code } of classes) if ((await runningExam(database, code))?.shift === shift) return true;
  return false;
}

export async function setExtraTime(database: Database, code: string, learner: string, minutes: number): Promise<void> {
  const update = condition(
    'UPDATE learners SET extra_minutes = $3 WHERE id = $1 AND class = $2',
    learner,
    code,
    minutes,
  );
  if (!(await database.write([update], [rowsOf(code)]))) throw new Refused('no such learner');
}
