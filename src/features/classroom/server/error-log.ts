import type { Database } from './database.ts';

/** Milliseconds between two reports of one kind. During an outage, every learner's page fails once a second. */
const reportEvery = 60_000;

const messages = {
  read: { failed: 'Cannot read from the database', works: 'Reading from the database works again.' },
  write: { failed: 'Cannot write to the database', works: 'Writing to the database works again.' },
  request: { failed: 'A request failed' },
};

type Kind = keyof typeof messages;

/** Tells the operator of a class server what goes wrong, in at most two lines a minute for each kind of failure. */
export class ErrorLog {
  readonly #write: (line: string) => void;
  readonly #clock: () => number;
  /** For each kind: when it was last reported, the failures since, and whether that report is still the last word. */
  readonly #reports = new Map<Kind, { at: number; failures: number; isOpen: boolean }>();
  /** Errors of the database, which need no second report when they make a request fail. */
  readonly #known = new WeakSet<Error>();

  /** @param clock milliseconds on a clock that never goes back */
  constructor(write: (line: string) => void, clock: () => number = () => performance.now()) {
    this.#write = write;
    this.#clock = clock;
  }

  /** Wraps a database so that its failures are logged, whether a request, a board or the cleanup runs into them. */
  watch(database: Database): Database {
    return {
      ...database,
      read: (sql, ...values) => this.#observe('read', () => database.read(sql, ...values)),
      write: (statements, changes) => this.#observe('write', () => database.write(statements, changes)),
    };
  }

  /** Logs the error that made a request fail, unless it came from the watched database. */
  requestFailed(error: unknown): void {
    if (!(error instanceof Error)) this.#report('request', String(error));
    else if (!this.#known.has(error)) this.#report('request', error.stack ?? error.message);
  }

  async #observe<T>(kind: 'read' | 'write', run: () => Promise<T>): Promise<T> {
    try {
      const result = await run();
      const last = this.#reports.get(kind);
      if (last?.isOpen) {
        last.isOpen = false;
        this.#write(messages[kind].works);
      }
      return result;
    } catch (error) {
      if (error instanceof Error) this.#known.add(error);
      // Only the message: other fields of a database's error can quote what a learner typed.
      const { message, code } = error as { message?: string; code?: string };
      this.#report(kind, message || (code ?? String(error)));
      throw error;
    }
  }

  #report(kind: Kind, reason: string): void {
    const now = this.#clock();
    const last = this.#reports.get(kind);
    if (last) last.failures++;
    if (last && now - last.at < reportEvery) return;
    const count = last && last.failures > 1 ? ` (${last.failures} failures since the last report)` : '';
    this.#reports.set(kind, { at: now, failures: 0, isOpen: true });
    this.#write(`${messages[kind].failed}: ${reason}${count}`);
  }
}
