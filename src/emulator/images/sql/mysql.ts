import type { Process, Program } from '../../host/index.ts';
import { program, readOptions, type Declared, type Options } from '../../programs/shared/options.ts';
import { second, within, type Co } from '../../sim/index.ts';
import { askSql, cellText, converse, isRows, NO_ROLLBACK, warnOfLimits } from './client.ts';
import { syntaxError, type Result, type SqlError } from './model.ts';

const socket = '/var/run/mysqld/mysqld.sock';
export const MYSQL_LOGIN = 'h|host= P|port= u|user= p|password=? connect-timeout|connect_timeout=';

/** There is one way to reach a server, without TLS and in UTF-8, and no option file is read. */
export const MYSQL_TRANSPORT = 'S|socket= protocol= skip-ssl ssl-mode= default-character-set= no-defaults';

/** Formats rows as a framed table on a terminal, and with tabs elsewhere. @param named whether the columns' names come first */
function table(result: Result, human: boolean, named: boolean): string {
  if (!isRows(result) && result.done === 'USE') return human ? 'Database changed\n' : '';
  if (!isRows(result)) return human ? `Query OK, ${result.count} row${result.count === 1 ? '' : 's'} affected\n\n` : '';
  const { expressions, rows } = result;
  const columns = expressions?.map((text) => text.replace(/^'(.*)'$/, '$1')) ?? result.columns;
  const texts = [columns, ...rows.map((row) => row.map((cell) => cellText(cell, 'NULL')))];
  if (!human)
    return rows.length === 0
      ? ''
      : texts
          .slice(named ? 0 : 1)
          .map((row) => `${row.join('\t')}\n`)
          .join('');
  if (rows.length === 0) return 'Empty set\n\n';
  const widths = columns.map((_, i) => Math.max(...texts.map((row) => (row[i] ?? '').length)));
  const rule = `+${widths.map((width) => '-'.repeat(width + 2)).join('+')}+\n`;
  const lines = texts.map((row) => `|${row.map((text, i) => ` ${text.padEnd(widths[i] ?? 0)} `).join('|')}|\n`);
  return `${rule}${lines[0] ?? ''}${rule}${lines.slice(1).join('')}${rule}${rows.length} row${rows.length === 1 ? '' : 's'} in set\n\n`;
}

/** An error of a statement as the client prints it. */
export const errorText = ({ kind, subject }: Pick<SqlError, 'kind' | 'subject'>, database: string): string =>
  ({
    syntax: `ERROR 1064 (42000) at line 1: ${syntaxError(subject)}`,
    table: `ERROR 1146 (42S02) at line 1: Table '${database}.${subject}' doesn't exist`,
    exists: `ERROR 1050 (42S01) at line 1: Table '${subject}' already exists`,
    database:
      subject === ''
        ? 'ERROR 1046 (3D000) at line 1: No database selected'
        : `ERROR 1049 (42000) at line 1: Unknown database '${subject}'`,
    column: `ERROR 1054 (42S22) at line 1: Unknown column '${subject}' in 'field list'`,
    beyond: 'ERROR: this statement is not emulated by Swarmbox',
    duplicate: `ERROR 1062 (23000) at line 1: Duplicate entry for key '${subject.replace(/_pkey$/, '.PRIMARY')}'`,
    invalid: `ERROR ${subject.replace(':', ' at line 1:')}`,
    denied: `ERROR ${subject.replace(':', ' at line 1:')}`,
    rollback: `ERROR: ${NO_ROLLBACK}`,
    standby:
      'ERROR 1290 (HY000) at line 1: The MySQL server is running with the --read-only option so it cannot execute this statement',
  })[kind];

const unreachable = (host: string | undefined, port: number, fault: string): string => {
  if (host === undefined || host === 'localhost')
    return `2002 (HY000): Can't connect to local MySQL server through socket '${socket}' (2)`;
  return fault === 'no such host'
    ? `2005 (HY000): Unknown MySQL server host '${host}' (-2)`
    : `2003 (HY000): Can't connect to MySQL server on '${host}:${port}' (${fault === 'connection refused' ? 111 : 110})`;
};

const insecure = (self: Process): string =>
  `${self.argv[0]?.split('/').at(-1) ?? 'mysql'}: [Warning] Using a password on the command line interface can be insecure.\n`;

