import { isNumeric, type Cell, type Column, type Key, type Table } from './model.ts';

/* The text of backups, laid out as by pg_dump 15 and mysqldump 8.4. Real servers can load it too. */

export type Tables = readonly (readonly [name: string, table: Table])[];

export interface DumpOptions {
  readonly hasSchema: boolean;
  readonly hasData: boolean;
}

export interface PostgresOptions extends DumpOptions {
  /** A table's owner. Undefined leaves it out. */
  readonly ownerOf: (table: string) => string | undefined;
  /** The privileges on a table or on its sequences, as pairs such as `SELECT,INSERT` and a role. */
  readonly grantsOn: (kind: 'table' | 'sequence', table: string) => readonly (readonly [string, string])[];
  readonly rows: 'copy' | 'inserts' | 'column inserts';
  readonly clean: 'no' | 'always' | 'if exists';
}

const escapes: Readonly<Record<string, string>> = { '\n': 'n', '\r': 'r', '\t': 't', '\0': '0' };
const escaped = (cell: Cell, special: RegExp): string =>
  String(cell).replace(special, (char) => `\\${escapes[char] ?? char}`);

/** Quotes the reserved words that people use as names. */
const named = (name: string): string =>
  /^(user|order|group|table|desc|end|from|to|limit|default|check|column|primary|unique)$|[^a-z\d_]/.test(name)
    ? `"${name}"`
    : name;

function postgresLiteral(cell: Cell, column: Column): string {
  if (cell === null) return 'NULL';
  if (column.type === 'boolean') return String(cell === 't');
  return isNumeric(column) ? String(cell) : `'${String(cell).replaceAll("'", "''")}'`;
}

function postgresRows(table: string, { columns, rows }: Table, form: PostgresOptions['rows']): string {
  const names = ` (${columns.map(({ name }) => named(name)).join(', ')})`;
  if (form === 'copy') {
    const lines = rows.map((row) =>
      row.map((cell) => (cell === null ? '\\N' : escaped(cell, /[\\\n\r\t]/g))).join('\t'),
    );
    return [`COPY ${table}${names} FROM stdin;`, ...lines, '\\.'].join('\n');
  }
  const values = (row: Cell[]): string => row.map((cell, at) => postgresLiteral(cell, columns[at]!)).join(', ');
  return rows
    .map((row) => `INSERT INTO ${table}${form === 'inserts' ? '' : names} VALUES (${values(row)});`)
    .join('\n');
}

const settings = `SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;
`;

/** The kinds of entries in the order of a dump. Keys come after the data. */
const stages = [
  /^(TABLE|SEQUENCE( OWNED BY)?)$/,
  /^DEFAULT/,
  /DATA$/,
  /SET$/,
  /^(CHECK )?CONSTRAINT/,
  /^INDEX/,
  /^FK/,
  /^ACL/,
];

interface Entry {
  readonly name: string;
  readonly type: string;
  readonly sql: string;
  /** The statement that removes it; `?` marks the places for IF EXISTS. */
  readonly drop?: string;
}

function keyEntry(name: string, table: string, key: Key): Entry {
  const columns = `(${key.columns.map(named).join(', ')})`;
  if (key.kind.endsWith('INDEX')) {
    const sql = `CREATE ${key.kind} ${key.name} ON ${table} USING btree ${columns};`;
    return { name: key.name, type: 'INDEX', sql, drop: `DROP INDEX ?public.${key.name};` };
  }
  return {
    name: `${name} ${key.name}`,
    type: `${key.kind === 'CHECK' ? 'CHECK ' : key.text ? 'FK ' : ''}CONSTRAINT`,
    sql: `ALTER TABLE ONLY ${table}\n    ADD CONSTRAINT ${key.name} ${key.text ?? `${key.kind} ${columns}`};`,
    drop: `ALTER TABLE ?ONLY ${table} DROP CONSTRAINT ?${key.name};`,
  };
}

