import { mergeValues, supersedes } from '../../../../client/storage/merge-work.ts';
import { isSolutionKey } from '../../../../client/storage/saved-lab.ts';
import { isValueName, readLabBody, sumOfVersions, type WorkEntry } from '../../model/work/entries.ts';
import { labIn } from '../../model/work/receive.ts';
import { actionsOf, condition, rowsOf, statement, type Database, type Statement } from '../database.ts';
import { haveRivalMarks, mergedAdjustments } from '../marks/adjustments.ts';
import { mergedRecords } from '../records.ts';
import { Refused } from '../refused.ts';
import { learnerTables } from '../schema.ts';
import { identityColumn, identityOf, memberOf, type Member } from './members.ts';
import { entryStatement, versionSum } from './work.ts';

/** The columns that describe what a learner is doing right now. */
const liveColumns = [
  'seen',
  'lab',
  'inputs',
  'now',
  'hand',
  'hand_since',
  'agreed',
  'standing',
  'held',
  'held_since',
  'too_large',
] as const;

const savedAt = (body: string): number => readLabBody(body)?.saved ?? -1;

async function mergedBody({ name, body }: WorkEntry, kept: string | undefined): Promise<string> {
  if (kept === undefined) return body;
  if (isValueName(name)) return mergeValues(name, kept, body);
  if (isSolutionKey(name)) return kept;
  const [lab, own] = await Promise.all([body, kept].map((each) => labIn(each).catch(() => undefined)));
  // Of a lab that was deleted or can't be read, at most the time is known.
  return (lab && own ? supersedes(name, lab, own) : savedAt(body) > savedAt(kept)) ? body : kept;
}

/** The board goes on with the lab of whoever was seen last. That learner's lab also stays if both have one of a lesson. */
function liveStatements(from: Member, into: Member): Statement[] {
  const [latest, other] = from.seen > into.seen ? [from, into] : [into, from];
  const clashing = `SELECT old.lab FROM labs AS old JOIN labs AS kept
    ON kept.lab = old.lab OR coalesce(kept.lesson, '') = coalesce(old.lesson, '')
    WHERE old.learner = $1 AND kept.learner = $2`;
  return [
    ...['lines', 'labs'].flatMap((table) => [
      statement(`DELETE FROM ${table} WHERE learner = $1 AND lab IN (${clashing})`, other.id, latest.id),
      statement(`UPDATE ${table} SET learner = $2 WHERE learner = $1`, from.id, into.id),
    ]),
    statement(
      `UPDATE learners SET ${liveColumns.map((column, i) => `${column} = $${i + 2}`).join(', ')} WHERE id = $1`,
      into.id,
      ...liveColumns.map((column) => latest[column]),
    ),
  ];
}

/**
 * Makes one learner of two. The second keeps their name, and the links and devices of both keep working.
 * @throws Refused unless they're two different learners of the class, without different marks by the teacher for the same work
 */
export async function mergeLearners(database: Database, code: string, fromId: string, intoId: string): Promise<void> {
  const workOf = (id: string): Promise<WorkEntry[]> =>
    database.read('SELECT name, version, body FROM work WHERE learner = $1', id);
  // Start again if either of them has sent something since the lookup.
  for (;;) {
    const [from, into] = [await memberOf(database, code, fromId), await memberOf(database, code, intoId)];
    if (fromId === intoId || from.teacher || into.teacher) throw new Refused('not understood');
    if (await haveRivalMarks(database, fromId, intoId)) throw new Refused('marks differ');
    const [moved, kept] = [await workOf(fromId), await workOf(intoId)];
    const bodies = new Map(kept.map(({ name, body }) => [name, body]));
    const merged = await Promise.all(
      moved.map(async (entry) => entryStatement(intoId, entry.name, await mergedBody(entry, bodies.get(entry.name)))),
    );
    const statements = [
      condition(
        `DELETE FROM learners WHERE id = $1 AND batch = $2 AND token_hash = $3 AND ${versionSum('$1')} = $4
          AND EXISTS (SELECT 1 FROM learners WHERE id = $5 AND batch = $6 AND removed IS NULL) AND ${versionSum('$5')} = $7`,
        fromId,
        from.batch,
        from.token_hash,
        sumOfVersions(moved),
        intoId,
        into.batch,
        sumOfVersions(kept),
      ),
      // The new batch number makes a batch that is being stored look the learner up again.
      statement(
        'UPDATE learners SET identity = $2, extra_minutes = $3, batch = $4, former_ids = $5 WHERE id = $1',
        intoId,
        identityColumn({ ...identityOf(from), ...identityOf(into) }),
        Math.max(from.extra_minutes, into.extra_minutes),
        Math.max(from.batch, into.batch) + 1,
        `${into.former_ids} ${fromId}${from.former_ids}`,
      ),
      ...liveStatements(from, into),
      mergedAdjustments(fromId, intoId),
      ...(await mergedRecords(database, fromId, intoId)),
      ...merged,
      statement('INSERT INTO tokens (hash, learner) VALUES ($1, $2)', from.token_hash, intoId),
      ...['tokens', 'submissions', 'lti_users'].map((table) =>
        statement(`UPDATE ${table} SET learner = $2 WHERE learner = $1`, fromId, intoId),
      ),
      ...learnerTables.map((table) => statement(`DELETE FROM ${table} WHERE learner = $1`, fromId)),
    ];
    if (await database.write(statements, [rowsOf(code), actionsOf(code)])) return;
  }
}