/** Login and server, from the flags that `mysql` and `mysqladmin` share. */
export function* clientOf(
  self: Process,
  options: Pick<Options<Declared<typeof MYSQL_LOGIN>>, 'value'>,
): Co<{
  ask: (text: string, database: string, readsAll?: boolean) => ReturnType<typeof askSql>;
  /** The error for a server that can't be reached, or that refuses the login. */
  refusal: (answer: string | { readonly refused: string }) => string;
  user: string;
}> {
  const host = options.value('h') ?? self.env.get('MYSQL_HOST');
  const port = Number(options.value('P') ?? 3306);
  const user = options.value('u') ?? self.user.name;
  let password = options.value('p') ?? self.env.get('MYSQL_PWD') ?? '';
  // `--password=` without a value is an empty password.
  if (options.value('p') === '' && self.stdin.terminal && !self.argv.includes('--password=')) {
    const { terminal } = self.stdin;
    yield* self.print('Enter password: ');
    terminal.echo = false;
    password = (yield* self.stdin.read()).replace(/\n$/, '');
    terminal.echo = true;
    yield* self.print('\n');
  } else if (options.value('p')) yield* self.printError(insecure(self));
  const limit = Number(options.value('connect-timeout')) * second;
  return {
    ask(text, database, readsAll = false) {
      const asking = askSql(self, host ?? '127.0.0.1', port, { user, password, database, text, readsAll });
      return limit > 0 ? within(self.clock, asking, limit, () => 'connection timed out' as const) : asking;
    },
    refusal: (answer) => (typeof answer === 'string' ? unreachable(host, port, answer) : answer.refused),
    user,
  };
}

/** `mysql --version`, from the version variable that each image sets. */
function release({ env }: Process): string {
  const [mariadb] = (env.get('MARIADB_VERSION') ?? '').split(/[+-]/).map((part) => part.replace(/^1:/, ''));
  if (mariadb)
    return `mysql from ${mariadb}-MariaDB, client 15.2 for debian-linux-gnu (x86_64) using  EditLine wrapper\n`;
  const version = (env.get('MYSQL_VERSION') ?? '8.0.36').replace(/-.*/, '');
  return version.startsWith('5.')
    ? `mysql  Ver 14.14 Distrib ${version}, for Linux (x86_64) using  EditLine wrapper\n`
    : `mysql  Ver ${version} for Linux on x86_64 (MySQL Community Server - GPL)\n`;
}

