/* The interface of the class server's database. SQLite and PostgreSQL implement it, with the same statements. */

export type Value = string | number | null;

/** `$1` stands for the first value. */
export interface Statement {
  readonly sql: string;
  readonly values: readonly Value[];
  /** See `condition`. */
  readonly isCondition?: boolean;
}

/** What changed in a class: its learners' rows, the teacher's actions, or the links that it has withdrawn. */
export interface Change {
  readonly code: string;
  readonly what: 'rows' | 'actions' | 'withdrawals';
}

/** A learner's token or a class's keys being replaced. `from` and `to` are hashes. */
export type Withdrawal = Readonly<Record<'code' | 'from' | 'to', string>> &
  ({ readonly learner: string } | Readonly<Record<'assistantSalt' | 'assistantHash', string | null>>);

/** `at` is in milliseconds since 1970. */
export type NotedWithdrawal = Withdrawal & { readonly id: string; readonly at: number };

export interface Database {
  /** Records it outside the database, where there is a place for that. */
  readonly noteWithdrawal?: (change: NotedWithdrawal) => void;
  readonly read: <Row>(sql: string, ...values: readonly Value[]) => Promise<Row[]>;
  /**
   * Writes all statements or none. Once they are on the disk, the promise resolves and all servers of the database are
   * notified. Writes that name the same class in `changes` run one after another, even on different servers.
   * @returns false if nothing was written because the first statement is a `condition` that changed no row
   */
  readonly write: (statements: readonly Statement[], changes?: readonly Change[]) => Promise<boolean>;
  /** Overwrites what was deleted, as far as the database can: it may still stand in its files. */
  readonly purge: () => Promise<void>;
  /** Calls the listener for changes by any server of the database; with undefined when some may have been missed. */
  readonly listen: (listener: (changes: readonly Change[] | undefined) => void) => void;
  readonly close: () => Promise<void>;
}

export const statement = (sql: string, ...values: readonly Value[]): Statement => ({ sql, values });

/**
 * The first statement of a write that depends on an earlier read. Its `WHERE` checks that what was read still holds,
 * since another request or server may have changed it. If it changes no row, the rest of the write is skipped.
 */
export const condition = (sql: string, ...values: readonly Value[]): Statement => ({ sql, values, isCondition: true });

export const rowsOf = (code: string): Change => ({ code, what: 'rows' });
export const actionsOf = (code: string): Change => ({ code, what: 'actions' });
