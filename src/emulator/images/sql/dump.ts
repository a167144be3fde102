import type { Process, Program } from '../../host/index.ts';
import { Exit, Failure, NotEmulated, oneOf, program, readOptions } from '../../programs/shared/options.ts';
import type { Co } from '../../sim/index.ts';
import { wholePattern } from '../../text/pattern.ts';
import { Accounts } from './accounts.ts';
import { askSql } from './client.ts';
import { mysqlTable, olderPostgresDump, postgresDump, type PostgresOptions, type Tables } from './dump-text.ts';
import { LOGIN_OPTIONS, loginOf, refusal, unreachable } from './login.ts';
import { SqlError, type Databases } from './model.ts';
import { MysqlAccess } from './mysql-access.ts';
import { clientOf, MYSQL_LOGIN, MYSQL_TRANSPORT } from './mysql.ts';
import { allPrivileges, majorIn, objects, ownerOf, PostgresAccess } from './postgres-access.ts';
import type { Catalog } from './server.ts';

/* The programs that write backups as SQL text. */

const tablesOf = (all: Databases, database: string): Tables =>
  Object.entries(all[database] ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));

/** Writes to the file of a flag, or to standard output. */
function* write(self: Process, path: string | undefined, text: string): Co<void> {
  if (path === undefined) yield* self.print(text);
  else self.space.files.writeFile(self.resolve(path), text);
}

const accountsIn = (self: Process, { accounts }: Catalog): Accounts =>
  new Accounts(accounts, self.host.olderRules?.has('servers are lenient'));

/** The privileges on an object, role by role, as a dump grants them. */
function grantsOn(accounts: Accounts, object: string, all: readonly string[]): [string, string][] {
  const roles = new Set(accounts.find(undefined, undefined, object).map(([role]) => role));
  return [...roles].flatMap((role): [string, string][] => {
    const held = all.filter((privilege) => accounts.has(role, privilege, object));
    return held.length === 0 ? [] : [[held.length === all.length ? 'ALL' : held.join(','), role]];
  });
}

/** Throws Failure unless the user may read everything that is to be dumped. */
function demandReading(access: PostgresAccess, database: string, tables: Tables, hasData: boolean): void {
  let query = '';
  try {
    query = `LOCK TABLE ${tables.map(([name]) => `public.${name}`).join(', ')} IN ACCESS SHARE MODE`;
    for (const [name] of tables) access.demand('SELECT', database, name);
    for (const [name, { columns }] of hasData ? tables : [])
      for (const sequence of columns.flatMap((column) => column.sequence?.name ?? [])) {
        query = `SELECT last_value, is_called FROM public.${sequence}`;
        access.demandSequences('SELECT', database, name, sequence);
      }
  } catch (error) {
    if (!(error instanceof SqlError)) throw error;
    throw new Failure(`error: query failed: ERROR:  ${error.subject}\npg_dump: detail: Query was: ${query}`);
  }
}

