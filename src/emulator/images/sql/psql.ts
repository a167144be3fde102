import type { Program } from '../../host/index.ts';
import { Failure, oneOf, program, readOptions } from '../../programs/shared/options.ts';
import { second, within, type Co } from '../../sim/index.ts';
import { askSql, converse, isRows, NO_ROLLBACK, warnOfLimits, type Conversation } from './client.ts';
import { describe } from './describe.ts';
import type { SqlError } from './model.ts';
import { LOGIN_OPTIONS, loginOf, refusal, unreachable } from './login.ts';
import { table } from './psql-table.ts';
import type { SqlAnswer } from './server.ts';

const socket = '/var/run/postgresql';

/** An error of a statement as the client prints it. */
export const errorText = ({ kind, subject }: Pick<SqlError, 'kind' | 'subject'>): string =>
  ({
    syntax: `syntax error at or near "${subject}"`,
    table: `relation "${subject}" does not exist`,
    exists: `relation "${subject}" already exists`,
    database: `database "${subject}" does not exist`,
    column: `column "${subject}" does not exist`,
    beyond: `this statement is not emulated by Swarmbox`,
    duplicate: `duplicate key value violates unique constraint "${subject}"`,
    invalid: subject,
    denied: subject,
    rollback: NO_ROLLBACK,
    standby: `cannot execute ${subject.toUpperCase()} in a read-only transaction`,
  })[kind];

/** The backslash commands in the help of psql 15, and those added up to 18. */
const realCommands =
  /^\\(d([aAbcCdDeEfFgilLmnoOpPrRsStTuvxXy]\w*)?|[aCcefgHhiloprstTwxz?!]|c(d|onnect|onninfo|opy(right)?|rosstabview|lose_prepared)|e(cho|dit|f|v|lif|lse|ncoding|ndif|rrverbose)|g(desc|etenv|exec|set|x)|help|i[fr]|include\w*|list|lo_\w+|out|p(assword|rint|rompt|set|arse)|qecho|reset|s(et|etenv|f|v)|timing|unset|w(arn|atch|rite)|bind\w*|\w*pipeline)\+?$/;

