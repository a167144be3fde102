import type { Process, Program } from '../../host/index.ts';
import { Exit, Failure, NotEmulated, oneOf, program, readOptions } from '../../programs/shared/options.ts';
import type { Co } from '../../sim/index.ts';
import { wholePattern } from '../../text/pattern.ts';
import { askSql } from './client.ts';
import { mysqlTable, olderPostgresDump, postgresDump, type PostgresOptions, type Tables } from './dump-text.ts';
import { LOGIN_OPTIONS, loginOf, refusal, unreachable } from './login.ts';
import type { Databases } from './model.ts';
import { clientOf, MYSQL_LOGIN, MYSQL_TRANSPORT } from './mysql.ts';

/* The programs that write backups as SQL text. */

const tablesOf = (all: Databases, database: string): Tables =>
  Object.entries(all[database] ?? {}).sort(([a], [b]) => (a < b ? -1 : 1));

/** Writes to the file of a flag, or to standard output. */
function* write(self: Process, path: string | undefined, text: string): Co<void> {
  if (path === undefined) yield* self.print(text);
  else self.space.files.writeFile(self.resolve(path), text);
}

/** `pg_dump` and `pg_dumpall`. */
export const postgres: Program = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    `${LOGIN_OPTIONS} f|file= F|format= c|clean if-exists a|data-only s|schema-only t|table= inserts column-inserts
    O|no-owner`,
    // The server has no privileges, and never asks for a password.
    { inert: 'x|no-privileges|no-acl w|no-password' },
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

  const { all = {}, version = '' } = answer;
  const form: PostgresOptions = {
    hasSchema: !has('a'),
    hasData: !has('s'),
    owner: has('O') ? undefined : user,
    rows: has('column-inserts') ? 'column inserts' : has('inserts') ? 'inserts' : 'copy',
    clean: !has('c') ? 'no' : has('if-exists') ? 'if exists' : 'always',
  };
  const wanted = options.values('t').map((word) => wholePattern(word.toLowerCase().replace(/^public\.|"/g, '')));
  const dumpOf = (database: string): string => {
    const tables = tablesOf(all, database).filter(([table]) => !has('t') || wanted.some((each) => each.test(table)));
    if (has('t') && tables.length === 0) throw new Failure('error: no matching tables were found');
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
    `${MYSQL_LOGIN} A|all-databases B|databases r|result-file= d|no-data t|no-create-info`,
    {
      // The server has only tables, and no locks or transactions.
      inert: `${MYSQL_TRANSPORT} single-transaction q|quick opt l|lock-tables=? skip-lock-tables R|routines triggers E|events
      no-tablespaces`,
    },
  );
  const { has, operands } = options;
  if (operands.length === 0 && !has('A')) throw new Exit(`Usage: ${name} [OPTIONS] database [tables]\n`);
  const { ask, refusal: why } = yield* clientOf(self, options);
  const answer = yield* ask('', '', true);
  if (typeof answer === 'string' || 'refused' in answer) {
    const error = why(typeof answer === 'string' ? answer : answer.refused).replace(' (', ': (');
    throw new Failure(`Got error: ${error} when trying to connect`, 2);
  }

  const { all = {}, version = '' } = answer;
  const several = has('A') || has('B');
  const own = Object.keys(all).filter((each) => !/_schema$|^(sys|mysql)$/.test(each));
  const [databases, wanted] = several ? [has('A') ? own : operands, []] : [operands.slice(0, 1), operands.slice(1)];
  let text = `-- MySQL dump 10.13  Distrib ${version}, for Linux (x86_64)
--
-- Host: ${options.value('h') ?? 'localhost'}    Database: ${has('A') ? '' : databases[0]}
-- ------------------------------------------------------
-- Server version\t${version}

/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;
`;
  for (const database of databases) {
    if (!Object.hasOwn(all, database))
      throw new Failure(`Got error: 1049: Unknown database '${database}' when selecting the database`, 2);
    const tables = tablesOf(all, database).filter(([table]) => wanted.length === 0 || wanted.includes(table));
    const missing = wanted.find((each) => !tables.some(([table]) => table === each));
    if (missing !== undefined) throw new Failure(`Couldn't find table: "${missing}"`, 6);
    if (several) text += `\nCREATE DATABASE /*!32312 IF NOT EXISTS*/ \`${database}\`;\n\nUSE \`${database}\`;\n`;
    for (const [table, content] of tables)
      text += mysqlTable(table, content, { hasSchema: !has('t'), hasData: !has('d') });
  }
  text += '\n/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;\n\n-- Dump completed\n';
  yield* write(self, options.value('r'), text);
  return 0;
});
