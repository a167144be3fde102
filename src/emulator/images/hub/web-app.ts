import { Errno, type HttpRequest, type HttpResponse, type Process, type WebApp } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { askRedis } from '../redis/client.ts';
import { AppError, AppServer, text } from '../shared/app-server.ts';
import { FragilePool } from '../sql/fragile-pool.ts';

/**
 * The web application that breaks in on-call incidents. Besides the variables of every `AppServer`, it has these:
 *
 *   SESSION_DIR  a folder in which it writes a file
 *   CACHE_HOST   a Redis server, with CACHE_PASSWORD
 *   INSTANCE     what the page calls this container; its host name by default
 *
 * Its front page and the page of its records use all dependencies. `/health` only tells whether the server runs.
 */
class Server extends AppServer {
  readonly #app: WebApp;
  readonly #version: string;
  readonly #pool: FragilePool | undefined;

  constructor(self: Process, app: WebApp, version: string) {
    super(self);
    this.#app = app;
    this.#version = version;
    this.#pool = app.fragilePool ? new FragilePool(self) : undefined;
  }

  protected override *configure(): Co<void> {
    const { requires = [], megabytes = 0 } = this.#app;
    const missing = requires.find((name) => !this.self.env.get(name));
    if (missing !== undefined) throw new AppError(`${missing} is not set`);
    yield* super.configure();
    if (megabytes > 0) {
      yield* this.log('INFO', 'loading the search index');
      yield* this.self.hold(megabytes * 2 ** 20);
    }
  }

  protected *answer(request: HttpRequest): Co<HttpResponse> {
    const path = request.target.replace(/\?.*/, '');
    const { table = 'items', records } = this.#app;
    const isRecords = records !== undefined && path === `/${records}`;
    if (path === '/health') return text(200, 'ok');
    if (path !== '/' && !isRecords) return text(404, 'Not Found');
    const { env, space } = this.self;
    const instance = env.get('INSTANCE') ?? space.hostname;
    try {
      if (this.#app.bug !== undefined) throw new AppError(this.#app.bug);
      yield* this.#writeSession();
      yield* this.use('cache', 'CACHE_HOST', (host) => this.#countVisit(host));
      if (isRecords) return yield* this.#answerRecords(records, request);
      const names = yield* this.query(`SELECT name FROM ${table}`);
      const items = names && (names.join(', ') || 'nothing to show');
      yield* this.callPayments();
      return text(200, `${this.#app.title} ${this.#version}: ${items ?? 'ok'} (${instance})`);
    } catch (error) {
      if (!(error instanceof AppError)) throw error;
      yield* this.log('ERROR', `${request.method} ${path} failed: ${error.message}`);
      return text(500, `Internal Server Error (${instance})`);
    }
  }

  *#answerRecords(table: string, { method, body }: HttpRequest): Co<HttpResponse> {
    yield* this.callPayments();
    if (method !== 'POST') {
      const references = yield* this.query(`SELECT reference FROM ${table}`, this.#pool);
      return text(200, references?.join('\n') || 'nothing to show');
    }
    const reference = typeof body === 'string' ? body.trim() : '';
    if (!/^.{1,80}$/.test(reference)) return text(400, 'Send a reference: one line of up to 80 characters');
    yield* this.query(`INSERT INTO ${table} (reference) VALUES ('${reference.replaceAll("'", "''")}')`, this.#pool);
    return text(201, `Saved ${reference}`);
  }

  *#writeSession(): Co<void> {
    const folder = this.self.env.get('SESSION_DIR');
    if (!folder) return;
    try {
      const file = yield* this.self.open(`${folder}/session`, 'w');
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
    const password = this.self.env.get('CACHE_PASSWORD');
    const reply = yield* askRedis(this.self, host, 6379, ['INCR', 'visits'], undefined, password);
    if (typeof reply === 'object' && reply && 'error' in reply) throw new AppError(reply.error);
  }
}

export const runWebApp = (self: Process, app: WebApp, version: string, port: number, startsIn = 0): Co<number> =>
  new Server(self, app, version).run(`${app.title} ${version}`, port, startsIn);
