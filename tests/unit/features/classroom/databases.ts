import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import pg from 'pg';
import { missing } from '../../../support/missing.ts';
import type { Database } from '../../../../src/features/classroom/server/database.ts';
import { openPostgres } from '../../../../src/features/classroom/server/postgres.ts';
import { learnerTables, ltiTables } from '../../../../src/features/classroom/server/schema.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { hasPostgres, Postgres } from '../../../integration/classroom/postgres.ts';

/** A kind of database, with an empty one for each test. */
export interface Kind {
  readonly name: string;
  /** Opens another connection to the same database. */
  readonly open: () => Promise<Database>;
  readonly empty: () => Promise<void>;
  /** Replaces the database with one that these statements create, as an earlier release would have. */
  readonly replaceWith: (sql: string) => Promise<void>;
  readonly leave: () => Promise<void>;
}

function sqlite(): Kind {
  const folder = mkdtempSync(join(tmpdir(), 'class-'));
  let n = 0;
  return {
    name: 'SQLite',
    open: () => Promise.resolve(join(folder, `${n}.db`)).then(openSqlite),
    empty: () => Promise.resolve(void n++),
    replaceWith: (sql) => {
      const database = new DatabaseSync(join(folder, `${++n}.db`));
      database.exec(sql);
      return Promise.resolve(database.close());
    },
    leave: () => Promise.resolve(rmSync(folder, { recursive: true })),
  };
}

async function startPostgres(): Promise<Postgres> {
  const server = new Postgres();
  await server.start();
  return server;
}

/** It starts on first use, because a file whose tests are all filtered out never calls `leave`. */
function postgres(): Kind {
  let server: Promise<Postgres> | undefined;
  const url = async (): Promise<string> => (await (server ??= startPostgres())).url;
  return {
    name: 'PostgreSQL',
    open: async () => openPostgres(await url()),
    empty: async () => {
      const database = await openPostgres(await url());
      const tables = [...learnerTables, 'assignments', 'learners', 'actions', 'classes', ...ltiTables, 'lti_platforms'];
      await database.write(tables.map((table) => ({ sql: `DELETE FROM ${table}`, values: [] })));
      await database.close();
    },
    replaceWith: async (sql) => {
      const client = new pg.Client(await url());
      await client.connect();
      await client.query(`DROP SCHEMA public CASCADE; CREATE SCHEMA public; ${sql}`);
      await client.end();
    },
    leave: async () => (await server)?.leave(),
  };
}

/** The databases that this machine can run. */
export function kinds(): Kind[] {
  if (hasPostgres()) return [sqlite(), postgres()];
  missing('PostgreSQL', 'classes on any database but SQLite');
  return [sqlite()];
}
