import { maxLearners, type RemovedLearner } from '../model/protocol.ts';
import { actionsOf, condition, rowsOf, statement, type Change, type Database } from './database.ts';
import { freeName } from './names.ts';
import { Refused } from './refused.ts';
import { learnerTables } from './schema.ts';

/* Removing a learner only marks their row, so the teacher can undo it for as long as the class exists. */

const changesIn = (code: string): Change[] => [rowsOf(code), actionsOf(code)];

/** Names are unique in a class, so the learner's is set aside for others to use. No name contains a line break. */
export async function removeLearner(database: Database, code: string, id: string, now: number): Promise<void> {
  const mark = statement(
    `UPDATE learners SET removed = $3, removed_name = name, name = $4 WHERE id = $1 AND class = $2 AND removed IS NULL`,
    id,
    code,
    now,
    `\n${id}`,
  );
  await database.write([mark], changesIn(code));
}

/** The learners who can be brought back, starting with the one who was removed last. */
export const removedFrom = (database: Database, code: string): Promise<RemovedLearner[]> =>
  database.read(
    'SELECT id, removed_name AS name FROM learners WHERE class = $1 AND removed IS NOT NULL ORDER BY removed DESC, id',
    code,
  );

/** @throws Refused if the learner has been erased, or the class has filled up */
export async function restoreLearner(database: Database, code: string, id: string): Promise<void> {
  // Start again if, since the checks, somebody has taken the name or the last place.
  for (;;) {
    const all = await database.read<{ id: string; name: string; removed_name: string | null }>(
      'SELECT id, name, removed_name FROM learners WHERE class = $1',
      code,
    );
    const name = all.find((row) => row.id === id)?.removed_name;
    if (name === undefined) throw new Refused('no such learner');
    if (name === null) return;
    const taken = new Set(all.filter((row) => row.removed_name === null).map((row) => row.name));
    if (taken.size >= maxLearners) throw new Refused('class full');
    const unmark = condition(
      `UPDATE learners SET removed = NULL, removed_name = NULL, name = $3
      WHERE id = $1 AND class = $2 AND removed IS NOT NULL
        AND NOT EXISTS (SELECT 1 FROM learners WHERE class = $2 AND name = $3)
        AND (SELECT count(*) FROM learners WHERE class = $2 AND removed IS NULL) < $4`,
      id,
      code,
      freeName(name, taken),
      maxLearners,
    );
    if (await database.write([unmark], changesIn(code))) return;
  }
}

/** Deletes a learner who has been removed, with everything they did. */
export async function eraseLearner(database: Database, code: string, id: string): Promise<void> {
  await database.write(
    [
      condition('DELETE FROM learners WHERE id = $1 AND class = $2 AND removed IS NOT NULL', id, code),
      statement(
        'DELETE FROM lti_scores WHERE class = $2 AND subject IN (SELECT subject FROM lti_users WHERE learner = $1)',
        id,
        code,
      ),
      ...[...learnerTables, 'lti_users'].map((table) => statement(`DELETE FROM ${table} WHERE learner = $1`, id)),
    ],
    changesIn(code),
  );
  await database.purge();
}
