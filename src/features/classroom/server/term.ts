import type { ClassSettings } from '../model/protocol.ts';
import { deletionTime, latestEnd } from '../model/term.ts';
import { actionsOf, condition, rowsOf, statement, type Database, type Statement } from './database.ts';
import { Refused } from './refused.ts';
import { classRow, type Caller } from './rows.ts';
import { learnerTables, ltiTables } from './schema.ts';

/* When classes end, and their deletion. */

/** What the server logs about a class that it has deleted. */
export interface Deletion {
  readonly code: string;
  readonly learners: number;
  readonly reason: string;
}

/** @throws Refused if the end has passed, or is further ahead than the operator allows */
export function checkEnd(endsAt: number, maxDays: number, now: number): void {
  if (endsAt <= now) throw new Refused('date passed');
  if (endsAt > latestEnd(maxDays, now)) throw new Refused('too long');
}

/** Keeps a class until a fixed time, however much it's used. */
export async function setEnd(database: Database, code: string, endsAt: number): Promise<void> {
  const settings = { ...(JSON.parse((await classRow(database, code)).settings) as ClassSettings), endsAt };
  const update = condition(
    'UPDATE classes SET settings = $2, delete_at = $3 WHERE code = $1',
    code,
    JSON.stringify(settings),
    endsAt,
  );
  if (!(await database.write([update], [rowsOf(code)]))) throw new Refused('no such class');
}

/** Milliseconds between two updates of the time at which a class was last used. */
const usedEvery = 60_000;

/** Notes that a learner is at work, which postpones the deletion of a class without a fixed end. */
export function usedStatements({ class: code, used, settings }: Caller, now: number): Statement[] {
  if (now - used <= usedEvery) return [];
  const deleteAt = deletionTime(JSON.parse(settings) as ClassSettings, now);
  // The teacher may have changed the end since the settings were read.
  return [
    statement(
      'UPDATE classes SET used = $2, delete_at = $3 WHERE code = $1 AND used < $2 AND settings = $4',
      code,
      now,
      deleteAt,
      settings,
    ),
  ];
}

/**
 * Deletes a class with all of its data.
 * @param expiredBy spares a class that expires later than this, because it has just been used or extended
 * @returns how many learners it had; undefined if nothing was deleted
 */
export async function deleteClass(
  database: Database,
  code: string,
  expiredBy = Number.MAX_SAFE_INTEGER,
): Promise<number | undefined> {
  const members = 'SELECT id FROM learners WHERE class = $1';
  const learners = await database.read(members, code);
  const statements = [
    condition('DELETE FROM classes WHERE code = $1 AND delete_at <= $2', code, expiredBy),
    ...learnerTables.map((table) => statement(`DELETE FROM ${table} WHERE learner IN (${members})`, code)),
    ...['learners', 'assignments', 'actions', ...ltiTables].map((table) =>
      statement(`DELETE FROM ${table} WHERE class = $1`, code),
    ),
  ];
  if (!(await database.write(statements, [rowsOf(code), actionsOf(code)]))) return undefined;
  await database.purge();
  return learners.length;
}
