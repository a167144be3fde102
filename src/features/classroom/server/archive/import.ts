import * as z from 'zod/mini';
import { read } from '../../../../validation/read.ts';
import type { ArchiveHead } from '../../model/archive.ts';
import { shiftOf } from '../../model/marks/assignments.ts';
import type { ClassSettings } from '../../model/protocol.ts';
import { day, endingTime, latestEnd } from '../../model/term.ts';
import type { Classes } from '../classes.ts';
import { actionsOf, condition, rowsOf, statement, type Database, type Statement, type Value } from '../database.ts';
import { waiverStatements } from '../marks/adjustments.ts';
import { Refused } from '../refused.ts';
import { classRow, draftPrefix } from '../rows.ts';
import { hash, newSecret } from '../secrets.ts';
import { deleteClass } from '../term.ts';
import { archiveColumns, classColumns, lessonAssignment, shiftAssignment } from './tables.ts';

/* An archive is imported into a draft: a class under a code that nobody can join, which gets its real code at the end. */

/** Milliseconds for which an unfinished import is kept. */
const draftLife = day;

/** @throws Refused unless the code is that of a draft */
function finalCodeOf(draft: string): string {
  if (!draft.startsWith(draftPrefix)) throw new Refused('not allowed');
  return draft.slice(draftPrefix.length);
}

export async function startImport(classes: Classes, head: ArchiveHead): Promise<{ code: string; key: string }> {
  const { database, maxDays } = classes;
  if ((await database.read('SELECT code FROM classes WHERE code = $1', head.code)).length > 0)
    throw new Refused('class exists');
  const [code, key, now] = [draftPrefix + head.code, newSecret(), classes.now()];
  const { endsAt, keepDays } = head.settings;
  const settings: ClassSettings = {
    ...head.settings,
    keepDays: Math.min(keepDays, maxDays),
    // A class that has ended stays read-only, and its retention period begins now.
    ...(endsAt !== undefined && { endsAt: Math.min(Math.max(endsAt, now), latestEnd(maxDays, now)) }),
  };
  await deleteClass(database, code);
  const insert = statement(
    'INSERT INTO classes (code, key_hash, settings, door_open, created, used, ends_at, delete_at) VALUES ($1, $2, $3, $4, $5, $5, $6, $6)',
    code,
    hash(key),
    JSON.stringify(settings),
    Number(head.doorOpen),
    now,
    now + draftLife,
  );
  await database.write([insert], [rowsOf(code)]);
  return { code, key };
}

/** A row that clashes with another class's is left out, which `finishImport` notices. */
function insertOf(draft: string, given: Readonly<Record<string, unknown>>): Statement {
  const table = String(given['table']);
  const columns = archiveColumns.get(table);
  const row = columns && read(z.object(columns), given);
  if (!row) throw new Refused('damaged archive');
  if (
    table === 'assignments' &&
    !read(shiftOf(given['item'] as string) ? shiftAssignment : lessonAssignment, given['body'])
  )
    throw new Refused('damaged archive');
  const values = { ...row, ...(table in classColumns && { class: draft }) } as Record<string, Value>;
  const names = Object.keys(values);
  return statement(
    `INSERT INTO ${table} (${names.join(', ')}) VALUES (${names.map((_, i) => `$${i + 1}`).join(', ')}) ON CONFLICT DO NOTHING`,
    ...Object.values(values),
  );
}

export async function importRows(
  database: Database,
  draft: string,
  rows: readonly Readonly<Record<string, unknown>>[],
): Promise<void> {
  finalCodeOf(draft);
  const write = async (some: typeof rows): Promise<void> => {
    const exists = condition('UPDATE classes SET used = used WHERE code = $1', draft);
    if (!(await database.write([exists, ...some.map((row) => insertOf(draft, row))], [rowsOf(draft)])))
      throw new Refused('no such class');
  };
  const isWork = ({ table }: (typeof rows)[number]): boolean => !Object.hasOwn(classColumns, String(table));
  await write(rows.filter((row) => !isWork(row)));
  // An archive must not add anything to the learners of another class.
  const members = await database.read<{ id: unknown }>('SELECT id FROM learners WHERE class = $1', draft);
  const [ids, work] = [new Set(members.map(({ id }) => id)), rows.filter(isWork)];
  if (!work.every(({ learner }) => ids.has(learner))) throw new Refused('damaged archive');
  await write(work);
}

async function countRows(database: Database, draft: string): Promise<number> {
  let total = 0;
  for (const table of archiveColumns.keys()) {
    const where = table in classColumns ? 'class = $1' : 'learner IN (SELECT id FROM learners WHERE class = $1)';
    const [row] = await database.read<{ n: number }>(`SELECT count(*) AS n FROM ${table} WHERE ${where}`, draft);
    total += row!.n;
  }
  return total;
}

/** In format 1, each assignment lists the learners whose due date is waived. */
async function waiverUpgrades(database: Database, draft: string): Promise<Statement[]> {
  const rows = await database.read<{ item: string; body: string }>(
    'SELECT item, body FROM assignments WHERE class = $1',
    draft,
  );
  return rows.flatMap(({ item, body }) => {
    const { excused, ...rest } = JSON.parse(body) as { excused?: string[] };
    if (!excused) return [];
    return [
      ...waiverStatements(draft, item, excused),
      statement('UPDATE assignments SET body = $3 WHERE class = $1 AND item = $2', draft, item, JSON.stringify(rest)),
    ];
  });
}

/** Turns a complete draft into a class, and returns its code. */
export async function finishImport({ database, now }: Classes, draft: string, rows: number): Promise<string> {
  const code = finalCodeOf(draft);
  if ((await countRows(database, draft)) !== rows) throw new Refused('damaged archive');
  const settings = JSON.parse((await classRow(database, draft)).settings) as ClassSettings;
  const statements = [
    condition(
      'UPDATE classes SET code = $2, ends_at = $3, delete_at = NULL WHERE code = $1 AND NOT EXISTS (SELECT 1 FROM classes WHERE code = $2)',
      draft,
      code,
      endingTime(settings, now()),
    ),
    ...(await waiverUpgrades(database, draft)),
    ...Object.keys(classColumns).map((table) =>
      statement(`UPDATE ${table} SET class = $2 WHERE class = $1`, draft, code),
    ),
  ];
  if (!(await database.write(statements, [rowsOf(draft), rowsOf(code), actionsOf(code)])))
    throw new Refused('class exists');
  return code;
}

export async function cancelImport(database: Database, draft: string): Promise<void> {
  finalCodeOf(draft);
  await deleteClass(database, draft);
}
