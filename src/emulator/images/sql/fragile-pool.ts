import { NetError, type Process } from '../../host/index.ts';
import { exchange, type Connection } from '../../net/index.ts';
import type { Co } from '../../sim/index.ts';
import type { SqlAnswer, SqlRequest } from './server.ts';

/**
 * A pool of database connections with a common flaw: it replaces those that the server has closed, but doesn't recover
 * when one that looked open turns out to be dead.
 */
export class FragilePool {
  readonly #self: Process;
  #idle: Connection[] = [];
  #isBroken = false;

  constructor(self: Process) {
    this.#self = self;
  }

  /** Returns `broken` once a connection from the pool has failed. Throws NetError if a new one fails. */
  *ask(host: string, port: number, body: SqlRequest): Co<SqlAnswer | 'broken'> {
    if (this.#isBroken) return 'broken';
    const self = this.#self;
    this.#idle = this.#idle.filter(({ open }) => open);
    const reused = this.#idle.pop();
    const connection = reused ?? (yield* self.connect(host, port));
    connection.setKeepAlive();
    try {
      const response = yield* exchange(self.clock, connection, { method: 'SQL', target: '/', headers: {}, body }, true);
      this.#idle.push(connection);
      return response.body as SqlAnswer;
    } catch (error) {
      if (!reused || !(error instanceof NetError)) throw error;
      this.#isBroken = true;
      return 'broken';
    }
  }
}