/** `psql`: runs `-c`, `-f` or standard input, or reads from a prompt. */
export const psql: Program = program(function* (self) {
  const options = yield* readOptions(
    self,
    `${LOGIN_OPTIONS} c|command= f|file= l|list t|tuples-only A|no-align F|field-separator= q|quiet v|set|variable=
    P|pset= V|version`,
    {
      // It never asks for a password, and reads no .psqlrc.
      inert: 'w|no-password X|no-psqlrc',
    },
  );
  for (const setting of options.values('P')) oneOf(setting, ['pager', 'pager=off', 'pager=0'], '--pset ');
  const stopsOnError = options.values('v').some((setting) => /^ON_ERROR_STOP=(1|on|true)$/.test(setting));
  for (const setting of options.values('v')) oneOf(setting.split('=')[0]!, ['ON_ERROR_STOP'], 'the variable ');
  if (options.has('V')) {
    const version = self.env.get('PG_VERSION') ?? '';
    const packaged = version.includes('-') ? ` (Debian ${version})` : '';
    yield* self.print(`psql (PostgreSQL) ${version.replace(/-.*/, '')}${packaged}\n`);
    return 0;
  }

  const layout = { bare: options.has('t'), loose: options.has('A'), mark: options.value('F') ?? '|' };
  let login = loginOf(self, options);
  const { host, port } = login;

  let hasFailed = false;

  function* ask(text: string, readsAll = false): Co<Exclude<SqlAnswer, { refused: unknown }>> {
    const answer = yield* askSql(self, host ?? '127.0.0.1', port, { ...login, text, readsAll });
    if (typeof answer === 'string') throw new Failure(`error: ${unreachable(host, port, answer)}`, 2);
    if ('refused' in answer) throw new Failure(`error: ${refusal(login, answer.refused)}`, 2);
    return answer;
  }

  /** Reports an error, and returns whether to go on. */
  function* fail(message: string): Co<boolean> {
    yield* self.printError(`${message}\n`);
    hasFailed = true;
    return !stopsOnError;
  }

  /** @param isScript whether the statements after one that fails are run too */
  function* sql(text: string, isScript = true): Co<boolean> {
    hasFailed = false;
    for (let left: string | undefined = text; left !== undefined;) {
      const { results, error, rest }: Exclude<SqlAnswer, { refused: unknown }> = yield* ask(left);
      yield* self.print(results.map((each) => (options.has('q') && !isRows(each) ? '' : table(each, layout))).join(''));
      const goesOn = !error || (yield* fail(`ERROR:  ${errorText(error)}`));
      yield* warnOfLimits(self, 'psql', results);
      if (!goesOn) return false;
      left = isScript ? rest : undefined;
    }
    return true;
  }

  function* command(line: string): Co<boolean> {
    const [name = '', ...args] = line.split(/\s+/);
    hasFailed = false;
    if (/^\\(q|quit|exit)$/i.test(name)) return false;
    // Newer dumps forbid other commands between these two, and have none.
    if (/^\\(un)?restrict$/.test(name)) return true;
    if (/^\\c(onnect)?$/.test(name) && args.length < 3)
      return yield* connect(...args.map((arg) => arg.replaceAll('"', '')));
    const describer = describe(name, args);
    if (!describer)
      return yield* fail(
        realCommands.test(name)
          ? `psql: ${line} is not emulated by Swarmbox. \\l, \\d, \\dt, \\du and \\c are.`
          : `invalid command ${name}`,
      );
    const { text, complaint, isError } = describer((yield* ask('', true)).catalog!, login.database, layout);
    if (isError) return yield* fail(complaint ?? '');
    yield* complaint === undefined ? self.print(text ?? '') : self.printError(`${complaint}\n`);
    return true;
  }

  /** `\c`, in which `-` keeps a value. */
  function* connect(database = '-', user = '-'): Co<boolean> {
    const next = { ...login, ...(database !== '-' && { database }), ...(user !== '-' && { user }) };
    const answer = yield* askSql(self, host ?? '127.0.0.1', port, { ...next, text: '', readsAll: true });
    if (typeof answer === 'string') throw new Failure(`error: ${unreachable(host, port, answer)}`, 2);
    // A script must not go on in the wrong database.
    if ('refused' in answer)
      return (yield* fail(`\\connect: ${refusal(next, answer.refused)}`)) && !!self.stdin.terminal;
    login = next;
    if (!options.has('q'))
      yield* self.print(`You are now connected to database "${next.database}" as user "${next.user}".\n`);
    return true;
  }

  const commands = options.has('l') ? ['\\l'] : options.values('c').map((text) => text.trim());
  const files = options.values('f');
  for (const text of commands) {
    // Even \q needs a connection, which is why scripts use it to wait for the server.
    if (text === '\\q') yield* ask('');
    if (!(yield* text.startsWith('\\') ? command(text.replace(/;$/, '')) : sql(text, false))) return Number(hasFailed);
  }
  if (commands.length > 0 && files.length === 0) return Number(hasFailed);
  const { catalog } = yield* ask('', self.stdin.terminal !== undefined);
  const mark = (): string =>
    catalog?.accounts.grants.some(([user, what]) => user === login.user && what === 'SUPERUSER') ? '#' : '>';
  const conversation: Conversation = {
    dialect: 'postgres',
    prompt: (isContinued) => `${login.database}${isContinued ? '-' : '='}${mark()} `,
    sql,
    command,
  };
  if (files.length === 0 && self.stdin.terminal) yield* self.print('psql\nType "help" for help.\n\n');
  for (const file of files.length > 0 ? files : ['-']) {
    yield* converse(self, conversation, file === '-' ? undefined : yield* self.readAll(yield* self.open(file, 'r')));
    if (hasFailed && stopsOnError) return 3;
  }
  return 0;
});

/** `pg_isready`: whether the server accepts connections. A refused login counts too, but shows in the server's log. */
export const ready: Program = program(function* (self) {
  const options = yield* readOptions(self, `${LOGIN_OPTIONS} q|quiet t|timeout=`, { status: 3 });
  const login = loginOf(self, options);
  const { host, port } = login;
  const asking = askSql(self, host ?? '127.0.0.1', port, { ...login, text: '' });
  const limit = Number(options.value('t')) * second;
  const answer = yield* limit > 0 ? within(self.clock, asking, limit, () => 'timed out') : asking;
  const up = typeof answer !== 'string';
  if (!options.has('q'))
    yield* self.print(`${host ?? socket}:${port} - ${up ? 'accepting connections' : 'no response'}\n`);
  return up ? 0 : 2;
});
