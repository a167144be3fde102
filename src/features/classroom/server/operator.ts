import { replaceTeacherKey } from './access.ts';
import { statement, type Database } from './database.ts';
import { classRow, draftPrefix, type ClassRow } from './rows.ts';
import { newSecret } from './secrets.ts';

/* What whoever has the database can do without a key. */

/** The password for creating classes. The first server of a database makes it. */
export async function ownPassword(database: Database): Promise<string> {
  await database.write([
    statement(`INSERT INTO server_settings VALUES ('password', $1) ON CONFLICT DO NOTHING`, newSecret()),
  ]);
  const [stored] = await database.read<{ value: string }>(`SELECT value FROM server_settings WHERE name = 'password'`);
  return stored!.value;
}

export interface ListedClass extends ClassRow {
  readonly created: number;
  readonly learners: number;
  /** The title of its course in an LMS. */
  readonly title: string | null;
}

/** Starting with the oldest. */
export async function listClasses(database: Database): Promise<ListedClass[]> {
  const all = await database.read<ListedClass>(
    `SELECT classes.*, title, (SELECT count(*) FROM learners WHERE class = code AND teacher = 0) AS learners
    FROM classes LEFT JOIN lti_courses ON lti_courses.class = code ORDER BY created, code`,
  );
  return all.filter(({ code }) => !code.startsWith(draftPrefix));
}

/**
 * Gives a class a new teacher's key, and returns it. The old one and the assistant's stop working.
 * @throws Refused if there is no such class
 */
export async function reissueTeacherKey(database: Database, code: string): Promise<string> {
  const key = newSecret();
  await replaceTeacherKey(database, code, (await classRow(database, code)).key_hash, key);
  return key;
}
