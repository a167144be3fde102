import { SqlError, unquoted, type Cell, type Databases, type Dialect, type Facts } from './model.ts';
import type { Result, Table } from './model.ts';
import { literals } from './script.ts';

/** A kind of statement. Its pattern is matched against the text that `Session.mask` returns. */
export type Statement = readonly [
  pattern: RegExp,
  run: (session: Session, match: readonly (string | undefined)[]) => Result,
  only?: Dialect,
];

const systemTable = /^(pg_|(information|performance)_schema\.|mysql\.|sys\.)/;

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', '0': '\0' };

export const unescaped = (text: string): string => text.replace(/\\([^])/g, (_, char: string) => escapes[char] ?? char);

/** A client's session: the server's databases, and the one in use. */
export class Session {
  readonly all: Databases;
  readonly facts: Facts;
  readonly dialect: Dialect;
  database: string;
  readonly #literals: string[] = [];

  constructor(all: Databases, database: string, facts: Facts, dialect: Dialect) {
    this.all = all;
    this.database = database;
    this.facts = facts;
    this.dialect = dialect;
  }

  /** Puts a text on one line, and replaces each string by a number in quotes, so that patterns can't match inside it. */
  mask(text: string): string {
    const masked = text.replace(
      new RegExp(literals[this.dialect], 'g'),
      (each) => `'${this.#literals.push(each) - 1}'`,
    );
    return masked.trim().replace(/\s+/g, ' ');
  }

  unmask(text: string): string {
    return text.replace(/'(\d+)'/g, (_, n) => this.#literals[Number(n)] ?? '');
  }

  /** The value of a masked literal, or of a function that we know. */
  valueOf(text: string): Cell {
    const word = text.toLowerCase().replace(/^('\d+')::[\w ]+$/, '$1');
    if (/^'\d+'$/.test(word)) {
      const [, prefix, quote = '', body = ''] = /^(e)?(.)(.*).$/is.exec(this.unmask(word)) ?? [];
      if (!prefix && this.dialect === 'postgres') return body.replaceAll("''", "'");
      return body.replace(new RegExp(`\\\\[^]|${quote}${quote}`, 'g'), (pair) =>
        pair[0] === quote ? quote : unescaped(pair),
      );
    }
    if (word === 'null') return null;
    if (/^(true|false)$/.test(word)) return this.dialect === 'mysql' ? Number(word === 'true') : word.charAt(0);
    if (/^[+-]?\d+(\.\d+)?$/.test(word)) return Number.isSafeInteger(Math.trunc(Number(word))) ? Number(word) : word;
    const name = word.replace(/^current_timestamp(\(\))?$/, 'now()');
    if (Object.hasOwn(this.facts, name)) return this.facts[name] ?? null;
    throw this.unknown(text);
  }

  /** The error for an expression that is neither a value nor a column. */
  unknown(text: string): SqlError {
    const isName =
      /^[`"]?\w+[`"]?$/.test(text) && !/^(\d|current_|local|utc_|(session_)?user$|true$|false$|null$)/i.test(text);
    return new SqlError(isName ? 'column' : 'beyond', unquoted(text));
  }

  /** An error in the words of this server. MySQL's begin with their codes, such as `1048 (23000): `. */
  invalid(postgres: string, mysql: string): SqlError {
    return new SqlError('invalid', this.dialect === 'mysql' ? mysql : postgres);
  }

  /** The tables among which a name is looked up, and the name without its database or the default schema. */
  locate(text: string): [tables: Record<string, Table>, name: string] {
    const name = unquoted(text).replace(/^public\./, '');
    const [database = '', own = ''] =
      this.dialect === 'mysql' && name.includes('.') ? name.split('.') : [this.database, name];
    if (systemTable.test(own) || (this.dialect === 'mysql' && systemTable.test(`${database}.`)))
      throw new SqlError('beyond', name);
    if (!Object.hasOwn(this.all, database)) throw new SqlError('database', database);
    return [this.all[database]!, own];
  }

  find(text: string): Table | undefined {
    const [tables, name] = this.locate(text);
    return Object.hasOwn(tables, name) ? tables[name] : undefined;
  }

  table(text = ''): Table {
    const table = this.find(text);
    if (!table) throw new SqlError('table', unquoted(text));
    return table;
  }
}
