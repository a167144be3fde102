import type { Program } from '../../host/index.ts';
import { oneOf, program, readOptions } from '../../programs/shared/options.ts';
import { second, within, type Co } from '../../sim/index.ts';
import { askSql, cellText, converse, isRows, NO_ROLLBACK, warnOfTransactions } from './client.ts';
import type { Cell, Result, SqlError } from './engine.ts';
import { LOGIN_OPTIONS, loginOf, refusal, unreachable } from './login.ts';

const socket = '/var/run/postgresql';

/** `-t`: rows alone; `-A`: not aligned. */
interface Layout {
  readonly bare: boolean;
  readonly loose: boolean;
  readonly mark: string;
}

/** Formats a result as psql does, with numbers aligned to the right. */
export function table(result: Result, { bare, loose, mark }: Layout): string {
  if (!isRows(result))
    return `${result.done}${/^(INSERT|UPDATE|DELETE)/.test(result.done) ? ` ${result.count}` : ''}\n`;
  const { columns, rows } = result;
  const widths = columns.map((name, i) =>
    Math.max(name.length, ...rows.map((row) => cellText(row[i] ?? null, '').length)),
  );
  const center = (text: string, width: number): string =>
    text.padStart(text.length + Math.floor((width - text.length) / 2)).padEnd(width);
  const cell = (value: Cell, width: number): string =>
    typeof value === 'number' ? String(value).padStart(width) : cellText(value, '').padEnd(width);
  const line = (cells: readonly string[]): string => ` ${cells.join(' | ')}`;
  const last = columns.length - 1;
  const count = `(${rows.length} row${rows.length === 1 ? '' : 's'})`;
  if (loose) {
    const lines = rows.map((row) => row.map((value) => cellText(value, '')).join(mark));
    return [...(bare ? [] : [columns.join(mark)]), ...lines, ...(bare ? [] : [count])]
      .map((text) => `${text}\n`)
      .join('');
  }
  if (bare)
    return `${rows.map((row) => `${line(row.map((value, i) => cell(value, widths[i] ?? 0))).trimEnd()}\n`).join('')}\n`;
  return `${[
    `${line(columns.map((name, i) => center(name, widths[i] ?? 0)))} `,
    widths.map((width) => '-'.repeat(width + 2)).join('+'),
    ...rows.map((row) =>
      line(row.map((value, i) => cell(value, widths[i] ?? 0))).replace(last >= 0 ? / +$/ : /$^/, ''),
    ),
    count,
  ].join('\n')}\n\n`;
}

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
    rollback: NO_ROLLBACK,
    standby: `cannot execute ${subject.toUpperCase()} in a read-only transaction`,
  })[kind];

/** psql's backslash commands: the names that each lists, the table's title, and the columns of a name. */
const shorthands: readonly (readonly [
  pattern: RegExp,
  text: string,
  title: string,
  columns: readonly string[],
  row: (name: Cell, owner: string) => readonly Cell[],
])[] = [
  [
    /^\\l\+?$/,
    'show databases',
    'List of databases',
    ['Name', 'Owner', 'Encoding', 'Collate', 'Ctype'],
    (name, owner) => [name, owner, 'UTF8', 'en_US.utf8', 'en_US.utf8'],
  ],
  [
    /^\\dt?\+?$/,
    'show tables',
    'List of relations',
    ['Schema', 'Name', 'Type', 'Owner'],
    (name, owner) => ['public', name, 'table', owner],
  ],
];

function titled(
  [found]: readonly Result[],
  [, , title, columns, row]: (typeof shorthands)[number],
  owner: string,
): string {
  if (!found || !isRows(found)) return '';
  if (found.rows.length === 0) return 'Did not find any relations.\n';
  const text = table(
    { columns, rows: found.rows.map(([name]) => row(name ?? null, owner)) },
    { bare: false, loose: false, mark: '|' },
  );
  const width = text.indexOf('\n');
  return `${' '.repeat(Math.max(0, Math.floor((width - title.length) / 2)))}${title}\n${text}`;
}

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
  const login = loginOf(self, options);
  const { host, port, user } = login;
  let { database } = login;

  /** @param goesOn whether to run the statements after one that fails, as psql does in a script */
  function* run(text: string, goesOn = !stopsOnError): Co<boolean> {
    let outcome = yield* send(text);
    while (goesOn && outcome.rest) outcome = yield* send(outcome.rest);
    return outcome.ok;
  }

  function* send(text: string): Co<{ ok: boolean; rest?: string | undefined }> {
    const own = shorthands.find(([pattern]) => pattern.test(text.replace(/;$/, '')));
    const unknown = own ? undefined : /^\\.*$/.exec(text.trim())?.[0];
    const query = own?.[1] ?? (unknown === undefined ? text : '');
    const answer = yield* askSql(self, host ?? '127.0.0.1', port, { ...login, database, text: query });
    if (typeof answer === 'string' || 'refused' in answer) {
      const why =
        typeof answer === 'string' ? unreachable(host, port, answer) : refusal({ ...login, database }, answer.refused);
      yield* self.printError(`psql: error: ${why}\n`);
      return { ok: false };
    }
    if (unknown !== undefined) {
      yield* self.printError(`psql: ${unknown} is not emulated by Swarmbox. \\l and \\dt are.\n`);
      return { ok: false };
    }
    yield* self.print(
      own
        ? titled(answer.results, own, user)
        : answer.results.map((result) => (options.has('q') && !isRows(result) ? '' : table(result, layout))).join(''),
    );
    if (answer.error) yield* self.printError(`ERROR:  ${errorText(answer.error)}\n`);
    yield* warnOfTransactions(self, 'psql', answer.results);
    return { ok: !answer.error, rest: answer.rest };
  }

  const file = options.value('f');
  const text =
    file === undefined ? undefined : yield* self.readAll(file === '-' ? self.stdin : yield* self.open(file, 'r'));
  const command = options.has('l') ? '\\l' : options.has('c') ? options.values('c').join(';\n') : text;
  if (command !== undefined) return (yield* run(command, command === text && !stopsOnError)) ? 0 : 1;
  if (!(yield* run(''))) return 2;
  if (self.stdin.terminal) yield* self.print('psql\nType "help" for help.\n\n');
  let status = 0;
  yield* converse(self, [`${database}=# `, `${database}-# `], function* (text) {
    if (/^(\\q|exit|quit)/i.test(text)) return false;
    const [, next] = /^\\c\s+(\w+)/.exec(text) ?? [];
    if (next !== undefined) {
      database = next;
      yield* self.print(`You are now connected to database "${next}" as user "${user}".\n`);
    } else if (!(yield* run(text)) && stopsOnError && !self.stdin.terminal) status = 3;
    return status === 0;
  });
  return status;
});

/** `pg_isready`: whether the server accepts connections. It needs no login. */
export const ready: Program = program(function* (self) {
  const options = yield* readOptions(self, `${LOGIN_OPTIONS} q|quiet t|timeout=`, { status: 3 });
  const { host, port } = loginOf(self, options);
  const request = { user: '', password: '', database: '', text: '' };
  const asking = askSql(self, host ?? '127.0.0.1', port, request);
  const limit = Number(options.value('t')) * second;
  const answer = yield* limit > 0 ? within(self.clock, asking, limit, () => 'timed out') : asking;
  const up = typeof answer !== 'string';
  if (!options.has('q'))
    yield* self.print(`${host ?? socket}:${port} - ${up ? 'accepting connections' : 'no response'}\n`);
  return up ? 0 : 2;
});
