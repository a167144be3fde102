import { archiveFormat, type ArchiveRow, type ArchiveStart } from '../../model/archive.ts';
import type { ClassSettings } from '../../model/protocol.ts';
import type { Database, Value } from '../database.ts';
import { classRow } from '../rows.ts';
import { learnerTables } from '../schema.ts';
import { archiveColumns } from './tables.ts';

async function rowsIn(database: Database, table: string, where: string, ...values: Value[]): Promise<ArchiveRow[]> {
  const columns = Object.keys(archiveColumns.get(table)!).join(', ');
  const rows = await database.read<object>(`SELECT ${columns} FROM ${table} WHERE ${where}`, ...values);
  return rows.map((row) => ({ table, ...row }));
}

export async function startExport(database: Database, code: string, now: number): Promise<ArchiveStart> {
  const { settings, door_open, ends_at } = await classRow(database, code);
  const learners = await database.read<{ id: string }>(
    'SELECT id FROM learners WHERE class = $1 ORDER BY joined',
    code,
  );
  return {
    head: {
      swarmboxClass: archiveFormat,
      code,
      settings: { ...(JSON.parse(settings) as ClassSettings), ...(ends_at <= now && { endsAt: ends_at }) },
      doorOpen: door_open === 1,
    },
    rows: [
      ...(await rowsIn(database, 'actions', 'class = $1', code)),
      ...(await rowsIn(database, 'assignments', 'class = $1', code)),
    ],
    learners: learners.map(({ id }) => id),
  };
}

/** A learner with all of their work; nothing if they aren't in the class. */
export async function exportLearner(database: Database, code: string, id: string): Promise<ArchiveRow[]> {
  const [learner] = await rowsIn(database, 'learners', 'id = $1 AND class = $2', id, code);
  if (!learner) return [];
  const parts = [[learner]];
  for (const table of learnerTables) parts.push(await rowsIn(database, table, 'learner = $1', id));
  return parts.flat();
}
