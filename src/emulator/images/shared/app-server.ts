import { Errno, NetError, type HttpRequest, type HttpResponse, type Process } from '../../host/index.ts';
import { rfc3339, second, within, type Co } from '../../sim/index.ts';
import { askSql } from '../sql/client.ts';
import type { FragilePool } from '../sql/fragile-pool.ts';
import { untilSignal } from './daemon.ts';

/** How long it waits for a dependency. */
const dependencyTimeout = 2 * second;

/** A failure that the application logs. */
export class AppError extends Error {}

export const text = (status: number, body: string): HttpResponse => ({
  status,
  headers: { 'content-type': 'text/plain; charset=utf-8' },
  body: `${body}\n`,
});

/**
 * What the web applications of incidents and of the course's shop have in common. They use each dependency that their
 * variables name, and log which one has failed:
 *
 *   PORT          the port to listen on
 *   DB_HOST       a PostgreSQL server, with DB_NAME, DB_USER and DB_PASSWORD or DB_PASSWORD_FILE
 *   PAYMENTS_URL  another HTTP service
 */
export abstract class AppServer {
  protected readonly self: Process;
  #dbPassword = '';

  constructor(self: Process) {
    this.self = self;
  }

  /** Runs until SIGTERM, and returns the exit status, which is 1 if it can't start. */
  *run(name: string, defaultPort: number, warmUpSeconds: number): Co<number> {
    const { self } = this;
    try {
      yield* this.log('INFO', `starting ${name}`);
      yield* this.configure();
      if (warmUpSeconds > 0) {
        yield* this.log('INFO', `warming up, which takes about ${warmUpSeconds} s`);
        if (yield* within(self.clock, untilSignal(self), warmUpSeconds * second, () => undefined)) return 0;
      }
      yield* this.#listen(Number(self.env.get('PORT') ?? defaultPort));
    } catch (error) {
      if (!(error instanceof AppError)) throw error;
      yield* this.log('FATAL', error.message);
      return 1;
    }
    yield* untilSignal(self);
    return 0;
  }

  protected abstract answer(request: HttpRequest): Co<HttpResponse>;

  /** @throws AppError if a setting is wrong */
  protected *configure(): Co<void> {
    const { env } = this.self;
    const path = env.get('DB_PASSWORD_FILE');
    this.#dbPassword = path ? (yield* this.read(path)).replace(/\n$/, '') : (env.get('DB_PASSWORD') ?? '');
  }

  protected log(level: 'INFO' | 'ERROR' | 'FATAL', message: string): Co<void> {
    return this.self.printError(`${rfc3339(this.self.clock.now).slice(0, 19)}Z ${level} ${message}\n`);
  }

  protected *read(path: string): Co<string> {
    try {
      const file = yield* this.self.open(path, 'r');
      const content = yield* this.self.readAll(file);
      file.close();
      return content;
    } catch (error) {
      throw error instanceof Errno ? new AppError(`cannot read ${path}: ${error.message}`) : error;
    }
  }

  /** Returns the body of the answer; undefined if the application has no payment service. */
  protected callPayments(): Co<unknown> {
    return this.use('payments', 'PAYMENTS_URL', (url) => this.#call(url));
  }

  /** Returns the first column of the last result; undefined if the application has no database. */
  protected query(sql: string, pool?: FragilePool): Co<string[] | undefined> {
    return this.use('database', 'DB_HOST', (host) => this.#askDatabase(host, sql, pool));
  }

  /** Uses a dependency if its variable is set, and names it in the error. */
  protected *use<T>(name: string, variable: string, work: (address: string) => Co<T>): Co<T | undefined> {
    const address = this.self.env.get(variable);
    if (!address) return undefined;
    try {
      return yield* within(this.self.clock, work(address), dependencyTimeout, () => {
        throw new NetError('connection timed out');
      });
    } catch (error) {
      if (error instanceof NetError) throw new AppError(`${name} at ${address}: ${error.fault}`);
      throw error instanceof AppError ? new AppError(`${name} at ${address}: ${error.message}`) : error;
    }
  }

  *#listen(port: number): Co<void> {
    if (!Number.isInteger(port) || port < 1 || port > 65_535) throw new AppError('PORT is not a port number');
    try {
      this.self.serve(port, (request) => this.answer(request));
    } catch (error) {
      throw error instanceof NetError ? new AppError(`cannot listen on port ${port}: ${error.fault}`) : error;
    }
    yield* this.log('INFO', `listening on port ${port}`);
  }

  *#askDatabase(host: string, sql: string, pool?: FragilePool): Co<string[]> {
    const { env } = this.self;
    const user = env.get('DB_USER') ?? 'postgres';
    const login = { user, password: this.#dbPassword, database: env.get('DB_NAME') ?? user };
    const request = { ...login, text: sql };
    const answer = yield* pool ? pool.ask(host, 5432, request) : askSql(this.self, host, 5432, request);
    if (answer === 'broken') throw new AppError('pool is unusable: an idle connection was reset by peer');
    if (typeof answer === 'string') throw new NetError(answer);
    // Another kind of server listens there.
    if (typeof answer !== 'object') throw new AppError('unexpected response');
    if ('refused' in answer) throw new AppError(answer.refused);
    if (answer.error?.kind === 'denied') throw new AppError(answer.error.subject);
    if (answer.error?.kind === 'column') throw new AppError(`column "${answer.error.subject}" does not exist`);
    if (answer.error) throw new AppError(`relation "${answer.error.subject}" does not exist`);
    const result = answer.results.at(-1);
    return result && 'rows' in result ? result.rows.map(([cell]) => String(cell)) : [];
  }

  *#call(url: string): Co<unknown> {
    const [, host, port = '80', target = '/'] = /^http:\/\/([\w.-]+)(?::(\d+))?(\/\S*)?$/.exec(url) ?? [];
    if (host === undefined) throw new AppError('not an http:// address');
    const { status, body } = yield* this.self.request(`tcp://${host}:${port}`, {
      method: 'GET',
      target,
      headers: { host },
    });
    if (status >= 400) throw new AppError(`status ${status}`);
    return body;
  }
}
