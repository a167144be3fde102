import { assistantPrefix, isLmsKey, roleOfKey, type Role } from '../model/access.ts';
import type { BoardNews } from '../model/protocol.ts';
import type { Database } from './database.ts';
import { Refused } from './refused.ts';
import { classRow, type ClassRow } from './rows.ts';
import { derivedSecret, hash, newSecret } from './secrets.ts';
import { withdraw } from './withdrawals.ts';

/* The keys of a class. The assistant's is derived from the teacher's, so it can be copied again without being stored. */

/** Undefined if the key doesn't open the class. */
export async function roleIn(database: Database, found: ClassRow, key: string, now: number): Promise<Role | undefined> {
  if (hash(key) === found.key_hash) return 'teacher';
  if (hash(key) === found.assistant_hash) return 'assistant';
  if (!isLmsKey(key)) return undefined;
  const sql = 'SELECT hash FROM lti_staff WHERE hash = $1 AND class = $2 AND expires > $3';
  return (await database.read(sql, hash(key), found.code, now)).length > 0 ? roleOfKey(key) : undefined;
}

/** An assistant sees names and progress, but no roster details, nobody's extra time, and nobody who was removed. */
export function visibleTo<News extends Pick<BoardNews, 'rows' | 'removed'>>(role: Role, news: News): News {
  if (role === 'teacher') return news;
  const rows = news.rows.map(({ identity: _identity, extraMinutes: _extraMinutes, ...row }) => row);
  return { ...news, rows, removed: [] };
}

const assistantKeyOf = (key: string, salt: string): string => assistantPrefix + derivedSecret(key, `assistant ${salt}`);

/** Null if the class has no assistant's link. */
export async function assistantKey(database: Database, code: string, key: string): Promise<string | null> {
  const { assistant_salt: salt } = await classRow(database, code);
  return salt === null ? null : assistantKeyOf(key, salt);
}

/** Sets both keys, unless the teacher's has just been replaced. */
async function setKeys(
  database: Database,
  code: string,
  keyHash: string,
  next: string,
  salt: string | null,
): Promise<void> {
  const assistant = { assistantSalt: salt, assistantHash: salt && hash(assistantKeyOf(next, salt)) };
  if (!(await withdraw(database, { code, from: keyHash, to: hash(next), ...assistant })))
    throw new Refused('not allowed');
}

/** Also withdraws the assistant's link, since whoever had the old key could have copied it. */
export const replaceTeacherKey = (database: Database, code: string, keyHash: string, next: string): Promise<void> =>
  setKeys(database, code, keyHash, next, null);

/** Creates the assistant's link, or replaces it. */
export const replaceAssistantKey = (database: Database, code: string, key: string): Promise<void> =>
  setKeys(database, code, hash(key), key, newSecret());

export const withdrawAssistantKey = (database: Database, code: string, key: string): Promise<void> =>
  setKeys(database, code, hash(key), key, null);
