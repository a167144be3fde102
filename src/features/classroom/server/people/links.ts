import type { LinkTokens } from '../../model/people.ts';
import { rowsOf, statement, type Database } from '../database.ts';
import { Refused } from '../refused.ts';
import { derivedSecret, hash, newSecret } from '../secrets.ts';
import { withdraw } from '../withdrawals.ts';
import { membersOf, type Member } from './members.ts';

/* The personal links that a teacher hands out. Their tokens are derived from the teacher's key, so none is stored. */

const tokenOf = (key: string, { id, token_hash }: Member): string => derivedSecret(key, `${id} ${token_hash}`);

/** Lists everyone's token, and makes the new ones valid. Tokens that an earlier key has made stay valid too. */
export async function listLinks(database: Database, code: string, key: string): Promise<LinkTokens> {
  const members = (await membersOf(database, code)).filter(({ removed, teacher }) => removed === null && !teacher);
  const stored = await database.read<{ hash: string }>(
    'SELECT hash FROM tokens JOIN learners ON learners.id = tokens.learner WHERE class = $1',
    code,
  );
  const valid = new Set(stored.map((row) => row.hash));
  const links = members.map((member) => ({ member, token: tokenOf(key, member) }));
  const inserts = links
    .filter(({ token }) => !valid.has(hash(token)))
    .map(({ member, token }) =>
      // A link that another board has replaced in the meantime must not become valid.
      statement(
        `INSERT INTO tokens (hash, learner) SELECT $1, id FROM learners WHERE id = $2 AND token_hash = $3
      ON CONFLICT DO NOTHING`,
        hash(token),
        member.id,
        member.token_hash,
      ),
    );
  if (inserts.length > 0) await database.write(inserts, [rowsOf(code)]);
  return Object.fromEntries(links.map(({ member, token }) => [member.id, token]));
}

/** Signs a learner out on every device, and invalidates all of their links. `listLinks` then has a new one. */
export async function replaceLink(database: Database, code: string, id: string): Promise<void> {
  // Start again if another board has just replaced it.
  for (;;) {
    const member = (await membersOf(database, code)).find((each) => each.id === id);
    if (!member) throw new Refused('no such learner');
    if (await withdraw(database, { code, learner: id, from: member.token_hash, to: hash(newSecret()) })) return;
  }
}

/** Whether a learner exists. If so, a page whose token is refused knows that its link was replaced. */
export const isEnrolled = async (database: Database, code: string, id: string): Promise<boolean> =>
  (await database.read('SELECT id FROM learners WHERE id = $1 AND class = $2', id, code)).length > 0;
