import type { Language } from '../../../i18n/text.ts';
import { cleanName } from '../../../text/clean-name.ts';
import { codeFrom } from '../model/class-code.ts';
import { maxLearners } from '../model/protocol.ts';
import { roleIn } from './access.ts';
import { tokenOwner } from './caller.ts';
import { condition, rowsOf, type Database } from './database.ts';
import { animalFor, freeName } from './names.ts';
import { Refused } from './refused.ts';
import { restoreLearner } from './removal.ts';
import { classRow, type StoredLearner } from './rows.ts';
import { hash, newSecret } from './secrets.ts';

export interface JoinOptions {
  readonly name: string;
  readonly language: Language;
  /** The teacher's key, to add the teacher's own lab. */
  readonly key?: string | undefined;
  /** The token of a learner who was removed from this class, to bring them back instead of adding somebody new. */
  readonly token?: string | undefined;
}

/**
 * Adds a learner to a class, and returns their token.
 * @param typed the class's code, as the learner has typed it
 * @throws Refused if the class is locked, full or gone
 */
export async function addLearner(
  database: Database,
  typed: string,
  options: JoinOptions,
  clock: () => number,
): Promise<string> {
  const code = codeFrom(typed);
  const [id, token] = [newSecret().slice(0, 10), newSecret()];
  const wanted = cleanName(options.name);
  // Start again if, since the checks, the name was taken or the class was locked, filled or ended.
  for (;;) {
    const found = await classRow(database, code);
    const teacher = options.key !== undefined && (await roleIn(database, found, options.key, clock())) === 'teacher';
    if (!found.door_open && !teacher) throw new Refused('door closed');
    const others = await database.read<Pick<StoredLearner, 'id' | 'name' | 'joined' | 'removed'>>(
      'SELECT id, name, joined, removed FROM learners WHERE class = $1',
      code,
    );
    const [former] =
      options.token === undefined ? [] : await database.read<{ id: string }>(tokenOwner, hash(options.token));
    const own = others.find((other) => other.id === former?.id);
    if (own) return restoreLearner(database, code, own.id).then(() => options.token!);
    const taken = new Set(others.filter(({ removed }) => removed === null).map(({ name }) => name));
    if (taken.size >= maxLearners) throw new Refused('class full');
    const name = wanted === '' ? animalFor(options.language, taken) : freeName(wanted, taken);
    const now = clock();
    // The board lists learners by this time, so it grows even if the clock is set back.
    const joined = Math.max(now, ...others.map((other) => other.joined + 1));
    const insert = condition(
      `INSERT INTO learners (id, class, token_hash, name, teacher, joined, seen, batch, lab, inputs, now, hand, agreed,
          real_name)
        SELECT $1, code, $3, $4, CAST($5 AS INTEGER), CAST($6 AS BIGINT), CAST($7 AS BIGINT), 0, 0, 0, 0, 0, 0, $9
        FROM classes WHERE code = $2 AND (door_open = 1 OR CAST($5 AS INTEGER) = 1)
          AND (SELECT count(*) FROM learners WHERE class = $2 AND removed IS NULL) < $8
        ON CONFLICT DO NOTHING`,
      id,
      code,
      hash(token),
      name,
      teacher ? 1 : 0,
      joined,
      now,
      maxLearners,
      wanted || name,
    );
    if (await database.write([insert], [rowsOf(code)])) return token;
  }
}
