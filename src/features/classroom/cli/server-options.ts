import { existsSync } from 'node:fs';
import { fail } from '../../../cli/options.ts';
import { ProgressLine } from '../../../cli/progress-line.ts';
import { readText } from '../../../cli/read-text.ts';
import { uninterrupted } from '../../../cli/uninterrupted.ts';
import { backUpSqlite } from '../server/backup.ts';
import type { Database } from '../server/database.ts';
import { openPostgres } from '../server/postgres.ts';
import { openSqlite } from '../server/sqlite.ts';
import { withJournal } from '../server/withdrawals.ts';

/* The options of `swarmbox class` for operators. Each function ends the program with a message if it can't go on. */

const isPostgres = (database: string): boolean => /^postgres(ql)?:\/\//.test(database);

/** In the working directory, which is a volume in our image. A backup may be restored under any address. */
const postgresJournal = 'swarmbox-class.db.postgres.withdrawn';

const warn = ({ message }: Error): void =>
  void process.stderr.write(`Can't record a withdrawn link, so restoring a backup would bring it back: ${message}\n`);

export async function openDatabase(database: string): Promise<Database> {
  try {
    if (isPostgres(database)) return await withJournal(await openPostgres(database), postgresJournal, warn);
    const opened = openSqlite(database);
    return existsSync(database) ? await withJournal(opened, `${database}.withdrawn`, warn) : opened;
  } catch (error) {
    // Do not print the address of a database, which contains its password.
    return fail(`Can't open the database${isPostgres(database) ? '' : ` ${database}`}: ${(error as Error).message}`);
  }
}

/** For commands that work beside a server. Changing a database that no server uses would only confuse. */
export function openServersDatabase(database: string): Promise<Database> {
  if (!isPostgres(database) && !existsSync(database))
    fail(`${database} doesn't exist. Start the class server first, and give both commands the same --database.`);
  return openDatabase(database);
}

/** Reads `--password-file`. */
export function readPassword(file: string): string {
  const password = readText(file).trim();
  if (password === '') fail(`${file} is empty. Put the teachers' password in it, or leave out --password-file.`);
  if (/[\r\n]/.test(password)) fail(`${file} has several lines. It should contain only the teachers' password.`);
  return password;
}

/** Reads `--address`, and returns it without a trailing slash. */
export function readAddress(text: string): string {
  const url = /^https?:\/\//i.test(text) && URL.canParse(text) ? new URL(text) : undefined;
  if (!url || url.href !== url.origin + url.pathname)
    fail(`--address must be a web address such as https://class.example.com, not ${JSON.stringify(text)}`);
  return url.href.replace(/\/+$/, '');
}

/** Carries out `--backup`. */
export async function backUp(database: string, file: string): Promise<void> {
  if (isPostgres(database)) fail('--backup only copies SQLite databases. For PostgreSQL, use pg_dump.');
  if (file === '' || file === '-') fail('--backup needs the name of a new file.');
  const progress = new ProgressLine();
  const megabytes = (bytes: number): number => Math.round(bytes / 1e6);
  const onProgress = (done: number, total: number): void =>
    progress.show(`Backing up ${database} (${megabytes(done)} of ${megabytes(total)} MB)`);
  try {
    // A partial copy would leave learners' data behind, so it's removed before Ctrl-C takes effect.
    await uninterrupted((signal) => backUpSqlite(database, file, { signal, onProgress }));
  } catch (error) {
    fail(`Can't back up ${database}: ${(error as Error).message}`);
  }
  process.stdout.write(`Backed up ${database} to ${file}\n`);
}
