import type { ClassSettings, Term } from '../model/protocol.ts';
import { day, endingTime, latestEnd } from '../model/term.ts';
import { actionsOf, condition, rowsOf, statement, type Database, type Statement } from './database.ts';
import { Refused } from './refused.ts';
import { classRow, type Caller, type ClassRow } from './rows.ts';
import { learnerTables, ltiTables } from './schema.ts';

/* When classes end, which makes them read-only, and their deletion. */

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

/** @param retentionDays for how long the operator keeps classes that have ended */
export const termOf = ({ ends_at, delete_at }: ClassRow, retentionDays: number | undefined): Term => ({
  endsAt: ends_at,
  ...(delete_at !== null && { deleteAt: delete_at }),
  ...(retentionDays !== undefined && { retainedUntil: ends_at + retentionDays * day }),
});

/**
 * Changes a class's dates. Undefined keeps one. With a fixed end, it no longer matters how much the class is used.
 * @param deleteAt null keeps the class until its teacher deletes it
 * @throws Refused if it would be deleted before it ends
 */
export async function setTerm(
  database: Database,
  code: string,
  { endsAt, deleteAt }: { endsAt?: number; deleteAt?: number | null },
): Promise<void> {
  const found = await classRow(database, code);
  const settings = { ...(JSON.parse(found.settings) as ClassSettings), ...(endsAt !== undefined && { endsAt }) };
  const [end, deletion] = [endsAt ?? found.ends_at, deleteAt === undefined ? found.delete_at : deleteAt];
  if (deletion !== null && deletion < end) throw new Refused('deleted too soon');
  const update = condition(
    'UPDATE classes SET settings = $2, ends_at = $3, delete_at = $4 WHERE code = $1',
    ...[code, JSON.stringify(settings), end, deletion],
  );
  // A change of the actions makes each learner's stream look at the class again.
  if (!(await database.write([update], [rowsOf(code), actionsOf(code)]))) throw new Refused('no such class');
}

/** Keeps a class without a fixed end open for its usual days after a time. It never ends sooner for that. */
const postponement = (code: string, settings: string, time: number): Statement =>
  // The teacher may have changed the end since the settings were read.
  statement(
    'UPDATE classes SET ends_at = $2 WHERE code = $1 AND ends_at < $2 AND settings = $3',
    ...[code, endingTime(JSON.parse(settings) as ClassSettings, time), settings],
  );

/** A class that is waiting for homework isn't idle. */
export async function keepOpenUntil(database: Database, code: string, due: number): Promise<void> {
  await database.write([postponement(code, (await classRow(database, code)).settings, due)], [rowsOf(code)]);
}

/** Milliseconds between two updates of the time at which a class was last used. */
const usedEvery = 60_000;

/** Notes that a learner is at work. */
export const usedStatements = ({ class: code, used, settings }: Caller, now: number): Statement[] =>
  now - used <= usedEvery
    ? []
    : [
        statement('UPDATE classes SET used = $2 WHERE code = $1 AND used < $2', code, now),
        postponement(code, settings, now),
      ];

/**
 * Deletes a class with all of its data.
 * @param dates spares the class if these have changed since they were read
 * @returns how many learners it had; undefined if nothing was deleted
 */
export async function deleteClass(
  database: Database,
  code: string,
  dates?: Pick<ClassRow, 'ends_at' | 'delete_at'>,
): Promise<number | undefined> {
  const members = 'SELECT id FROM learners WHERE class = $1';
  const learners = await database.read(members, code);
  const statements = [
    dates
      ? condition(
          'DELETE FROM classes WHERE code = $1 AND ends_at = $2 AND coalesce(delete_at, 0) = $3',
          ...[code, dates.ends_at, dates.delete_at ?? 0],
        )
      : condition('DELETE FROM classes WHERE code = $1', code),
    ...learnerTables.map((table) => statement(`DELETE FROM ${table} WHERE learner IN (${members})`, code)),
    ...['learners', 'assignments', 'actions', 'withdrawals', ...ltiTables].map((table) =>
      statement(`DELETE FROM ${table} WHERE class = $1`, code),
    ),
  ];
  if (!(await database.write(statements, [rowsOf(code), actionsOf(code)]))) return undefined;
  await database.purge();
  return learners.length;
}
