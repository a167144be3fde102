import {
  Errno,
  NetError,
  type HttpRequest,
  type HttpResponse,
  type OwnImage,
  type Process,
  type WebApp,
} from '../../host/index.ts';
import { rfc3339, second, within, type Co } from '../../sim/index.ts';
import { untilSignal } from '../shared/daemon.ts';
import { askRedis } from '../redis/client.ts';
import { askSql } from '../sql/client.ts';
import { FragilePool } from '../sql/fragile-pool.ts';
import { refusal } from '../sql/login.ts';

/*
 * A small web application, the one that breaks in on-call incidents. Its front page uses each dependency that its variables
 * name, and its log says which one failed:
 *
 *   PORT                  the port that it listens on; 8080 by default
 *   SESSION_DIR           a folder in which it writes a file
 *   CACHE_HOST            a Redis server, with CACHE_PASSWORD
 *   DB_HOST               a PostgreSQL server, with DB_NAME, DB_USER and DB_PASSWORD or DB_PASSWORD_FILE
 *   PAYMENTS_URL          another HTTP service
 *   INSTANCE              what the page calls this container; its host name by default
 *
 * The page of its records, if it has any, uses the same dependencies. `/health` only tells whether the server runs.
 */

/** How long it waits for a dependency. */
const dependencyTimeout = 2 * second;

/** A failure that the application logs. */
class AppError extends Error {}

const text = (status: number, body: string): HttpResponse => ({
  status,
  headers: { 'content-type': 'text/plain; charset=utf-8' },
  body: `${body}\n`,
});

class Server {
  readonly #self: Process;
  readonly #app: WebApp;
  readonly #version: string;
  readonly #pool: FragilePool | undefined;
  #dbPassword = '';

  constructor(self: Process, app: WebApp, version: string) {
    this.#self = self;
    this.#app = app;
    this.#version = version;
    this.#pool = app.fragilePool ? new FragilePool(self) : undefined;
  }

  log(level: 'INFO' | 'ERROR' | 'FATAL', message: string): Co<void> {
    return this.#self.printError(`${rfc3339(this.#self.clock.now).slice(0, 19)}Z ${level} ${message}\n`);
  }

  /** @throws AppError if a setting is missing */
  *configure(): Co<void> {
    const self = this.#self;
    const { title, requires = [], megabytes = 0 } = this.#app;
    yield* this.log('INFO', `starting ${title} ${this.#version}`);
    const missing = requires.find((name) => !self.env.get(name));
    if (missing !== undefined) throw new AppError(`${missing} is not set`);
    this.#dbPassword = yield* this.#readPassword();
    if (megabytes > 0) {
      yield* this.log('INFO', 'loading the search index');
      yield* self.hold(megabytes * 2 ** 20);
    }
  }

  /** @throws AppError if the port can't be used */
  *listen(): Co<void> {
    const self = this.#self;
    const port = Number(self.env.get('PORT') ?? 8080);
    if (!Number.isInteger(port) || port < 1 || port > 65_535) throw new AppError('PORT is not a port number');
    try {
      self.serve(port, (request) => this.#answer(request));
    } catch (error) {
      throw error instanceof NetError ? new AppError(`cannot listen on port ${port}: ${error.fault}`) : error;
    }
    yield* this.log('INFO', `listening on port ${port}`);
  }

  *#readPassword(): Co<string> {
    const self = this.#self;
    const path = self.env.get('DB_PASSWORD_FILE');
    if (!path) return self.env.get('DB_PASSWORD') ?? '';
    try {
      const file = yield* self.open(path, 'r');
      const password = yield* self.readAll(file);
      file.close();
      return password.replace(/\n$/, '');
    } catch (error) {
      throw error instanceof Errno ? new AppError(`cannot read ${path}: ${error.message}`) : error;
    }
  }

  *#answer(request: HttpRequest): Co<HttpResponse> {
    const path = request.target.replace(/\?.*/, '');
    const { table = 'items', records } = this.#app;
    const isRecords = records !== undefined && path === `/${records}`;
    if (path === '/health') return text(200, 'ok');
    if (path !== '/' && !isRecords) return text(404, 'Not Found');
    const { env, space } = this.#self;
    const instance = env.get('INSTANCE') ?? space.hostname;
    try {
      if (this.#app.bug !== undefined) throw new AppError(this.#app.bug);
      yield* this.#writeSession();
      yield* this.#use('cache', 'CACHE_HOST', (host) => this.#countVisit(host));
      if (isRecords) return yield* this.#answerRecords(records, request);
      const names = yield* this.#query(`SELECT name FROM ${table}`);
      const items = names && (names.join(', ') || 'nothing to show');
      yield* this.#use('payments', 'PAYMENTS_URL', (url) => this.#call(url));
      return text(200, `${this.#app.title} ${this.#version}: ${items ?? 'ok'} (${instance})`);
    } catch (error) {
      if (!(error instanceof AppError)) throw error;
      yield* this.log('ERROR', `${request.method} ${path} failed: ${error.message}`);
      return text(500, `Internal Server Error (${instance})`);
    }
  }