function* entriesOf(name: string, content: Table, { ownerOf, grantsOn, rows }: PostgresOptions): Generator<Entry> {
  const owner = ownerOf(name);
  const table = `public.${named(name)}`;
  const owned = (what: string): string =>
    owner === undefined ? '' : `\n\n\nALTER TABLE ${what} OWNER TO ${named(owner)};`;
  const granted = (kind: 'table' | 'sequence', own: string): Entry[] => {
    const what = kind.toUpperCase();
    const lines = grantsOn(kind, name).map(
      ([privileges, role]) =>
        `GRANT ${privileges} ON ${what} public.${named(own)} TO ${role === 'public' ? 'PUBLIC' : named(role)};`,
    );
    return lines.length > 0 ? [{ name: `${what} ${own}`, type: 'ACL', sql: lines.join('\n') }] : [];
  };
  yield* granted('table', name);
  const columns = content.columns.map(
    (each) =>
      `    ${named(each.name)} ${each.type}${each.fallback ? ` DEFAULT ${each.fallback}` : ''}${each.required ? ' NOT NULL' : ''}`,
  );
  const sql = `CREATE TABLE ${table} (\n${columns.join(',\n')}\n);${owned(table)}`;
  yield { name, type: 'TABLE', sql, drop: `DROP TABLE ?${table};` };
  yield { name, type: 'TABLE DATA', sql: postgresRows(table, content, rows) };
  for (const { name: column, type, sequence } of content.columns) {
    if (!sequence) continue;
    const [own, full] = [sequence.name, `public.${sequence.name}`];
    yield* granted('sequence', own);
    const rules = [
      ...(type === 'bigint' ? [] : [`AS ${type}`]),
      'START WITH 1',
      'INCREMENT BY 1',
      'NO MINVALUE',
      'NO MAXVALUE',
    ];
    const created = `${[`CREATE SEQUENCE ${full}`, ...rules, 'CACHE 1'].join('\n    ')};${owned(full)}`;
    yield { name: own, type: 'SEQUENCE', sql: created, drop: `DROP SEQUENCE ?${full};` };
    yield { name: own, type: 'SEQUENCE OWNED BY', sql: `ALTER SEQUENCE ${full} OWNED BY ${table}.${named(column)};` };
    yield {
      name: `${name} ${column}`,
      type: 'DEFAULT',
      sql: `ALTER TABLE ONLY ${table} ALTER COLUMN ${named(column)} SET DEFAULT nextval('${full}'::regclass);`,
      drop: `ALTER TABLE ?${table} ALTER COLUMN ${named(column)} DROP DEFAULT;`,
    };
    const value = `${Math.max(1, sequence.last)}, ${sequence.last > 0}`;
    yield { name: own, type: 'SEQUENCE SET', sql: `SELECT pg_catalog.setval('${full}', ${value});` };
  }
  for (const key of content.keys.toSorted((a, b) => (a.name < b.name ? -1 : 1))) yield keyEntry(name, table, key);
}

export function postgresDump(tables: Tables, version: string, options: PostgresOptions): string {
  const { hasSchema, hasData, clean, ownerOf } = options;
  const all = tables.flatMap(([name, table]) =>
    [...entriesOf(name, table, options)].map((entry) => ({ ...entry, owner: ownerOf(name) ?? '-' })),
  );
  const entries = stages
    .flatMap((stage) => all.filter(({ type }) => stage.test(type)))
    .filter(({ type }) => (/(DATA|SET)$/.test(type) ? hasData : hasSchema));
  const drops = (clean === 'no' ? [] : entries.toReversed()).map(({ drop }) =>
    drop ? `${drop.replaceAll('?', clean === 'always' ? '' : 'IF EXISTS ')}\n` : '',
  );
  return [
    '--\n-- PostgreSQL database dump\n--\n\n',
    `-- Dumped from database version ${version}\n-- Dumped by pg_dump version ${version}\n\n${settings}\n`,
    ...drops,
    hasSchema && entries.length > 0
      ? "SET default_tablespace = '';\n\nSET default_table_access_method = heap;\n\n"
      : '',
    ...entries.map(
      ({ name, type, sql, owner }) =>
        `--\n-- ${type === 'TABLE DATA' ? 'Data for ' : ''}Name: ${name}; Type: ${type}; Schema: public; Owner: ${owner}\n--\n\n${sql}\n\n${/ OWNER TO \S+$/.test(sql) ? '' : '\n'}`,
    ),
    '--\n-- PostgreSQL database dump complete\n--\n\n',
  ].join('');
}

