import { existsSync, mkdtempDisposableSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { backup, DatabaseSync } from 'node:sqlite';

/**
 * Copies a SQLite database as of one moment, even while a server writes to it. The copy is a single file that only its
 * owner can read, and it doesn't get its name until it's complete.
 * @param onProgress is told how many bytes are copied, and can end the work by throwing
 * @throws Error if `source` isn't a class database, or `target` exists or can't be written
 */
export async function backUpSqlite(
  source: string,
  target: string,
  onProgress: (done: number, total: number) => void,
): Promise<void> {
  if (!existsSync(source)) throw new Error("It doesn't exist. Pass the server's database with --database.");
  if (existsSync(target)) throw new Error(`${target} already exists. Choose a new file name.`);
  if (!existsSync(dirname(target))) throw new Error(`The folder ${dirname(target)} doesn't exist.`);
  using database = new DatabaseSync(source, { readOnly: true, timeout: 5000 });
  // Outside a transaction, SQLite would start over whenever the server writes.
  database.exec('BEGIN');
  if (!database.prepare("SELECT 1 FROM sqlite_master WHERE name = 'learners'").get())
    throw new Error("It isn't a class server's database.");
  const pageSize = Number(database.prepare('PRAGMA page_size').get()!['page_size']);
  using folder = mkdtempDisposableSync(`${target}.partial-`);
  const copy = join(folder.path, 'copy');
  writeFileSync(copy, '', { mode: 0o600 });
  await backup(database, copy, {
    rate: 1000,
    progress: ({ totalPages, remainingPages }) =>
      onProgress((totalPages - remainingPages) * pageSize, totalPages * pageSize),
  });
  renameSync(copy, target);
}
