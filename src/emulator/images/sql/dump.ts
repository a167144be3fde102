import type { Process, Program } from '../../host/index.ts';
import { Failure, NotEmulated, oneOf, program, readOptions } from '../../programs/shared/options.ts';
import type { Co } from '../../sim/index.ts';
import { wholePattern } from '../../text/pattern.ts';
import { askSql, isRows } from './client.ts';
import type { Cell, Result } from './engine.ts';
import { LOGIN_OPTIONS, loginOf, refusal, unreachable } from './login.ts';
import { clientOf, MYSQL_LOGIN, MYSQL_TRANSPORT } from './mysql.ts';
import type { SqlAnswer } from './server.ts';

/* Writes backups as SQL text, which the emulated servers can read again. */

type Ask = (text: string) => Co<SqlAnswer | string>;

const literal = (cell: Cell): string =>
  cell === null ? 'NULL' : typeof cell === 'number' ? String(cell) : `'${cell.replaceAll("'", "''")}'`;

/** The rows of a statement, or the server's error as text. */
function* rowsOf(ask: Ask, text: string): Co<Extract<Result, { rows: unknown }> | string> {
  const answer = yield* ask(text);
  if (typeof answer === 'string') return answer;
  if ('refused' in answer) return answer.refused;
  const [result] = answer.results;
  return result && isRows(result) ? result : { columns: [], rows: [] };
}

/** The statements that create the tables of a database. @returns the server's error in `failed`, if there is one */
function* tablesOf(
  ask: Ask,
  patterns: readonly string[] = [],
  isDataOnly = false,
): Co<{ text: string; failed?: string }> {
  const names = yield* rowsOf(ask, 'show tables');
  if (typeof names === 'string') return { text: '', failed: names };
  let text = '';
  const wanted = patterns.map((word) => wholePattern(word.toLowerCase().replace(/^public\.|"/g, '')));
  const chosen = names.rows.filter(([name]) => wanted.length === 0 || wanted.some((each) => each.test(String(name))));
  if (wanted.length > 0 && chosen.length === 0) throw new Failure('error: no matching tables were found');
  for (const [name = ''] of chosen) {
    const table = yield* rowsOf(ask, `select * from ${name ?? ''}`);
    if (typeof table === 'string') continue;
    const definitions = [
      ...table.columns.map((column) => `${column} text`),
      ...(table.keys ?? []).map((key) => `CONSTRAINT ${key.name} ${key.kind} (${key.columns.join(', ')})`),
    ];
    text += isDataOnly ? '\n' : `\nCREATE TABLE ${name ?? ''} (\n    ${definitions.join(',\n    ')}\n);\n`;
    for (const row of table.rows) text += `INSERT INTO ${name ?? ''} VALUES (${row.map(literal).join(', ')});\n`;
  }
  return { text };
}

/** Writes to the file of a flag, or to standard output. */
function* write(self: Process, path: string | undefined, text: string): Co<void> {
  if (path === undefined) yield* self.print(text);
  else self.space.files.writeFile(self.resolve(path), text);
}

/** `pg_dump` and `pg_dumpall`. */
export const postgres: Program = program(function* (self, name) {
  const options = yield* readOptions(self, `${LOGIN_OPTIONS} f|file= F|format= c|clean a|data-only t|table=`, {
    // A dump always has INSERT statements, and no owners or privileges.
    inert: 'inserts O|no-owner x|no-privileges|no-acl if-exists w|no-password',
  });
  oneOf(options.value('F') ?? 'p', ['p', 'plain'], '--format=');
  const login = loginOf(self, options);
  const { host, port } = login;
  const asking =
    (database: string): Ask =>
    (text) =>
      askSql(self, host ?? '127.0.0.1', port, { ...login, database, text });
  const isAll = name === 'pg_dumpall';
  if (isAll && options.has('t')) throw new NotEmulated('option -t');
  if (options.has('a') && options.has('c'))
    throw new Failure('error: options -c/--clean and -a/--data-only cannot be used together');
  let databases = [login.database];
  if (isAll) {
    const all = yield* rowsOf(asking('postgres'), 'show databases');
    if (typeof all !== 'string') databases = all.rows.map(([database]) => String(database));
  }
  let text = `--\n-- PostgreSQL database ${isAll ? 'cluster ' : ''}dump\n--\n`;
  for (const database of databases) {
    const { text: tables, failed } = yield* tablesOf(
      asking(isAll && database === login.user ? 'postgres' : database),
      options.values('t'),
      options.has('a'),
    );
    if (failed !== undefined) {
      const why = /^(password|database)$/.test(failed)
        ? refusal(login, failed)
        : unreachable(host, port, failed as Parameters<typeof unreachable>[2]);
      yield* self.printError(`${name}: error: ${why}\n`);
      return 1;
    }
    text += `${isAll ? `\n\\connect ${database}\n` : ''}${options.has('c') ? tables.replace(/^CREATE TABLE (\S+)/gm, 'DROP TABLE IF EXISTS $1;\n$&') : tables}`;
  }
  yield* write(
    self,
    options.value('f'),
    `${text}\n--\n-- PostgreSQL database ${isAll ? 'cluster ' : ''}dump complete\n--\n\n`,
  );
  return 0;
});

/** `mysqldump` and `mariadb-dump`. */
export const mysql: Program = program(function* (self, name) {
  const options = yield* readOptions(self, `${MYSQL_LOGIN} A|all-databases B|databases r|result-file=`, {
    // The server has only tables, and no locks or transactions.
    inert: `${MYSQL_TRANSPORT} single-transaction q|quick opt l|lock-tables=? skip-lock-tables R|routines triggers E|events
      no-tablespaces`,
  });
  const { ask, refusal: why } = yield* clientOf(self, options);
  const [rest, all] = [options.operands, options.has('A')];
  const several = all || options.has('B');
  if (!several && rest.length > 1) throw new NotEmulated('dumping single tables');
  let databases = several ? rest : rest.slice(0, 1);
  if (all) {
    const found = yield* rowsOf((text) => ask(text, ''), 'show databases');
    if (typeof found !== 'string')
      databases = found.rows.map(([database]) => String(database)).filter((each) => !/_schema$|^sys$/.test(each));
  }
  if (databases.length === 0 && !all) {
    yield* self.printError(`Usage: ${name} [OPTIONS] database [tables]\n`);
    return 1;
  }
  let text = `-- MySQL dump 10.13\n--\n-- Host: ${options.value('h') ?? 'localhost'}\n-- ------------------------------------------------------\n`;
  for (const database of databases.length > 0 ? databases : ['']) {
    const { text: tables, failed } = yield* tablesOf((statement) => ask(statement, database));
    if (failed !== undefined) {
      const error = failed === 'database' ? `1049: Unknown database '${database}'` : why(failed).replace(' (', ': (');
      yield* self.printError(
        `${name}: Got error: ${error} when ${failed === 'database' ? 'selecting the database' : 'trying to connect'}\n`,
      );
      return 2;
    }
    text += `${several ? `\nCREATE DATABASE IF NOT EXISTS ${database};\nUSE ${database};\n` : ''}${tables}`;
  }
  yield* write(self, options.value('r'), `${text}\n-- Dump completed\n`);
  return 0;
});
