/* A small subset of SQL: tables of values, filtered by equality. */

export type Cell = string | number | null;

/** A primary key, a UNIQUE constraint or a unique index. */
interface Key {
  readonly name: string;
  readonly kind: string;
  readonly columns: readonly string[];
}

interface Table {
  readonly columns: string[];
  rows: Cell[][];
  keys?: Key[];
}

/** The content of a database server, which is also the format of its file. */
export interface Databases {
  [database: string]: Record<string, Table>;
}

/** The result of one statement: rows, or the command and the number of rows that it changed. */
export type Result =
  | {
      readonly columns: readonly string[];
      /** For computed columns: the expressions as they were written, which MySQL uses as their names. */
      readonly expressions?: readonly string[];
      /** For dumps. */
      readonly keys?: readonly Key[];
      readonly rows: readonly (readonly Cell[])[];
    }
  | { readonly done: string; readonly count: number };

export class SqlError extends Error {
  readonly kind:
    | 'syntax'
    | 'table'
    | 'exists'
    | 'database'
    | 'column'
    | 'beyond'
    | 'standby'
    | 'duplicate'
    | 'rollback';
  readonly subject: string;

  constructor(kind: SqlError['kind'], subject: string) {
    super(`${kind}: ${subject}`);
    this.kind = kind;
    this.subject = subject;
  }
}

/** Functions without arguments: `version()`, `now()`. */
export type Facts = Readonly<Record<string, Cell>>;

const name = '[`"]?([\\w.]+)[`"]?';
const systemTable = /^(pg_|(information|performance)_schema\.)/i;
const unquoted = (text: string): string =>
  text
    .trim()
    .replace(/^[`"]|[`"]$/g, '')
    .toLowerCase();

/** Splits at commas outside quotes and brackets. */
function parts(text: string): string[] {
  const found = text.match(/(?:'(?:[^']|'')*'|\((?:[^()]|\([^()]*\))*\)|[^,'(])+/g) ?? [];
  return found.map((part) => part.trim());
}

function valueOf(text: string, facts: Facts): Cell {
  const quoted = /^'((?:[^']|'')*)'$/.exec(text);
  if (quoted) return (quoted[1] ?? '').replaceAll("''", "'");
  if (/^null$/i.test(text)) return null;
  if (/^[+-]?\d+(\.\d+)?$/.test(text)) return Number(text);
  const fact = facts[text.toLowerCase()];
  if (fact === undefined) throw new SqlError(/^\w+$/.test(text) ? 'column' : 'beyond', text);
  return fact;
}

type Test = (row: readonly Cell[]) => boolean;

