import { existsSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';

/**
 * Copies a SQLite database as of one moment, even while a server writes to it. The copy is a single file that only its
 * owner can read, and it doesn't get its name until it's complete.
 * @throws Error if `source` isn't a class database, or `target` exists or can't be written
 */
export function backUpSqlite(source: string, target: string): void {
  if (!existsSync(source)) throw new Error("It doesn't exist. Pass the server's database with --database.");
  if (existsSync(target)) throw new Error(`${target} already exists. Choose a new file name.`);
  if (!existsSync(dirname(target))) throw new Error(`The folder ${dirname(target)} doesn't exist.`);
  const database = new DatabaseSync(source, { readOnly: true });
  let folder: string | undefined;
  try {
    database.exec('PRAGMA busy_timeout = 5000; PRAGMA synchronous = FULL');
    if (!database.prepare("SELECT 1 FROM sqlite_master WHERE name = 'learners'").get())
      throw new Error("It isn't a class server's database.");
    folder = mkdtempSync(`${target}.partial-`);
    const copy = join(folder, 'copy');
    writeFileSync(copy, '', { mode: 0o600 });
    database.prepare('VACUUM INTO ?').run(copy);
    renameSync(copy, target);
  } finally {
    database.close();
    if (folder !== undefined) rmSync(folder, { recursive: true });
  }
}
