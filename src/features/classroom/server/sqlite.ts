import { chmodSync, closeSync, openSync, statSync } from 'node:fs';
import { DatabaseSync, type StatementSync } from 'node:sqlite';
import type { Change, Database, Statement, Value } from './database.ts';
import { GroupCommit } from './group-commit.ts';
import { upToDate, versionTable } from './schema.ts';

/** An error of one statement, such as a value that is taken: SQLITE_CONSTRAINT and its kinds. */
const isConstraint = (error: unknown): boolean => ((error as { errcode?: number }).errcode ?? 0) % 256 === 19;

/** To SQLite, `$1` is a name. */
const named = (values: readonly Value[]): Record<string, Value> =>
  Object.fromEntries(values.map((value, i) => [`$${i + 1}`, value]));

/** Creates the file if needed, and keeps other users out of it. SQLite gives the files beside it the same mode. */
function makePrivate(file: string): void {
  if (!statSync(file, { throwIfNoEntry: false })) closeSync(openSync(file, 'a', 0o600));
  for (const path of [file, `${file}-wal`, `${file}-shm`]) {
    const stats = statSync(path, { throwIfNoEntry: false });
    // Releases before 1.0.0 may have left these readable by everyone. An operator's own choice, such as 640, stays.
    if (!stats?.isFile() || (stats.mode & 0o007) === 0) continue;
    try {
      chmodSync(path, 0o600);
    } catch {
      // It's another user's file, or the file system has no modes. Neither should keep a class from starting.
    }
  }
}

/**
 * A database in one file, with its write-ahead log beside it.
 * @throws Error if the file is of a later release
 */
export function openSqlite(file: string): Database {
  if (file !== ':memory:' && file !== '') makePrivate(file);
  const database = new DatabaseSync(file);
  // With secure_delete, what a class has deleted is overwritten instead of only forgotten.
  database.exec(
    'PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL; PRAGMA busy_timeout = 5000; PRAGMA secure_delete = ON',
  );
  const prepared = new Map<string, StatementSync>();
  const prepare = (sql: string): StatementSync => {
    let found = prepared.get(sql);
    if (!found) prepared.set(sql, (found = database.prepare(sql)));
    return found;
  };

  try {
    database.exec(versionTable);
    const [stored] = prepare('SELECT version FROM schema_version').all() as { version: number }[];
    database.exec(['BEGIN IMMEDIATE', ...upToDate('sqlite', stored?.version), 'COMMIT'].join(';'));
  } catch (error) {
    database.close();
    throw error;
  }

  const listeners: ((changes: readonly Change[] | undefined) => void)[] = [];
  const run = (statements: readonly Statement[]): boolean => {
    for (const { sql, values, isCondition } of statements) {
      const { changes } = prepare(sql).run(named(values));
      if (isCondition && changes === 0) return false;
    }
    return true;
  };
  const commit = (writes: readonly (readonly Statement[])[], changes: readonly Change[]): Promise<boolean[]> => {
    let written: boolean[];
    database.exec('BEGIN IMMEDIATE');
    try {
      written = writes.map(run);
      database.exec('COMMIT');
    } catch (error) {
      database.exec('ROLLBACK');
      throw error;
    }
    if (changes.length > 0) for (const listener of listeners) listener(changes);
    return Promise.resolve(written);
  };
  const commits = new GroupCommit(commit, isConstraint);
  return {
    read: <Row>(sql: string, ...values: Statement['values']) =>
      Promise.resolve(prepare(sql).all(named(values)) as Row[]),
    write: (statements, changes) => commits.write(statements, changes),
    // The log keeps deleted text until it is emptied.
    purge: () => Promise.resolve(database.exec('PRAGMA wal_checkpoint(TRUNCATE)')),
    listen: (listener) => void listeners.push(listener),
    close: () => Promise.resolve(database.close()),
  };
}
