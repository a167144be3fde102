import { noDeadline, type Adjustment, type Override } from '../../model/marks/assignments.ts';
import { outOf, roundScore } from '../../model/marks/entry.ts';
import { rowsOf, statement, type Database, type Statement, type Value } from '../database.ts';
import { memberOf } from '../people/members.ts';
import { Refused } from '../refused.ts';
import { assignmentsOf } from './assignments.ts';

/* Extensions and overrides: what a teacher changes in one assignment for one learner. */

/** By the assignment's item. */
export async function adjustmentsOf(database: Database, learner: string): Promise<Record<string, Adjustment>> {
  const rows = await database.read<{ item: string; due: number | null; override: string | null }>(
    'SELECT item, due, override FROM adjustments WHERE learner = $1 AND (due IS NOT NULL OR override IS NOT NULL)',
    learner,
  );
  return Object.fromEntries(
    rows.map(({ item, due, override }) => [
      item,
      { ...(due !== null && { due }), ...(override !== null && { override: JSON.parse(override) as Override }) },
    ]),
  );
}

/** Changes one column, so that two teachers can't undo each other's changes to the other one. */
const setColumn = (column: 'due' | 'override', code: string, learner: string, item: string, value: Value): Statement =>
  statement(
    `INSERT INTO adjustments (learner, item, ${column})
    SELECT id, $3, CAST($4 AS ${column === 'due' ? 'BIGINT' : 'TEXT'}) FROM learners WHERE class = $1 AND id = $2
    ON CONFLICT (learner, item) DO UPDATE SET ${column} = excluded.${column}`,
    code,
    learner,
    item,
    value,
  );

interface Change {
  readonly learner: string;
  readonly item: string;
  /** For both, null takes the adjustment back, and undefined keeps it. */
  readonly due?: number | null;
  readonly override?: Override | null;
}

/** @throws Refused if the class lacks the learner or the assignment, or the score is more than it's out of */
export async function adjust(
  database: Database,
  code: string,
  { learner, item, due, override }: Change,
): Promise<void> {
  await memberOf(database, code, learner);
  const assignment = (await assignmentsOf(database, code)).find((each) => each.item === item);
  if (!assignment) throw new Refused('no such lesson');
  const score = typeof override?.score === 'number' ? roundScore(override.score) : undefined;
  if (score !== undefined && score > outOf(assignment)) throw new Refused('not understood');
  const stored = override
    ? JSON.stringify({ score: score ?? override.score, outOf: assignment.points, reason: override.reason.trim() })
    : null;
  await database.write(
    [
      ...(due === undefined ? [] : [setColumn('due', code, learner, item, due)]),
      ...(override === undefined ? [] : [setColumn('override', code, learner, item, stored)]),
    ],
    [rowsOf(code)],
  );
}

/** Waives the due date for exactly these learners. Archives in format 1, and pages of that time, have such a list. */
export const waiverStatements = (code: string, item: string, learners: readonly string[]): Statement[] => [
  statement(
    'UPDATE adjustments SET due = NULL WHERE item = $2 AND due = $3 AND learner IN (SELECT id FROM learners WHERE class = $1)',
    code,
    item,
    noDeadline,
  ),
  ...learners.map((learner) => setColumn('due', code, learner, item, noDeadline)),
];

/** Whether the teacher has given two learners different marks for an assignment that the class still has. */
export async function haveRivalMarks(database: Database, one: string, other: string): Promise<boolean> {
  const rivals = await database.read(
    `SELECT 1 AS found FROM adjustments AS a JOIN adjustments AS b ON a.item = b.item AND a.override <> b.override
    JOIN learners ON learners.id = a.learner JOIN assignments ON assignments.class = learners.class AND assignments.item = a.item
    WHERE a.learner = $1 AND b.learner = $2`,
    one,
    other,
  );
  return rivals.length > 0;
}

/** Passes one learner's adjustments on to another, who keeps their own override and gets the later due date. */
export const mergedAdjustments = (from: string, into: string): Statement =>
  statement(
    `INSERT INTO adjustments (learner, item, due, override) SELECT $2, item, due, override FROM adjustments WHERE learner = $1
    ON CONFLICT (learner, item) DO UPDATE SET override = coalesce(adjustments.override, excluded.override),
      due = CASE WHEN excluded.due > coalesce(adjustments.due, -1) THEN excluded.due ELSE adjustments.due END`,
    from,
    into,
  );
