import type { Database } from './database.ts';
import { Refused } from './refused.ts';
import { draftPrefix, type Caller } from './rows.ts';
import { hash } from './secrets.ts';

/** SQL for the ID of the learner who has the token with the hash `$1`. */
export const tokenOwner =
  'SELECT id FROM learners WHERE token_hash = $1 UNION ALL SELECT learner FROM tokens WHERE hash = $1 LIMIT 1';

/**
 * The learner who has a token, with their record of a lesson.
 * @throws Refused
 */
export async function callerOf(database: Database, token: string, lesson = ''): Promise<Caller> {
  const [caller] = await database.read<Caller>(
    `SELECT learners.*, classes.settings, classes.used, classes.ends_at,
        (SELECT max(n) FROM actions WHERE class = learners.class) AS last_action,
        (SELECT body FROM records WHERE learner = learners.id AND lesson = $2) AS record
      FROM learners JOIN classes ON classes.code = learners.class
      WHERE learners.id = (${tokenOwner})`,
    hash(token),
    lesson,
  );
  if (!caller) throw new Refused('no such learner');
  if (caller.class.startsWith(draftPrefix)) throw new Refused('busy');
  if (caller.removed !== null) throw new Refused('no such learner', { isRemoved: true });
  return caller;
}
