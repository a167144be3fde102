import { SqlError, unquoted, type Cell, type Databases, type Dialect, type Facts } from './model.ts';
import type { Access, Privilege, Result, Table } from './model.ts';
import { literals } from './script.ts';

/** A kind of statement. Its pattern is matched against the text that `Session.mask` returns. */
export type Statement<A extends Access = Access> = readonly [
  pattern: RegExp,
  run: (session: Session<A>, match: readonly (string | undefined)[]) => Result,
  only?: Dialect,
];

const systemTable = /^(pg_|(information|performance)_schema\.|mysql\.|sys\.)/;

const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', '0': '\0' };

export const unescaped = (text: string): string => text.replace(/\\([^])/g, (_, char: string) => escapes[char] ?? char);

/** A client's session: the server's databases, and the one in use. */
export class Session<A extends Access = Access> {
  readonly access: A;
  readonly all: Databases;
  readonly facts: Facts;
  readonly dialect: Dialect;
  database: string;
  readonly #literals: string[] = [];

  constructor(all: Databases, database: string, facts: Facts, dialect: Dialect, access: A) {
    this.access = access;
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
    const facts = { ...this.facts, ...this.access.factsIn(this.database) };
    if (Object.hasOwn(facts, name)) return facts[name] ?? null;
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

  /** The database of a table, and its name without that or the default schema. */
  placeOf(text: string): [database: string, name: string] {
    const name = unquoted(text).replace(/^public\./, '');
    const [database = '', own = ''] =
      this.dialect === 'mysql' && name.includes('.') ? name.split('.') : [this.database, name];
    return [database, own];
  }

  /** The tables among which a name is looked up, and the name as `placeOf` returns it. */
  locate(text: string): [tables: Record<string, Table>, name: string] {
    const [database, own] = this.placeOf(text);
    if (systemTable.test(own) || (this.dialect === 'mysql' && systemTable.test(`${database}.`)))
      throw new SqlError('beyond', own);
    if (!Object.hasOwn(this.all, database)) throw new SqlError('database', database);
    return [this.all[database]!, own];
  }

  find(text: string): Table | undefined {
    const [tables, name] = this.locate(text);
    return Object.hasOwn(tables, name) ? tables[name] : undefined;
  }

  /** A table for a statement that needs these privileges on it. */
  table(text: string, ...privileges: Privilege[]): Table {
    for (const privilege of privileges) this.access.demand(privilege, ...this.placeOf(text));
    const table = this.find(text);
    if (!table) throw new SqlError('table', unquoted(text));
    return table;
  }
}
