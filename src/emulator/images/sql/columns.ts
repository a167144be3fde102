import { isNumeric, unquoted, type Cell, type Column, type Dialect } from './model.ts';
import type { Session } from './session.ts';

/* Reads the definitions of columns, and converts values to their types. */

/** Other names of types, and how dumps spell them. */
const spellings: Readonly<Record<Dialect, readonly (readonly [RegExp, string])[]>> = {
  postgres: [
    [/^(int4?|serial4?)\b/, 'integer'],
    [/^(int8|bigserial|serial8)\b/, 'bigint'],
    [/^(int2|smallserial)\b/, 'smallint'],
    [/^varchar\b/, 'character varying'],
    [/^char\b/, 'character'],
    [/^decimal\b/, 'numeric'],
    [/^bool\b/, 'boolean'],
    [/^float8?$/, 'double precision'],
    [/^(time(?:stamp)?)(\(\d\))?$/, '$1$2 without time zone'],
    [/^(time(?:stamp)?)tz(\(\d\))?$/, '$1$2 with time zone'],
  ],
  mysql: [
    [/^integer\b/, 'int'],
    [/^serial$/, 'bigint unsigned'],
    [/^numeric\b/, 'decimal'],
    [/^bool(ean)?$/, 'tinyint(1)'],
  ],
};

/** A word that ends a column's type or default value. */
const option = String.raw`(?= (?:not|null|default|primary|unique|references|check|constraint|generated|auto_increment|collate|comment|character set|on update)\b|$)`;

/** Sets or removes the default value, which may take the next number of a sequence. */
export function setDefault(session: Session, column: Column, text: string | undefined): void {
  const [, sequence] = /^nextval\(('\d+')/i.exec(text ?? '') ?? [];
  const name = sequence && unquoted(String(session.valueOf(sequence))).replace(/^public\./, '');
  if (name !== column.sequence?.name) column.sequence = name === undefined ? undefined : { name, last: 0 };
  column.fallback = name !== undefined || text === undefined || /^null$/i.test(text) ? undefined : session.unmask(text);
}

/** Reads a masked definition such as `id serial primary key`. */
export function columnOf(session: Session, table: string, definition: string): Column {
  const [, word = '', written = '', rest = ''] = new RegExp(`^(\\S+) ?(.*?)${option}(.*)`, 'i').exec(definition) ?? [];
  const declared = written.toLowerCase().replace(/ ?([(,]) ?/g, '$1');
  const type = spellings[session.dialect].reduce((text, [other, usual]) => text.replace(other, usual), declared);
  const column: Column = { name: unquoted(word), type: session.unmask(type) };
  setDefault(session, column, new RegExp(`(?<!by) default (.+?)${option}`, 'i').exec(rest)?.[1]);
  const counts = declared.includes('serial') || / (auto_increment|as identity)\b/i.test(rest);
  const isIdentity = / as identity\b/i.test(rest);
  if (counts) column.sequence = { name: `${table}_${column.name}_seq`, last: 0, ...(isIdentity && { isIdentity }) };
  if (counts || / not null\b/i.test(rest)) column.required = true;
  return column;
}

/** A value as a column stores it. Dates and the rarer types are kept as they were written. Throws SqlError. */
export function converted(session: Session, column: Column, value: Cell): Cell {
  const { name, type } = column;
  if (value === null) return null;
  const text = String(value);
  const [, size, scale = '0'] = /\((\d+)(?:,(\d+))?\)$/.exec(type) ?? [];
  const isWhole = /^\w*int(eger)?\b/.test(type);
  const invalid = (): Error =>
    session.invalid(
      `invalid input syntax for type ${type.replace(/\(.*/, '')}: "${text}"`,
      `1366 (HY000): Incorrect ${isWhole ? 'integer' : 'decimal'} value: '${text}' for column '${name}' at row 1`,
    );
  if (type === 'boolean') {
    if (!/^(t|true|y|yes|on|1|f|false|n|no|off|0)$/i.test(text)) throw invalid();
    return /^([ty1]|on)/i.test(text) ? 't' : 'f';
  }
  if (isNumeric(column)) {
    if (text.trim() === '' || !Number.isFinite(Number(text))) throw invalid();
    if (isWhole) return Number.isSafeInteger(Math.round(Number(text))) ? Math.round(Number(text)) : text;
    return size !== undefined && /^(numeric|decimal)/.test(type) ? Number(text).toFixed(Number(scale)) : Number(text);
  }
  if (/^(var)?char/.test(type) && [...text].length > Number(size))
    throw session.invalid(
      `value too long for type ${type}`,
      `1406 (22001): Data too long for column '${name}' at row 1`,
    );
  return type.endsWith('without time zone') ? text.replace(/(:\d\d(\.\d+)?)\+00$/, '$1') : text;
}

/** The value of a column that a statement leaves out. */
export function defaultOf(session: Session, column: Column): Cell {
  if (column.sequence) return ++column.sequence.last;
  return column.fallback === undefined
    ? null
    : converted(session, column, session.valueOf(session.mask(column.fallback)));
}