function whereOf(text: string | undefined, { columns }: Table, facts: Facts): Test {
  if (text === undefined) return () => true;
  const tests = text.split(/\s+and\s+/i).map((clause): Test => {
    const [, column = '', sign, value = ''] = /^\s*[`"]?(\w+)[`"]?\s*(=|<>|!=|<|>)\s*(.+?)\s*$/.exec(clause) ?? [];
    const at = columns.indexOf(column.toLowerCase());
    if (sign === undefined) throw new SqlError('beyond', clause.trim());
    if (at < 0) throw new SqlError('column', column);
    const wanted = valueOf(value, facts);
    return (row) => {
      const have = row[at] ?? null;
      const same = String(have) === String(wanted);
      if (sign === '=') return same;
      if (sign === '<' || sign === '>')
        return have !== null && wanted !== null && (sign === '<' ? have < wanted : have > wanted);
      return !same;
    };
  });
  return (row) => tests.every((test) => test(row));
}

/** The keys in definitions of columns and constraints, with PostgreSQL's default names. */
const keysIn = (table: string, definitions: readonly string[]): Key[] =>
  definitions.flatMap((text) => {
    const [, kind, index, names = text.split(' ')[0]!] =
      /(?:^| )(primary key|unique)\b(?:(?: (?:key|index)(?: ([^ (]+))?)? ?\((.*?)\))?/i.exec(
        text.replace(/'[^']*'/g, ''),
      ) ?? [];
    if (!kind) return [];
    const columns = names.split(',').map(unquoted);
    const usual = `${unquoted(table)}_${/^p/i.test(kind) ? 'pkey' : `${columns.join('_')}_key`}`;
    return {
      name: unquoted(/\bconstraint (\S+)/i.exec(text)?.[1] ?? index ?? usual),
      kind: kind.toUpperCase(),
      columns,
    };
  });

/** Throws if one of the `changed` rows has the same key as another, or as one of `rows`. NULL equals nothing. */
function checkKeys({ columns, keys = [] }: Table, rows: readonly Cell[][], changed: readonly Cell[][]): void {
  for (const key of keys) {
    const places = key.columns.map((column) => columns.indexOf(column));
    const valueIn = (row: Cell[]): string => places.map((at) => row[at]).join('\0');
    const values = changed.filter((row) => places.every((at) => (row[at] ?? null) !== null)).map(valueIn);
    const taken = new Set(values);
    if (
      taken.size < values.length ||
      rows.some((row) => taken.has(valueIn(row)) && places.every((at) => row[at] !== null))
    )
      throw new SqlError('duplicate', key.name);
  }
}

type Statement = readonly [pattern: RegExp, run: (session: Session, match: readonly (string | undefined)[]) => Result];

/** A client's session: the server's databases, and the one in use. */
export class Session {
  readonly all: Databases;
  readonly facts: Facts;
  database: string;

  constructor(all: Databases, database: string, facts: Facts) {
    this.all = all;
    this.database = database;
    this.facts = facts;
  }

  /** Runs one statement, without the semicolon at its end. Throws SqlError. */
  run(text: string): Result {
    const flat = text.trim().replace(/\s+/g, ' ');
    for (const [pattern, act] of statements) {
      const match = pattern.exec(flat);
      if (match) return act(this, match.slice(1));
    }
    const [, whole, verb = '', noun = ''] = idle.exec(flat) ?? [];
    if (whole !== undefined || noun !== '') return done((whole ?? `${verb} ${noun}`).toUpperCase());
    const [first = ''] = flat.split(' ');
    const known =
      /^(select|insert|create|drop|delete|update|show|use|alter|grant|begin|commit|rollback|truncate|with|explain|copy|savepoint)$/i.test(
        first,
      );
    throw new SqlError(known ? 'beyond' : 'syntax', known ? flat : first);
  }

  table(text = ''): Table {
    const table = this.#tables[unquoted(text).replace(/^public\./, '')];
    if (!table) throw new SqlError(systemTable.test(text) ? 'beyond' : 'table', unquoted(text));
    return table;
  }

  get #tables(): Record<string, Table> {
    const tables = this.all[this.database];
    if (!tables) throw new SqlError('database', this.database);
    return tables;
  }

  create(text: string, columns: string[], definitions: readonly string[], calmly: boolean): void {
    const key = unquoted(text);
    if (this.#tables[key]) {
      if (calmly) return;
      throw new SqlError('exists', key);
    }
    this.#tables[key] = { columns, rows: [] };
    this.addKeys(key, definitions);
  }

  /** The table may be missing, since an init script goes on after a statement that isn't emulated. */
  addKeys(text: string, definitions: readonly string[]): void {
    const tableName = unquoted(text).replace(/^public\./, '');
    const [table, keys] = [this.#tables[tableName], keysIn(tableName, definitions)];
    if (!table || keys.length === 0) return;
    checkKeys({ ...table, keys }, [], table.rows);
    table.keys = [...(table.keys ?? []), ...keys];
  }

  dropKey(text: string): void {
    for (const table of Object.values(this.#tables))
      if (table.keys) table.keys = table.keys.filter((key) => key.name !== unquoted(text));
  }

  drop(text: string): void {
    this.table(text);
    this.all[this.database] = Object.fromEntries(
      Object.entries(this.#tables).filter(([key]) => key !== unquoted(text)),
    );
  }

  get tables(): string[] {
    return Object.keys(this.#tables).sort();
  }
}

/** Statements about features that these tables lack: rights, indexes, transactions. They succeed without any effect. */
const idle =
  /^(?:(grant|revoke|comment|set|begin|commit|start transaction|flush|analyze|vacuum|alter \w+|lock tables|unlock tables)|(create|drop) (?:or replace |unique |if exists )*(index|extension|type|role|user|view|materialized view|function|trigger|sequence|procedure|policy|domain|aggregate|cast|rule))\b/i;

const done = (what: string, count = 0): Result => ({ done: what, count });
const list = (header: string, values: readonly string[]): Result => ({
  columns: [header],
  rows: values.map((value) => [value]),
});

const statements: readonly Statement[] = [
  [/^show databases$/i, ({ all }) => list('Database', Object.keys(all).sort())],
  [/^show tables$/i, (session) => list(`Tables_in_${session.database}`, session.tables)],
  [
    new RegExp(`^use ${name}$`, 'i'),
    (session, [database = '']) => {
      if (!(database in session.all)) throw new SqlError('database', database);
      session.database = database;
      return done('USE');
    },
  ],
  [
    new RegExp(`^create (?:database|schema) (if not exists )?${name}`, 'i'),
    ({ all }, [calmly, database = '']) => {
      if (database in all && !calmly) throw new SqlError('exists', database);
      all[database] ??= {};
      return done('CREATE DATABASE', 1);
    },
  ],
  [
    new RegExp(`^drop database (?:if exists )?${name}$`, 'i'),
    ({ all }, [database = '']) => {
      if (!(database in all)) throw new SqlError('database', database);
      Reflect.deleteProperty(all, database);
      return done('DROP DATABASE');
    },
  ],
  [
    new RegExp(`^create table (if not exists )?${name} ?\\((.*)\\)[^)]*$`, 'i'),
    (session, [calmly, table = '', body = '']) => {
      const definitions = parts(body);
      const columns = definitions.map((part) => unquoted(part.split(/[ (]/)[0] ?? ''));
      const own = columns.filter((column) => !/^(primary|foreign|unique|key|constraint|check|index)$/.test(column));
      session.create(table, own, definitions, calmly !== undefined);
      return done('CREATE TABLE');
    },
  ],
  [
    new RegExp(`^drop table (?:if exists )?${name}$`, 'i'),
    (session, [table = '']) => {
      session.drop(table);
      return done('DROP TABLE');
    },
  ],
  [
    new RegExp(`^insert into ${name} ?(?:\\(([^)]*)\\))? ?values ?(.*)$`, 'i'),
    (session, [name_, names, values = '']) => {
      const table = session.table(name_);
      const { columns, rows, keys } = table;
      const given = names === undefined ? columns : parts(names).map(unquoted);
      for (const column of given) if (!columns.includes(column)) throw new SqlError('column', column);
      const added = parts(values).map((row) => parts(row.slice(1, -1)).map((text) => valueOf(text, session.facts)));
      let serial = rows.length;
      if (keys && !given.includes('id'))
        for (const row of rows) serial = Math.max(serial, Number(row[columns.indexOf('id')]) || 0);
      const fresh = added.map((row) =>
        columns.map((column) => {
          const at = given.indexOf(column);
          // A missing key gets the next number, as with SERIAL and AUTO_INCREMENT.
          return at >= 0 ? (row[at] ?? null) : column === 'id' ? ++serial : null;
        }),
      );
      checkKeys(table, rows, fresh);
      for (const row of fresh) rows.push(row);
      return done('INSERT 0', added.length);
    },
  ],
  [
    new RegExp(`^delete from ${name}(?: where (.*))?$`, 'i'),
    (session, [name_, where]) => {
      const table = session.table(name_);
      const gone = whereOf(where, table, session.facts);
      const before = table.rows.length;
      table.rows = table.rows.filter((row) => !gone(row));
      return done('DELETE', before - table.rows.length);
    },
  ],
  [
    new RegExp(`^update ${name} set (.*?)(?: where (.*))?$`, 'i'),
    (session, [name_, changes = '', where]) => {
      const table = session.table(name_);
      const test = whereOf(where, table, session.facts);
      const wanted = parts(changes).map((change) => {
        const [column = '', value = ''] = change.split(/\s*=\s*/);
        const at = table.columns.indexOf(unquoted(column));
        if (at < 0) throw new SqlError('column', column);
        return [at, valueOf(value, session.facts)] as const;
      });
      const rows = table.rows.filter(test);
      if (table.keys)
        checkKeys(
          table,
          table.rows.filter((row) => !test(row)),
          rows.map((row) => wanted.reduce((next, [at, value]) => next.with(at, value), row)),
        );
      for (const row of rows) for (const [at, value] of wanted) row[at] = value;
      return done('UPDATE', rows.length);
    },
  ],
  [
    new RegExp(
      `^select (.*?) from ${name}(?: where (.*?))?(?: order by [\`"]?(\\w+)[\`"]?( desc| asc)?)?(?: limit (\\d+))?$`,
      'i',
    ),
    (session, [what = '', name_, where, order, direction, limit]) => {
      const table = session.table(name_);
      const { columns } = table;
      const rows = table.rows.filter(whereOf(where, table, session.facts));
      const at = (column: string): number => {
        const found = columns.indexOf(unquoted(column));
        if (found < 0) throw new SqlError(/^[`"]?\w+[`"]?$/.test(column) ? 'column' : 'beyond', column);
        return found;
      };
      if (/^count\( ?(\*|\w+) ?\)$/i.test(what))
        return { columns: ['count'], expressions: [what], rows: [[rows.length]] };
      const wanted = what.trim() === '*' ? columns.map((_, i) => i) : parts(what).map(at);
      if (order !== undefined) {
        const key = wanted[Number(order) - 1] ?? at(order);
        const sign = /desc/i.test(direction ?? '') ? -1 : 1;
        rows.sort((a, b) => ((a[key] ?? '') < (b[key] ?? '') ? -sign : sign));
      }
      const shown = rows.slice(0, limit === undefined ? undefined : Number(limit));
      return {
        columns: wanted.map((i) => columns[i] ?? ''),
        ...(what === '*' && table.keys && { keys: table.keys }),
        rows: shown.map((row) => wanted.map((i) => row[i] ?? null)),
      };
    },
  ],
  [
    /^select (.*)$/i,
    ({ facts }, [what = '']) => {
      if (/ from /i.test(what.replace(/'[^']*'/g, ''))) throw new SqlError('beyond', what);
      const texts = parts(what);
      return {
        columns: texts.map((text) => (/^[\w@]+(\(\))?$/.test(text) && !/^\d/.test(text) ? text : '?column?')),
        expressions: texts,
        rows: [texts.map((text) => valueOf(text, facts))],
      };
    },
  ],
  [
    new RegExp(`^alter table (?:only |if exists )*${name} (.*)$`, 'i'),
    (session, [table = '', changes = '']) => {
      for (const change of parts(changes)) {
        const [, dropped] = /^drop (?:constraint|index|key) (?:if exists )?(\S+)/i.exec(change) ?? [];
        if (dropped || /^drop primary key/i.test(change)) session.dropKey(dropped ?? `${table}_pkey`);
        else if (/^add /i.test(change)) session.addKeys(table, [change.slice('add '.length)]);
      }
      return done('ALTER TABLE');
    },
  ],
  [
    new RegExp(
      `^create unique index (?:concurrently |if not exists )*(\\S+ )?on ${name}(?: using \\w+)? ?(\\([^()]*\\))$`,
      'i',
    ),
    (session, [index = '', table = '', columns]) => {
      session.addKeys(table, [`unique index ${index}${columns}`]);
      return done('CREATE INDEX');
    },
  ],
  [
    /^drop index (?:concurrently |if exists )*(?:public\.)?(\S+)/i,
    (session, [index = '']) => {
      session.dropKey(index);
      return done('DROP INDEX');
    },
  ],
];
