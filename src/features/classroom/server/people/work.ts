import { createHash } from 'node:crypto';
import { isSolutionKey } from '../../../../client/storage/saved-lab.ts';
import {
  isLabName,
  isValueName,
  readLabBody,
  sumOfVersions,
  workBatch,
  workLimits,
  type WorkEntry,
  type WorkList,
  type WorkReceipt,
} from '../../model/work/entries.ts';
import { callerOf } from '../caller.ts';
import { condition, rowsOf, statement, type Database, type Statement } from '../database.ts';
import { solutionStatements } from '../marks/submissions.ts';
import { Refused } from '../refused.ts';
import { usedStatements } from '../term.ts';

/* The copy of each learner's work that their devices share. */

/** Milliseconds. A page with a lab is heard from more often than this. */
const seenEvery = 70_000;

/** Never 0, and small enough that the sum of a learner's versions is a safe integer. */
const versionOf = (body: string): number => 1 + createHash('sha256').update(body).digest().readUIntBE(0, 5);

/** SQL for a number that changes with any entry of the learner whom a parameter names. */
export const versionSum = (parameter: string): string =>
  `(SELECT CAST(coalesce(sum(version), 0) AS BIGINT) FROM work WHERE learner = ${parameter})`;

export const entryStatement = (learner: string, name: string, body: string): Statement =>
  statement(
    `INSERT INTO work (learner, name, version, body) VALUES ($1, $2, $3, $4)
    ON CONFLICT (learner, name) DO UPDATE SET version = excluded.version, body = excluded.body`,
    learner,
    name,
    versionOf(body),
    body,
  );

/** @param known the sum of the versions that the page knows */
export async function listWork(database: Database, token: string, known: number, now: number): Promise<WorkList> {
  const { id, name, seen, class: code, ends_at } = await callerOf(database, token);
  // Someone who has only "My class" open is here, but no longer stuck on the last lab that they had open.
  if (seen === 0 || now - seen > seenEvery)
    await database.write(
      [
        statement(
          'UPDATE learners SET seen = $2, held = NULL, held_since = NULL, hand = 0, hand_since = NULL WHERE id = $1',
          id,
          now,
        ),
      ],
      [rowsOf(code)],
    );
  const [stored] = await database.read<{ total: number }>(`SELECT ${versionSum('$1')} AS total`, id);
  const list = { id, name, hasEnded: ends_at <= now };
  if (stored?.total === known) return list;
  return { ...list, versions: await database.read('SELECT name, version FROM work WHERE learner = $1', id) };
}

/** The entries with these names, as far as they fit into one answer. */
export async function readWork(database: Database, token: string, names: readonly string[]): Promise<WorkEntry[]> {
  const { id } = await callerOf(database, token);
  const entries: WorkEntry[] = [];
  for (const name of names) {
    entries.push(
      ...(await database.read<WorkEntry>(
        'SELECT name, version, body FROM work WHERE learner = $1 AND name = $2',
        id,
        name,
      )),
    );
    if (entries.reduce((sum, { body }) => sum + body.length, 0) >= workBatch.bytes) break;
  }
  return entries;
}

function isValid({ name, body }: WorkEntry): boolean {
  // PostgreSQL can't store a null character.
  if (body.includes('\0')) return false;
  if (!isLabName(name)) return isValueName(name);
  return body === '' ? !isSolutionKey(name) : readLabBody(body) !== undefined;
}

/** Other labs may fill only this share of a learner's room, so that they never keep progress and solutions out. */
const shareFor = (name: string): number => (isValueName(name) || isSolutionKey(name) ? 1 : 2 / 3);

/** Stores the entries that fit and that no other device has changed, all in one write. Returns a receipt for each. */
export async function storeWork(
  database: Database,
  token: string,
  entries: readonly WorkEntry[],
  now: number,
): Promise<WorkReceipt[]> {
  if (!entries.every(isValid) || new Set(entries.map(({ name }) => name)).size < entries.length)
    throw new Refused('not understood');
  // Start again if another device has stored something since the lookup.
  for (;;) {
    const caller = await callerOf(database, token);
    const stored = await database.read<{ name: string; version: number; size: number }>(
      'SELECT name, version, octet_length(body) AS size FROM work WHERE learner = $1',
      caller.id,
    );
    let [bytes, count] = [stored.reduce((sum, { size }) => sum + size, 0), stored.length];
    const accepted: WorkEntry[] = [];
    const receipts = entries.map((entry): WorkReceipt => {
      const old = stored.find(({ name }) => name === entry.name);
      const [version, size, share] = [versionOf(entry.body), Buffer.byteLength(entry.body), shareFor(entry.name)];
      if (old?.version === version) return version;
      if (old && old.version !== entry.version) return 'conflict';
      const growth = size - (old?.size ?? 0);
      const isFull =
        (growth > 0 && bytes + growth > share * workLimits.learner) || (!old && count >= share * workLimits.entries);
      if (isFull || size > workLimits.entry) return 'too large';
      bytes += growth;
      if (!old) count++;
      accepted.push(entry);
      return version;
    });
    if (accepted.length === 0) return receipts;
    const statements = [
      condition(
        `UPDATE learners SET seen = $2 WHERE id = $1 AND removed IS NULL AND ${versionSum('$1')} = $3`,
        caller.id,
        now,
        sumOfVersions(stored),
      ),
      ...accepted.map(({ name, body }) => entryStatement(caller.id, name, body)),
      ...accepted.flatMap((entry) => solutionStatements(caller.id, entry, now)),
      ...usedStatements(caller, now),
    ];
    if (await database.write(statements, [rowsOf(caller.class)])) return receipts;
  }
}
