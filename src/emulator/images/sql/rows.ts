import { converted, defaultOf } from './columns.ts';
import { done, isNumeric, NAME, parts, SqlError, unquoted } from './model.ts';
import type { Cell, Column, Privilege, Result, Table } from './model.ts';
import { unescaped, type Session, type Statement } from './session.ts';

/* The statements that change rows, and the conditions that choose them. */

export type Row = Cell[];

export function placeOf(session: Session, { columns }: Table, text: string): number {
  const at = columns.findIndex(({ name }) => name === unquoted(text));
  if (at < 0) throw session.unknown(text);
  return at;
}

/** A value in a condition or an assignment, where the real servers also accept a column. */
function operandOf(session: Session, { columns }: Table, text: string): Cell {
  if (columns.some(({ name }) => name === unquoted(text))) throw new SqlError('beyond', text);
  return session.valueOf(text);
}

export function compare(column: Column, a: Cell, b: Cell): number {
  const [left, right] = isNumeric(column) ? [Number(a), Number(b)] : [String(a), String(b)];
  return left < right ? -1 : Number(left !== right);
}

export function whereOf(session: Session, table: Table, text: string | undefined): (row: Row) => boolean {
  const tests = (text?.split(/ and /i) ?? []).map((clause) => {
    const [, name = '', sign, value = ''] = /^([`"]?\w+[`"]?) ?(<>|[!<>]?=|<|>) ?(.+)$/.exec(clause) ?? [];
    if (sign === undefined) throw new SqlError('beyond', clause);
    const at = placeOf(session, table, name);
    const column = table.columns[at]!;
    const given = operandOf(session, table, value);
    const wanted = column.type === 'boolean' ? converted(session, column, given) : given;
    const signs = sign.replace('!=', '<>');
    return (row: Row) => {
      const cell = row[at] ?? null;
      return cell !== null && wanted !== null && signs.includes('<=>'.charAt(compare(column, cell, wanted) + 1));
    };
  });
  return (row) => tests.every((test) => test(row));
}

/** Throws if one of the `changed` rows has the same key as another, or as one of `rows`. NULL equals nothing. */
export function checkKeys({ columns, keys }: Table, rows: readonly Row[], changed: readonly Row[]): void {
  for (const key of keys.filter(({ kind }) => /^(PRIMARY|UNIQUE)/.test(kind))) {
    const places = key.columns.map((column) => columns.findIndex(({ name }) => name === column));
    const isWhole = (row: Row): boolean => places.every((at) => (row[at] ?? null) !== null);
    const valueIn = (row: Row): string => places.map((at) => row[at]).join('\0');
    const values = changed.filter(isWhole).map(valueIn);
    const taken = new Set(values);
    if (taken.size < values.length || rows.some((row) => taken.has(valueIn(row)) && isWhole(row)))
      throw new SqlError('duplicate', key.name);
  }
}

function checkRequired(session: Session, table: string, { name, required }: Column, cell: Cell): Cell {
  if (cell !== null || !required) return cell;
  throw session.invalid(
    `null value in column "${name}" of relation "${session.locate(table)[1]}" violates not-null constraint`,
    `1048 (23000): Column '${name}' cannot be null`,
  );
}

/** Adds rows, in which undefined stands for the default value. Returns their number. */
function insert(session: Session, name: string, names: string | undefined, given: (Cell | undefined)[][]): number {
  const table = session.table(name, 'INSERT');
  const places = names ? parts(names).map((each) => placeOf(session, table, each)) : [...table.columns.keys()];
  const isMysql = session.dialect === 'mysql';
  const fresh = given.map((values) => {
    const isLonger = values.length > places.length;
    if (isLonger || (values.length < places.length && (names || isMysql)))
      throw session.invalid(
        `INSERT has more ${isLonger ? 'expressions than target columns' : 'target columns than expressions'}`,
        "1136 (21S01): Column count doesn't match value count at row 1",
      );
    return table.columns.map((column, at) => {
      const value = values[places.indexOf(at)];
      // Only MySQL's counter replaces NULL, and follows the numbers that it is given.
      const counter = isMysql ? column.sequence : undefined;
      const isLeftOut = value === undefined || (counter && value === null);
      if (isLeftOut && column.sequence && !column.sequence.isIdentity)
        session.access.demandSequences('USAGE', ...session.placeOf(name), column.sequence.name);
      const cell = isLeftOut ? defaultOf(session, column) : converted(session, column, value);
      if (counter) counter.last = Math.max(counter.last, Number(cell));
      return checkRequired(session, name, column, cell);
    });
  });
  checkKeys(table, table.rows, fresh);
  for (const row of fresh) table.rows.push(row);
  return fresh.length;
}

/** Runs `COPY … FROM stdin;` with the lines of data after it; undefined for any other statement. */
export function copy(session: Session, text: string): Result | undefined {
  const [, name, names, data = ''] =
    new RegExp(`^copy ${NAME} ?(?:\\(([^)]*)\\) ?)?from stdin\\s*;.*\\r?\\n([^]*)\\\\\\.$`, 'i').exec(text) ?? [];
  if (name === undefined) return undefined;
  const lines = data.split(/\r?\n/).slice(0, -1);
  const rows = lines.map((line) => line.split('\t').map((field) => (field === '\\N' ? null : unescaped(field))));
  return done('COPY', insert(session, name, names, rows));
}

/** A condition reads rows, which needs a privilege of its own. */
const toRead = (where: string | undefined): Privilege[] => (where === undefined ? [] : ['SELECT']);

export const rowStatements: readonly Statement[] = [
  [
    new RegExp(`^insert into ${NAME} ?(?:\\(([^)]*)\\))? ?values ?(.*)$`, 'i'),
    (session, [name = '', names, values = '']) => {
      session.table(name, 'INSERT');
      const rows = parts(values).map((row) => {
        if (!/^\((?:[^()]|\(\))*\)$/.test(row)) throw new SqlError('beyond', row);
        return parts(row.slice(1, -1)).map((text) => (/^default$/i.test(text) ? undefined : session.valueOf(text)));
      });
      return done('INSERT 0', insert(session, name, names, rows));
    },
  ],
  [
    new RegExp(`^delete from ${NAME}(?: where (.*))?$`, 'i'),
    (session, [name = '', where]) => {
      const table = session.table(name, 'DELETE', ...toRead(where));
      const isGone = whereOf(session, table, where);
      const before = table.rows.length;
      table.rows = table.rows.filter((row) => !isGone(row));
      return done('DELETE', before - table.rows.length);
    },
  ],
  [
    new RegExp(`^truncate (?:table )?${NAME}$`, 'i'),
    (session, [name = '']) => {
      const table = session.table(name, 'TRUNCATE');
      table.rows = [];
      if (session.dialect === 'mysql') for (const { sequence } of table.columns) if (sequence) sequence.last = 0;
      return done('TRUNCATE TABLE');
    },
  ],
  [
    new RegExp(`^update ${NAME} set (.*?)(?: where (.*))?$`, 'i'),
    (session, [name = '', changes = '', where]) => {
      const table = session.table(name, 'UPDATE', ...toRead(where));
      const test = whereOf(session, table, where);
      const wanted = parts(changes).map((change) => {
        const [target = '', value = ''] = change.split(/ ?= ?(.*)/);
        const at = placeOf(session, table, target);
        const column = table.columns[at]!;
        if (/^default$/i.test(value)) throw new SqlError('beyond', value);
        const cell = converted(session, column, operandOf(session, table, value));
        return [at, checkRequired(session, name, column, cell)] as const;
      });
      const rows = table.rows.filter(test);
      checkKeys(
        table,
        table.rows.filter((row) => !test(row)),
        rows.map((row) => wanted.reduce((next, [at, value]) => next.with(at, value), row)),
      );
      for (const row of rows) for (const [at, value] of wanted) row[at] = value;
      return done('UPDATE', rows.length);
    },
  ],
];