  *#answerRecords(table: string, { method, body }: HttpRequest): Co<HttpResponse> {
    yield* this.#use('payments', 'PAYMENTS_URL', (url) => this.#call(url));
    if (method !== 'POST') {
      const references = yield* this.#query(`SELECT reference FROM ${table}`, this.#pool);
      return text(200, references?.join('\n') || 'nothing to show');
    }
    const reference = typeof body === 'string' ? body.trim() : '';
    if (!/^.{1,80}$/.test(reference)) return text(400, 'Send a reference: one line of up to 80 characters');
    yield* this.#query(`INSERT INTO ${table} (reference) VALUES ('${reference.replaceAll("'", "''")}')`, this.#pool);
    return text(201, `Saved ${reference}`);
  }

  /** Returns the first column of the result; undefined if the application has no database. */
  #query(sql: string, pool?: FragilePool): Co<string[] | undefined> {
    return this.#use('database', 'DB_HOST', (host) => this.#askDatabase(host, sql, pool));
  }

  /** Uses a dependency if its variable is set, and names it in the error. */
  *#use<T>(name: string, variable: string, work: (address: string) => Co<T>): Co<T | undefined> {
    const address = this.#self.env.get(variable);
    if (!address) return undefined;
    try {
      return yield* within(this.#self.clock, work(address), dependencyTimeout, () => {
        throw new NetError('connection timed out');
      });
    } catch (error) {
      if (error instanceof NetError) throw new AppError(`${name} at ${address}: ${error.fault}`);
      throw error instanceof AppError ? new AppError(`${name} at ${address}: ${error.message}`) : error;
    }
  }

  *#writeSession(): Co<void> {
    const folder = this.#self.env.get('SESSION_DIR');
    if (!folder) return;
    try {
      const file = yield* this.#self.open(`${folder}/session`, 'w');
      try {
        yield* file.write('visitor\n');
      } finally {
        file.close();
      }
    } catch (error) {
      throw error instanceof Errno ? new AppError(`cannot write ${folder}/session: ${error.message}`) : error;
    }
  }

  *#countVisit(host: string): Co<void> {
    const password = this.#self.env.get('CACHE_PASSWORD');
    const reply = yield* askRedis(this.#self, host, 6379, ['INCR', 'visits'], undefined, password);
    if (typeof reply === 'object' && reply && 'error' in reply) throw new AppError(reply.error);
  }

  *#askDatabase(host: string, sql: string, pool?: FragilePool): Co<string[]> {
    const { env } = this.#self;
    const user = env.get('DB_USER') ?? 'postgres';
    const login = { user, password: this.#dbPassword, database: env.get('DB_NAME') ?? user };
    const request = { ...login, text: sql };
    const answer = yield* pool ? pool.ask(host, 5432, request) : askSql(this.#self, host, 5432, request);
    if (answer === 'broken') throw new AppError('pool is unusable: an idle connection was reset by peer');
    if (typeof answer === 'string') throw new NetError(answer);
    // Another kind of server listens there.
    if (typeof answer !== 'object') throw new AppError('unexpected response');
    if ('refused' in answer)
      throw new AppError(refusal({ ...login, host, port: 5432 }, answer.refused).replace(/^.*?failed: /, ''));
    if (answer.error) throw new AppError(`relation "${answer.error.subject}" does not exist`);
    const [result] = answer.results;
    return result && 'rows' in result ? result.rows.map(([cell]) => String(cell)) : [];
  }

  *#call(url: string): Co<void> {
    const [, host, port = '80', target = '/'] = /^http:\/\/([\w.-]+)(?::(\d+))?(\/\S*)?$/.exec(url) ?? [];
    if (host === undefined) throw new AppError('not an http:// address');
    const { status } = yield* this.#self.request(`tcp://${host}:${port}`, { method: 'GET', target, headers: { host } });
    if (status >= 400) throw new AppError(`status ${status}`);
  }
}

/** Runs the application until SIGTERM. It exits with 1 if it can't start. */
export function* runWebApp(self: Process, app: WebApp, version: string, { startsIn = 0 }: OwnImage): Co<number> {
  const server = new Server(self, app, version);
  try {
    yield* server.configure();
    if (startsIn > 0) {
      yield* server.log('INFO', `warming up, which takes about ${startsIn} s`);
      if (yield* within(self.clock, untilSignal(self), startsIn * second, () => undefined)) return 0;
    }
    yield* server.listen();
  } catch (error) {
    if (!(error instanceof AppError)) throw error;
    yield* server.log('FATAL', error.message);
    return 1;
  }
  yield* untilSignal(self);
  return 0;
}
