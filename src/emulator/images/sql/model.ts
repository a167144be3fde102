/* The data of the SQL servers, and their errors. */

export type Dialect = 'postgres' | 'mysql';

export type Cell = string | number | null;

/** A constraint or an index. Only primary keys and unique ones are enforced. */
export interface Key {
  readonly name: string;
  readonly kind: 'PRIMARY KEY' | 'UNIQUE' | 'UNIQUE INDEX' | 'INDEX' | 'FOREIGN KEY' | 'CHECK';
  readonly columns: readonly string[];
  /** The definition of a foreign key or a check, for dumps. */
  readonly text?: string;
}

export interface Column {
  readonly name: string;
  /** The type as the server's dumps spell it. */
  readonly type: string;
  required?: boolean;
  /** The default value, as SQL. */
  fallback?: string | undefined;
  /** The counter of a serial, identity or AUTO_INCREMENT column. */
  sequence?: { readonly name: string; last: number; readonly isIdentity?: true } | undefined;
}

export interface Table {
  readonly columns: Column[];
  rows: Cell[][];
  keys: Key[];
}

/** The content of a database server, which is also the format of its file. */
export type Databases = Record<string, Record<string, Table>>;

/** The result of one statement: rows, or the command and the number of rows that it changed. */
export type Result =
  | {
      readonly columns: readonly string[];
      /** For computed columns: the expressions as they were written, which MySQL uses as their names. */
      readonly expressions?: readonly string[];
      /** Which columns hold numbers. Decimals are text, so that they keep their digits. */
      readonly numbers?: readonly boolean[];
      readonly rows: readonly (readonly Cell[])[];
    }
  | {
      readonly done: string;
      readonly count: number;
      /** The part of the statement that has no effect here. */
      readonly ignored?: string;
    };

export class SqlError extends Error {
  /** `beyond` means not emulated. The subject of `invalid` and `denied` is the server's whole message. */
  readonly kind:
    | 'syntax'
    | 'table'
    | 'exists'
    | 'database'
    | 'column'
    | 'beyond'
    | 'standby'
    | 'duplicate'
    | 'invalid'
    | 'denied'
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

export type Privilege =
  | 'SELECT'
  | 'INSERT'
  | 'UPDATE'
  | 'DELETE'
  | 'TRUNCATE'
  | 'CREATE'
  | 'DROP'
  | 'ALTER'
  | 'INDEX'
  | 'USE';

/** What the user of a session may do. Without a table, each function is about the database. */
export interface Access {
  /** The functions that depend on the session, such as `current_user`. */
  factsIn: (database: string) => Facts;
  /** Whether lists show it. */
  sees: (database: string, table?: string) => boolean;
  /** Throws SqlError if the user lacks the privilege. */
  demand: (privilege: Privilege, database: string, table?: string) => void;
  demandSequences: (privilege: 'USAGE', database: string, table: string, sequence: string) => void;
  created: (database: string, table?: string) => void;
  dropped: (database: string, table?: string) => void;
}

/** MySQL's sentence about a word that it didn't expect. */
export const syntaxError = (near: string): string =>
  `You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '${near}' at line 1`;

export const done = (what: string, count = 0): Result => ({ done: what, count });

export const isNumeric = ({ type }: Column): boolean =>
  /^((tiny|small|medium|big)?int(eger)?|numeric|decimal|real|double|float)\b(?!.*\[)/.test(type);

/** A table's name in a pattern. */
export const NAME = '((?:"[^"]*"|`[^`]*`|[\\w.])+)';

export const unquoted = (text: string): string => text.trim().replace(/[`"]/g, '').toLowerCase();

/** Splits at commas outside brackets. The text must have no commas in strings. */
export function parts(text: string): string[] {
  const found = [''];
  let depth = 0;
  for (const char of text) {
    depth += Number(char === '(') - Number(char === ')');
    found.push(char === ',' && depth === 0 ? '' : (found.pop() ?? '') + char);
  }
  return found.map((part) => part.trim());
}
