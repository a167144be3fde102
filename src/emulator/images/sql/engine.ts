import { done, NAME, SqlError, type Access, type Dialect, type Result } from './model.ts';
import { copy, rowStatements } from './rows.ts';
import { schemaStatements } from './schema.ts';
import { selectStatements } from './select.ts';
import type { Session, Statement } from './session.ts';

/* A small subset of SQL: tables of typed values, filtered by comparisons. */

const list = (header: string, values: readonly string[]): Result => ({
  columns: [header],
  rows: values.toSorted().map((value) => [value]),
});

const statements: readonly Statement[] = [
  [
    /^show databases$/i,
    ({ all, access }) =>
      list(
        'Database',
        Object.keys(all).filter((name) => access.sees(name)),
      ),
    'mysql',
  ],
  [
    /^show tables$/i,
    (session) => {
      const { database, access } = session;
      return list(
        `Tables_in_${database}`,
        Object.keys(session.locate('')[0]).filter((name) => access.sees(database, name)),
      );
    },
    'mysql',
  ],
  [
    /^show (databases|tables)$/i,
    (_, [name = '']) => {
      throw new SqlError('invalid', `unrecognized configuration parameter "${name.toLowerCase()}"`);
    },
  ],
  [
    new RegExp(`^use ${NAME}$`, 'i'),
    (session, [text = '']) => {
      const database = text.replaceAll('`', '');
      session.access.demand('USE', database);
      if (!Object.hasOwn(session.all, database)) throw new SqlError('database', database);
      session.database = database;
      return done('USE');
    },
    'mysql',
  ],
  [
    /^select pg_catalog\.set_config\('\d+', ('\d+'), false\)$/i,
    (session, [value = '']) => ({ columns: ['set_config'], rows: [[session.valueOf(value)]] }),
    'postgres',
  ],
  ...schemaStatements,
  ...rowStatements,
  ...selectStatements,
];

/** Statements whose effect can't be seen on these servers, or about which the clients warn by themselves. */
const harmless =
  /^(?:(?:comment|set(?! (?:default )?role| session authorization)|begin|commit|start transaction|flush|analyze|vacuum|(?:un)?lock tables|drop sequence)\b|alter sequence(?= \S+ owne[dr] ))/i;

/** Statements about features that these servers lack. They succeed with a warning, so that set-up scripts go on. */
const ignored =
  /^(?:(grant|revoke|set (?:default )?role|set session authorization|alter (?!table)\w+)|(create|drop) (?:or replace |unique )*(index|extension|type|role|user|(?:materialized )?view|function|trigger|sequence|procedure|policy|domain|aggregate|cast|rule))\b/i;

const shared =
  'alter begin call commit create deallocate delete do drop execute explain insert lock prepare release reset rollback savepoint select show start table truncate update values with';

/** The first words of the real servers' statements. */
const verbs: Readonly<Record<Dialect, readonly string[]>> = {
  postgres:
    `${shared} abort checkpoint close cluster copy declare discard end fetch import listen load merge move notify reassign refresh reindex security unlisten`.split(
      ' ',
    ),
  mysql:
    `${shared} binlog cache change check checksum clone desc describe get handler help import install kill load optimize purge rename repair replace restart shutdown signal stop uninstall unlock use xa`.split(
      ' ',
    ),
};

/**
 * Runs one statement, as `split` returns it. Throws SqlError.
 * @param own the server's statements about accounts
 */
export function runStatement<A extends Access>(
  session: Session<A>,
  text: string,
  own: readonly Statement<A>[],
): Result {
  const copied = session.dialect === 'postgres' && copy(session, text);
  if (copied) return copied;
  const flat = session.mask(text);
  if (flat.includes('\\')) throw new SqlError('syntax', '\\');
  for (const [pattern, act, only = session.dialect] of [...own, ...statements]) {
    const match = only === session.dialect && pattern.exec(flat);
    if (match) return act(session, match.slice(1));
  }
  const [quiet] = harmless.exec(flat) ?? [];
  if (quiet !== undefined) return done(quiet.toUpperCase());
  const [, whole, verb, noun] = ignored.exec(flat) ?? [];
  if (whole ?? verb) {
    const what = (whole ?? `${verb} ${noun}`).toUpperCase();
    return { ...done(what), ignored: what };
  }
  const [first = flat] = /\w+/.exec(flat) ?? [];
  throw verbs[session.dialect].includes(first.toLowerCase())
    ? new SqlError('beyond', text)
    : new SqlError('syntax', first);
}