/** The layout of emulator 0.5.0 and earlier: no types, no schema in the names, and always one INSERT for each row. */
export function olderPostgresDump(tables: Tables, { hasSchema, clean }: PostgresOptions): string {
  const texts = tables.map(([name, { columns, keys, rows }]) => {
    const definitions = [
      ...columns.map((column) => `${column.name} text`),
      ...keys
        .filter(({ kind }) => kind === 'PRIMARY KEY' || kind === 'UNIQUE')
        .map((key) => `CONSTRAINT ${key.name} ${key.kind} (${key.columns.join(', ')})`),
    ];
    const drop = clean === 'no' ? '' : `DROP TABLE IF EXISTS ${name};\n`;
    const schema = hasSchema ? `${drop}CREATE TABLE ${name} (\n    ${definitions.join(',\n    ')}\n);\n` : '';
    return `\n${schema}${postgresRows(name, { columns, keys, rows }, 'inserts')}${rows.length > 0 ? '\n' : ''}`;
  });
  return `--\n-- PostgreSQL database dump\n--\n${texts.join('')}\n--\n-- PostgreSQL database dump complete\n--\n\n`;
}

function mysqlColumn({ name, type, required, fallback, sequence }: Column): string {
  const usual = required || /text|blob/.test(type) ? '' : ' DEFAULT NULL';
  return `\`${name}\` ${type}${required ? ' NOT NULL' : ''}${fallback ? ` DEFAULT ${fallback}` : usual}${sequence ? ' AUTO_INCREMENT' : ''}`;
}

function mysqlKey({ name, kind, columns, text }: Key): string {
  if (text !== undefined) return text;
  const start = kind === 'PRIMARY KEY' ? kind : `${kind === 'INDEX' ? '' : 'UNIQUE '}KEY \`${name}\``;
  return `${start} (${columns.map((column) => `\`${column}\``).join(',')})`;
}

export function mysqlTable(name: string, { columns, rows, keys }: Table, { hasSchema, hasData }: DumpOptions): string {
  const table = `\`${name}\``;
  const last = columns.find(({ sequence }) => sequence)?.sequence?.last ?? 0;
  const definitions = [...columns.map(mysqlColumn), ...keys.map(mysqlKey)].join(',\n  ');
  const literal = (cell: Cell, at: number): string =>
    cell === null ? 'NULL' : isNumeric(columns[at]!) ? String(cell) : `'${escaped(cell, /[\\\n\r\0'"]/g)}'`;
  const values = rows.map((row) => `(${row.map(literal).join(',')})`).join(',');
  const schema = `
--
-- Table structure for table ${table}
--

DROP TABLE IF EXISTS ${table};
CREATE TABLE ${table} (
  ${definitions}
) ENGINE=InnoDB${last > 0 ? ` AUTO_INCREMENT=${last + 1}` : ''} DEFAULT CHARSET=utf8mb4;
`;
  const data = `
--
-- Dumping data for table ${table}
--

LOCK TABLES ${table} WRITE;
${values && `INSERT INTO ${table} VALUES ${values};\n`}UNLOCK TABLES;
`;
  return (hasSchema ? schema : '') + (hasData ? data : '');
}