/** `pg_dump` and `pg_dumpall`. */
export const postgres: Program = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    `${LOGIN_OPTIONS} f|file= F|format= c|clean if-exists a|data-only s|schema-only t|table= inserts column-inserts
    O|no-owner x|no-privileges|no-acl`,
    // It never asks for a password.
    { inert: 'w|no-password' },
  );
  const { has } = options;
  oneOf(options.value('F') ?? 'p', ['p', 'plain'], '--format=');
  const isAll = name === 'pg_dumpall';
  if (isAll && has('t')) throw new NotEmulated('option -t');
  if (has('a') && has('c')) throw new Failure('error: options -c/--clean and -a/--data-only cannot be used together');
  const login = { ...loginOf(self, options), ...(isAll && { database: 'postgres' }) };
  const { host, port, user } = login;
  const answer = yield* askSql(self, host ?? '127.0.0.1', port, { ...login, text: '', readsAll: true });
  if (typeof answer === 'string') throw new Failure(`error: ${unreachable(host, port, answer)}`);
  if ('refused' in answer) throw new Failure(`error: ${refusal(login, answer.refused)}`);

  const { all, version } = answer.catalog!;
  const accounts = accountsIn(self, answer.catalog!);
  const formFor = (database: string): PostgresOptions => ({
    hasSchema: !has('a'),
    hasData: !has('s'),
    ownerOf: (table) => (has('O') ? undefined : ownerOf(accounts, objects.table(database, table))),
    grantsOn: (kind, table) =>
      has('x') ? [] : grantsOn(accounts, objects[kind](database, table), allPrivileges[kind]),
    rows: has('column-inserts') ? 'column inserts' : has('inserts') ? 'inserts' : 'copy',
    clean: !has('c') ? 'no' : has('if-exists') ? 'if exists' : 'always',
  });
  const wanted = options.values('t').map((word) => wholePattern(word.toLowerCase().replace(/^public\.|"/g, '')));
  const dumpOf = (database: string): string => {
    const tables = tablesOf(all, database).filter(([table]) => !has('t') || wanted.some((each) => each.test(table)));
    if (has('t') && tables.length === 0) throw new Failure('error: no matching tables were found');
    const form = formFor(database);
    demandReading(new PostgresAccess(accounts, user, all, majorIn(version)), database, tables, form.hasData);
    if (self.host.olderRules?.has('dumps are lists of INSERTs')) return olderPostgresDump(tables, form);
    return postgresDump(tables, /[\d.]+/.exec(version)?.[0] ?? '', form);
  };
  if (!isAll) {
    yield* write(self, options.value('f'), dumpOf(login.database));
    return 0;
  }
  const dumps = Object.keys(all).map(
    (each) => `${each === 'postgres' ? '' : `CREATE DATABASE ${each};\n\n`}\\connect ${each}\n\n${dumpOf(each)}`,
  );
  const title = (end: string): string => `--\n-- PostgreSQL database cluster dump${end}\n--\n\n`;
  yield* write(self, options.value('f'), title('') + dumps.join('') + title(' complete'));
  yield* self.printError(
    'pg_dumpall: dumping roles is not emulated by Swarmbox, so the dump has only the databases.\n',
  );
  return 0;
});

/** `mysqldump` and `mariadb-dump`. */
export const mysql: Program = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    `${MYSQL_LOGIN} A|all-databases B|databases r|result-file= d|no-data t|no-create-info single-transaction
    skip-lock-tables l|lock-tables=?`,
    {
      // The server has only tables.
      inert: `${MYSQL_TRANSPORT} q|quick opt R|routines triggers E|events
      no-tablespaces`,
    },
  );
  const { has, operands } = options;
  if (operands.length === 0 && !has('A')) throw new Exit(`Usage: ${name} [OPTIONS] database [tables]\n`);
  const { ask, refusal: why, user } = yield* clientOf(self, options);
  const answer = yield* ask('', '', true);
  if (typeof answer === 'string' || 'refused' in answer) {
    const error = why(answer).replace(' (', ': (');
    throw new Failure(`Got error: ${error} when trying to connect`, 2);
  }

  const { all, version, from } = answer.catalog!;
  const accounts = accountsIn(self, answer.catalog!);
  const access = new MysqlAccess(accounts, user, from);
  const denial = (database: string, when: string): Failure =>
    new Failure(`Got error: ${access.denialOf(database).replace(' (42000)', '')} when ${when}`, 2);
  const locks =
    !has('single-transaction') && !has('skip-lock-tables') && !/^(false|0|off)$/i.test(options.value('l') ?? '');
  const several = has('A') || has('B');
  const own = Object.keys(all).filter((each) => !/_schema$|^(sys|mysql)$/.test(each) && access.sees(each));
  const [databases, wanted] = several ? [has('A') ? own : operands, []] : [operands.slice(0, 1), operands.slice(1)];
  let text = `-- MySQL dump 10.13  Distrib ${version}, for Linux (x86_64)
--
-- Host: ${options.value('h') ?? 'localhost'}    Database: ${has('A') ? '' : databases[0]}
-- ------------------------------------------------------
-- Server version\t${version}

/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;
`;
  for (const database of databases) {
    if (!access.sees(database)) throw denial(database, 'selecting the database');
    if (!Object.hasOwn(all, database))
      throw new Failure(`Got error: 1049: Unknown database '${database}' when selecting the database`, 2);
    const tables = tablesOf(all, database).filter(
      ([table]) => access.sees(database, table) && (wanted.length === 0 || wanted.includes(table)),
    );
    const missing = wanted.find((each) => !tables.some(([table]) => table === each));
    if (missing !== undefined) throw new Failure(`Couldn't find table: "${missing}"`, 6);
    const lacks = (privilege: string) =>
      !accounts.isLenient && tables.find(([table]) => !access.holds(privilege, database, table));
    if (locks && lacks('LOCK TABLES')) throw denial(database, 'using LOCK TABLES');
    const unreadable = lacks('SELECT');
    if (unreadable)
      throw new Failure(`Got error: ${access.denialOf(database, unreadable[0], 'SELECT').replace(' (42000)', '')}`, 2);
    if (several) text += `\nCREATE DATABASE /*!32312 IF NOT EXISTS*/ \`${database}\`;\n\nUSE \`${database}\`;\n`;
    for (const [table, content] of tables)
      text += mysqlTable(table, content, { hasSchema: !has('t'), hasData: !has('d') });
  }
  text += '\n/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;\n\n-- Dump completed\n';
  yield* write(self, options.value('r'), text);
  return 0;
});
