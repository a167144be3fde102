import { columnOf, defaultOf, setDefault } from './columns.ts';
import { done, NAME, parts, SqlError, unquoted, type Column, type Key, type Result, type Table } from './model.ts';
import { checkKeys } from './rows.ts';
import type { Session, Statement } from './session.ts';

/* The statements that define databases, tables and keys. */

const isConstraint = (text: string): boolean =>
  /^(primary|foreign|unique|constraint|check|fulltext)\b|^(key|index) ?(?!(var)?char)\S* ?\(/i.test(text);

/** The keys in the definition of a column or a constraint, with PostgreSQL's default names. */
function keysIn(session: Session, table: string, text: string): Key[] {
  const own = isConstraint(text) ? undefined : unquoted(text.split(' ')[0]!);
  const given = /\bconstraint (\S+)/i.exec(text)?.[1];
  const key = (kind: Key['kind'], names: string, ending: string, name = given): Key => {
    const columns = names.split(',').map(unquoted).filter(Boolean);
    const usual = [table, ...(kind === 'PRIMARY KEY' ? [] : columns), ending].join('_');
    return { name: unquoted(name ?? usual), kind, columns };
  };
  const keys: Key[] = [];
  const [, kind, index, names = own ?? ''] =
    /(?:^| )(primary key|unique|^(?=key|index))(?: ?(?:key|index)\b(?: ([^ (]+))?)?(?: ?\((.*?)\))?(?!\w)/i.exec(
      text,
    ) ?? [];
  if (/^p/i.test(kind ?? '')) keys.push(key('PRIMARY KEY', names, 'pkey'));
  else if (kind || (kind === '' && !own)) keys.push(key(kind ? 'UNIQUE' : 'INDEX', names, 'key', index ?? given));
  const [, from = own ?? '', target] =
    /(?:foreign key ?\((.*?)\) ?)?\breferences ([^ (]+(?: ?\(.*?\))?(?: on \w+ (?:set |no )?\w+)*)/i.exec(text) ?? [];
  if (target) {
    // A dump of PostgreSQL is restored without a search path.
    const schema = session.dialect === 'postgres' && !target.includes('.') ? 'public.' : '';
    keys.push({ ...key('FOREIGN KEY', from, 'fkey'), text: `FOREIGN KEY (${from}) REFERENCES ${schema}${target}` });
  }
  const [, check] = /\bcheck ?(\(.*\))/i.exec(text) ?? [];
  if (check) keys.push({ ...key('CHECK', own ?? '', 'check'), text: `CHECK ${session.unmask(check)}` });
  return keys;
}

function addKeys(session: Session, name: string, table: Table, keys: readonly Key[]): void {
  for (const key of keys) {
    if (key.kind === 'PRIMARY KEY' && table.keys.some(({ kind }) => kind === key.kind))
      throw session.invalid(
        `multiple primary keys for table "${name}" are not allowed`,
        '1068 (42000): Multiple primary key defined',
      );
    if (key.kind !== 'CHECK' && table.keys.some((other) => other.name === key.name))
      throw new SqlError('exists', key.name);
    checkKeys({ ...table, keys: [key] }, [], table.rows);
    table.keys.push(key);
    for (const column of table.columns)
      if (key.kind === 'PRIMARY KEY' && key.columns.includes(column.name)) column.required = true;
  }
}

/** Adds a column or a constraint to a table. */
function define(session: Session, name: string, table: Table, text: string): void {
  if (/^like | as \(/i.test(text)) throw new SqlError('beyond', text);
  if (!isConstraint(text)) {
    const column = columnOf(session, name, text);
    if (table.columns.some((other) => other.name === column.name))
      throw session.invalid(
        `column "${column.name}" of relation "${name}" already exists`,
        `1060 (42S21): Duplicate column name '${column.name}'`,
      );
    table.rows = table.rows.map((row) => [...row, defaultOf(session, column)]);
    table.columns.push(column);
  }
  addKeys(session, name, table, keysIn(session, name, text));
}

const defined = (what: string, text: string): Result => ({
  ...done(what),
  ...(/\b(references |check ?\()/i.test(text) && { ignored: 'a FOREIGN KEY or CHECK constraint' }),
});

function dropKey(table: Table, name: string): void {
  table.keys = table.keys.filter((key) => key.name !== unquoted(name));
}

/** Applies one change of ALTER TABLE. */
function alter(session: Session, name: string, table: Table, change: string): void {
  const [, added] = /^add (?!(?:column )?if )(?:column )?(.*)/i.exec(change) ?? [];
  if (added) return define(session, name, table, added);
  const [, optional, itsName = ''] = /^add (?:column )?if not exists ((\S+) .*)/i.exec(change) ?? [];
  // MySQL has no such form.
  if (optional && session.dialect === 'postgres') {
    if (!table.columns.some((each) => each.name === unquoted(itsName))) define(session, name, table, optional);
    return;
  }
  const [, dropped] = /^drop (?:constraint|index|key) (?:if exists )?(\S+)/i.exec(change) ?? [];
  if (dropped || /^drop primary key/i.test(change)) return dropKey(table, dropped ?? `${name}_pkey`);
  const [, target = '', value] = /^alter (?:column )?(\S+) (?:set default (.*)|drop default)$/i.exec(change) ?? [];
  const column = table.columns.find((each) => each.name === unquoted(target));
  if (column) return setDefault(session, column, value);
  if (!/^(dis|en)able keys/i.test(change)) throw new SqlError('beyond', change);
}

/** The counter of the column that uses a sequence. */
function sequenceNamed(session: Session, text: string): Column['sequence'] {
  const [tables, name] = session.locate(text);
  return Object.values(tables)
    .flatMap(({ columns }) => columns)
    .find(({ sequence }) => sequence?.name === name)?.sequence;
}

export function createDatabase(session: Session, text: string, ifNotExists: boolean): Result {
  const name = text.replace(/[`"]/g, '');
  session.access.demand('CREATE', name);
  if (!Object.hasOwn(session.all, name)) {
    session.all[name] = {};
    session.access.created(name);
  } else if (!ifNotExists)
    throw session.invalid(
      `database "${name}" already exists`,
      `1007 (HY000): Can't create database '${name}'; database exists`,
    );
  return done('CREATE DATABASE', 1);
}

export const schemaStatements: readonly Statement[] = [
  [
    new RegExp(`^create (database|schema) (if not exists )?${NAME}`, 'i'),
    (session, [kind = '', ifNotExists, text = '']) => {
      if (session.dialect === 'postgres' && /^s/i.test(kind))
        return { ...done('CREATE SCHEMA'), ignored: 'CREATE SCHEMA' };
      return createDatabase(session, text, ifNotExists !== undefined);
    },
  ],
  [
    new RegExp(`^drop database (if exists )?${NAME}$`, 'i'),
    ({ all, database, dialect, access }, [ifExists, text = '']) => {
      const name = text.replace(/[`"]/g, '');
      access.demand('DROP', name);
      if (!Object.hasOwn(all, name) && !ifExists) throw new SqlError('database', name);
      if (dialect === 'postgres' && name === database)
        throw new SqlError('invalid', 'cannot drop the currently open database');
      Reflect.deleteProperty(all, name);
      access.dropped(name);
      return done('DROP DATABASE');
    },
  ],
  [
    new RegExp(`^create table (if not exists )?${NAME} ?\\((.*)\\)([^)]*)$`, 'i'),
    (session, [ifNotExists, text = '', body = '', options = '']) => {
      session.access.demand('CREATE', ...session.placeOf(text));
      const [tables, name] = session.locate(text);
      if (session.find(text)) {
        if (ifNotExists) return done('CREATE TABLE');
        throw new SqlError('exists', name);
      }
      const table: Table = { columns: [], rows: [], keys: [] };
      for (const definition of parts(body)) if (definition !== '') define(session, name, table, definition);
      const next = Number(/auto_increment ?= ?(\d+)/i.exec(options)?.[1] ?? 1);
      for (const { sequence } of table.columns) if (sequence) sequence.last = next - 1;
      tables[name] = table;
      session.access.created(...session.placeOf(text));
      return defined('CREATE TABLE', body);
    },
  ],
  [
    /^drop table (if exists )?(.+?)(?: cascade)?$/i,
    (session, [ifExists, names = '']) => {
      for (const text of parts(names)) session.access.demand('DROP', ...session.placeOf(text));
      const missing = parts(names).find((text) => !session.find(text));
      if (missing !== undefined && !ifExists) {
        const [, name] = session.locate(missing);
        throw session.invalid(
          `table "${name}" does not exist`,
          `1051 (42S02): Unknown table '${session.database}.${name}'`,
        );
      }
      for (const text of parts(names)) {
        Reflect.deleteProperty(...session.locate(text));
        session.access.dropped(...session.placeOf(text));
      }
      return done('DROP TABLE');
    },
  ],
  [
    new RegExp(`^alter table (if exists )?(?:only )?${NAME} (.*)$`, 'i'),
    (session, [ifExists, text = '', changes = '']) => {
      if (ifExists && !session.find(text)) return done('ALTER TABLE');
      const table = session.table(text, 'ALTER');
      for (const change of parts(changes)) alter(session, session.locate(text)[1], table, change);
      return defined('ALTER TABLE', changes);
    },
  ],
  [
    new RegExp(
      `^create (unique )?index (?:concurrently )?(if not exists )?(\\S+ )?on ${NAME}(?: using btree)? ?\\(([\\w\`", ]*)\\)$`,
      'i',
    ),
    (session, [unique, ifNotExists, index, text = '', names = '']) => {
      const [table, name, columns] = [
        session.table(text, 'INDEX'),
        session.locate(text)[1],
        parts(names).map(unquoted),
      ];
      const own = unquoted(index ?? [name, ...columns, 'idx'].join('_'));
      if (!ifNotExists || !table.keys.some((key) => key.name === own))
        addKeys(session, name, table, [{ name: own, kind: unique ? 'UNIQUE INDEX' : 'INDEX', columns }]);
      return done('CREATE INDEX');
    },
  ],
  [
    new RegExp(`^drop index (?:concurrently |if exists )*${NAME}`, 'i'),
    (session, [index = '']) => {
      const [tables, name] = session.locate(index);
      for (const [table, { keys }] of Object.entries(tables))
        if (keys.some((key) => key.name === name)) dropKey(session.table(table, 'INDEX'), name);
      return done('DROP INDEX');
    },
  ],
  [
    // A sequence is kept with the column that uses it, so there is nothing to create if it counts from 1.
    new RegExp(`^create sequence ${NAME}(?: as \\w+| start with 1| increment by 1| no \\w+| cache 1)*$`, 'i'),
    (session, [text = '']) => {
      if (sequenceNamed(session, text)) throw new SqlError('exists', session.locate(text)[1]);
      return done('CREATE SEQUENCE');
    },
    'postgres',
  ],
  [
    /^select (?:pg_catalog\.)?setval\(('\d+'), ?(\d+)(?:, ?(true|false))?\)$/i,
    (session, [text = '', value, isUsed = 'true']) => {
      const sequence = sequenceNamed(session, String(session.valueOf(text)));
      if (!sequence) throw new SqlError('beyond', text);
      sequence.last = Number(value) - Number(/^f/i.test(isUsed));
      return { columns: ['setval'], rows: [[Number(value)]] };
    },
    'postgres',
  ],
];
