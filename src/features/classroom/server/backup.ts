import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempDisposableSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { text } from 'node:stream/consumers';

interface BackupOptions {
  readonly signal: AbortSignal;
  /** Is told how many bytes are copied, and about how many there are. */
  readonly onProgress: (done: number, total: number) => void;
}

/** Unlike a copy of the pages, VACUUM leaves out deleted rows. It can't be interrupted, so it gets its own process. */
const vacuum = `
  const [, source, copy] = process.argv;
  try {
    const database = new (require('node:sqlite').DatabaseSync)(source, { readOnly: true, timeout: 5000 });
    database.exec('PRAGMA synchronous = FULL');
    database.prepare('VACUUM INTO ?').run(copy);
  } catch (error) {
    console.log(error.message);
    process.exitCode = 1;
  }`;

/** The bytes of the pages that are in use. */
function sizeOf(source: string): number {
  using database = new DatabaseSync(source, { readOnly: true, timeout: 5000 });
  if (!database.prepare("SELECT 1 FROM sqlite_master WHERE name = 'learners'").get())
    throw new Error("It isn't a class server's database.");
  const pragma = (name: string): number => Number(database.prepare(`PRAGMA ${name}`).get()![name]);
  return (pragma('page_count') - pragma('freelist_count')) * pragma('page_size');
}

/**
 * Copies a SQLite database as of one moment, even while a server writes to it. The copy is a single file that only its
 * owner can read, and it doesn't get its name until it's complete.
 * @throws Error if `source` isn't a class database, or `target` exists or can't be written
 */
export async function backUpSqlite(
  source: string,
  target: string,
  { signal, onProgress }: BackupOptions,
): Promise<void> {
  if (!existsSync(source)) throw new Error("It doesn't exist. Pass the server's database with --database.");
  if (existsSync(target)) throw new Error(`${target} already exists. Choose a new file name.`);
  if (!existsSync(dirname(target))) throw new Error(`The folder ${dirname(target)} doesn't exist.`);
  const total = sizeOf(source);
  using folder = mkdtempDisposableSync(`${target}.partial-`);
  const copy = join(folder.path, 'copy');
  writeFileSync(copy, '', { mode: 0o600 });
  const child = spawn(process.execPath, ['-e', vacuum, '--', source, copy], { stdio: ['ignore', 'pipe', 'ignore'] });
  signal.addEventListener('abort', () => child.kill());
  onProgress(0, total);
  using _reports = setInterval(() => onProgress(Math.min(statSync(copy).size, total), total), 100);
  const [problem] = await Promise.all([text(child.stdout), once(child, 'close')]);
  if (child.exitCode !== 0) throw new Error(problem.trim() || 'The copy was interrupted.');
  renameSync(copy, target);
}