/** `mysql`: runs `-e` or standard input, or reads from a prompt. */
export const mysql: Program = program(function* (self) {
  const options = yield* readOptions(
    self,
    `${MYSQL_LOGIN} e|execute= D|database= s|silent B|batch t|table N|skip-column-names V|version`,
    { inert: MYSQL_TRANSPORT },
  );
  if (options.has('V')) {
    yield* self.print(release(self));
    return 0;
  }
  const { ask, refusal } = yield* clientOf(self, options);
  let database = options.value('D') ?? options.operands[0] ?? '';
  const human = self.stdout.terminal !== undefined && !options.has('B') && !options.has('s');
  function* run(text: string): Co<boolean> {
    const answer = yield* ask(text, database);
    if (typeof answer === 'string' || 'refused' in answer) {
      yield* self.printError(`ERROR ${refusal(answer)}\n`);
      return false;
    }
    database = answer.database ?? database;
    yield* self.print(
      answer.results.map((result) => table(result, human || options.has('t'), !options.has('N'))).join(''),
    );
    if (answer.error) yield* self.printError(`${errorText(answer.error, database)}\n`);
    yield* warnOfLimits(self, 'mysql', answer.results);
    return !answer.error;
  }
  const script = options.has('e') ? options.values('e').join(';\n') : undefined;
  const isPrompt = script === undefined && self.stdin.terminal !== undefined;
  if (script === undefined && !(yield* run(''))) return 1;
  let status = 0;
  /** A script ends at its first error. */
  const goesOn = (hasWorked: boolean): boolean => {
    status = Number(!hasWorked && !isPrompt);
    return status === 0;
  };
  function* sql(text: string): Co<boolean> {
    return goesOn(yield* run(text));
  }
  function* command(line: string): Co<boolean> {
    if (/^\\(q|quit|exit)$/i.test(line)) return false;
    if (/^\\u(se)? /i.test(line)) return yield* sql(line.replace(/^\S+/, 'use'));
    const [word] = /^\\(status|help|source|delimiter|system|pager|tee)\b/i.exec(line)?.slice(1) ?? [];
    const name = word ?? line.slice(0, 2);
    yield* self.printError(
      word !== undefined || /^\\[?cCdeGghnPpRrsTtWwx#.!]/.test(name)
        ? `mysql: ${name} is not emulated by Swarmbox.\n`
        : `ERROR at line 1: Unknown command '${name}'.\n`,
    );
    return goesOn(false);
  }
  if (isPrompt && human) yield* self.print('Welcome to the MySQL monitor.  Commands end with ;\n\n');
  const prompt = (isContinued: boolean): string => (isContinued ? '    -> ' : 'mysql> ');
  yield* converse(self, { dialect: 'mysql', prompt, sql, command }, script);
  if (isPrompt && human) yield* self.print('Bye\n');
  return status;
});

/** `mysqladmin`: `ping`, which needs no login, `status`, and changes of passwords and databases. */
export const admin: Program = program(function* (self) {
  // It never asks before it drops a database.
  const options = yield* readOptions(self, `${MYSQL_LOGIN} s|silent w|wait=?`, { inert: `${MYSQL_TRANSPORT} f|force` });
  const { ask, refusal } = yield* clientOf(self, options);
  const name = self.argv[0]?.split('/').pop() ?? 'mysqladmin';
  const [command = '', value = ''] = options.operands;
  const quoted = `'${value.replaceAll("'", "''")}'`;
  const statement = {
    password: `SET PASSWORD = ${quoted}`,
    create: `CREATE DATABASE ${value}`,
    drop: `DROP DATABASE ${value}`,
  }[command];
  let answer = yield* ask(statement ?? '', '');
  for (
    let left = options.has('w') ? Number(options.value('w') || Infinity) : 0;
    left > 0 && typeof answer === 'string';
    left--
  ) {
    yield* self.sleep(5 * second);
    answer = yield* ask(statement ?? '', '');
  }
  if (typeof answer === 'string') {
    if (options.has('s')) return 1;
    const host = options.value('h') ?? 'localhost';
    yield* self.printError(
      `${name}: connect to server at '${host}' failed\nerror: '${refusal(answer).replace(/^\d+ \(\w+\): /, '')}'\n${host === 'localhost' ? `Check that ${name === 'mariadb-admin' ? 'mariadbd' : 'mysqld'} is running and that the socket: '${socket}' exists!\n` : ''}`,
    );
    return 1;
  }
  if (command === 'ping') {
    yield* self.print('mysqld is alive\n');
    return 0;
  }
  if ('refused' in answer) {
    yield* self.printError(
      `${name}: connect to server at 'localhost' failed\nerror: '${refusal(answer).replace(/^\d+ \(\w+\): /, '')}'\n`,
    );
    return 1;
  }
  if (command === 'status') {
    yield* self.print('Uptime: 60  Threads: 2  Questions: 5  Slow queries: 0  Opens: 119  Open tables: 38\n');
    yield* self.printError(`Swarmbox doesn't keep statistics, so these figures are made up.\n`);
    return 0;
  }
  if (statement === undefined && !/^(flush-\w+|reload|refresh)$/.test(command)) {
    yield* self.printError(`${name}: '${command}' is not emulated by Swarmbox\n`);
    return 1;
  }
  if (answer.error) {
    yield* self.printError(
      `${name}: ${command.toUpperCase()} DATABASE ${value} failed; error: '${errorText(answer.error, value)}'\n`,
    );
    return 1;
  }
  if (command === 'password')
    yield* self.printError(
      'Warning: Since password will be sent to server in plain text, use ssl connection to ensure password safety.\n',
    );
  return 0;
});

/** MariaDB's `healthcheck.sh`: whether the server accepts connections and its storage is ready. */
export const healthCheck = program(function* (self) {
  // Storage is ready whenever the server answers, and no login is needed.
  yield* readOptions(self, '', {
    inert: 'connect innodb_initialized innodb_buffer_pool_loaded mariadbupgrade su= su-mysql no-defaults',
  });
  const answer = yield* askSql(self, '127.0.0.1', 3306, { user: '', password: '', database: '', text: '' });
  if (typeof answer !== 'string') return 0;
  yield* self.printError(`healthcheck connect failed\n`);
  return 1;
});
