import type { Process, Program } from '../../host/index.ts';
import {
  exchange,
  NetError,
  opening,
  type Connection,
  type Exchange,
  type HttpHandler,
  type HttpResponse,
  type NetEvent,
} from '../../net/index.ts';
import { second, type Co } from '../../sim/index.ts';
import { untilSignal } from '../shared/daemon.ts';
import { blogPage, type posts } from './blog-page.ts';
import { languageFor } from './shop-words.ts';

/* The programs of the lessons' images; loaded when the first one runs. */

const text = (status: number, body: string): HttpResponse => ({
  status,
  headers: { 'content-type': 'text/plain' },
  body: `${body}\n`,
});

/** Serves port 80 until SIGTERM, then exits at once with 0. */
function* serving(self: Process, handler: HttpHandler): Co<number> {
  self.serve(80, handler);
  yield* untilSignal(self);
  return 0;
}

/**
 * Answers with its version, its container and the client's address, which a proxy in between names; `/health` is 200 while
 * the server is `well`.
 */
function web(version: string, well: (self: Process) => boolean): Program {
  return (self) =>
    serving(self, function* ({ target, headers }, from) {
      const client = headers['x-forwarded-for'] ?? from;
      if (target !== '/health') return text(200, `web ${version} ${self.space.hostname} from ${client}`);
      return well(self) ? text(200, 'ok') : text(500, 'sick');
    });
}

/** `touch /tmp/sick` in the container makes its health check fail. */
const unlessSick = (self: Process): boolean => !self.space.files.exists('/tmp/sick');

/** Approves every payment of `demo/shop`. */
export const pay: Program = (self) =>
  serving(self, function* () {
    return text(200, `approved by ${self.space.hostname}`);
  });

/** The shop's blog, which has the same page at every path. */
const blog =
  (version: keyof typeof posts): Program =>
  (self) =>
    serving(self, function* ({ headers }) {
      const body = blogPage(version, languageFor(headers['accept-language']), self.space.hostname);
      return { status: 200, headers: { 'content-type': 'text/html' }, body };
    });

export const blog10 = blog('1.0');
export const blog11 = blog('1.1');

/** Crashes after 2 s. */
export const crash: Program = function* (self) {
  yield* self.sleep(2 * second);
  yield* self.printError('fatal: cannot go on\n');
  return 1;
};

/** A server that listens only 8 s after it has started. SIGTERM ends it at any time. */
export const slow: Program = function* (self) {
  self.thread(
    (function* () {
      yield* self.sleep(8 * second);
      self.serve(80, function* () {
        return text(200, 'ready');
      });
    })(),
  );
  yield* untilSignal(self);
  return 0;
};

/** Answers 200 while its data service (`$DB`, as `name:port`) can be reached, else 502 with the reason. */
export const api: Program = (self) => {
  const [name = '', port = '6379'] = (self.env.get('DB') ?? 'db:6379').split(':');
  return serving(self, function* () {
    try {
      (yield* self.connect(name, Number(port))).close();
      return text(200, `api ${self.space.hostname} with ${name}`);
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      return text(502, error.message === 'no such host' ? `bad address '${name}'` : `${name}: ${error.message}`);
    }
  });
};

export const web10 = web('1.0', unlessSick);
export const web11 = web('1.1', unlessSick);
export const sick = web('2.0', () => false);

/**
 * Keeps one connection to `$SERVER` (`name:port`), as pools of database connections do, and asks something through it every
 * `$EVERY` seconds. Its log has each answer, and each connection that was lost.
 */
export const pool: Program = function* (self) {
  const [to = '', digits = '80'] = (self.env.get('SERVER') ?? 'api:80').split(':');
  const port = Number(digits);
  const pause = Number(self.env.get('EVERY') ?? 60) * second;
  const { plug } = self.space;
  const note = (outcome: Partial<Exchange> & Pick<Exchange, 'path'>): void => {
    const nothing = { fault: undefined, status: undefined, answer: undefined, server: undefined };
    plug.report({ at: self.clock.now, from: plug.name, to, port, ...nothing, ...outcome });
  };
  let connection: Connection | undefined;
  const asking = function* (): Co<void> {
    for (; ; yield* self.sleep(pause)) {
      try {
        if (!connection) {
          connection = yield* self.connect(to, port);
          connection.setKeepAlive();
          yield* self.print(`connected to ${to}\n`);
        }
        const request = exchange(self.clock, connection, { method: 'GET', target: '/', headers: {} }, true);
        const response = yield* (
          self.clock.trace?.activity<NetEvent>({ kind: 'call', from: plug, to, port })(request) ?? request
        );
        const { path, server } = connection;
        note({ status: response.status, answer: opening(response), path, server });
        yield* self.print(`answer: ${opening(response) ?? ''}\n`);
      } catch (error) {
        if (!(error instanceof NetError)) throw error;
        // An attempt to connect is reported by itself.
        if (connection) note({ fault: error.fault, path: connection.path, server: connection.server });
        yield* self.print(`error: ${error.fault === 'no such host' ? `bad address '${to}'` : error.fault}\n`);
        connection = undefined;
      }
    }
  };
  self.thread(asking());
  yield* untilSignal(self);
  return 0;
};

/** A server that was left in debug mode: it logs `$MEGABYTES` (50) each second. */
export const chatty: Program = (self) =>
  serveAndLog(self, 'DEBUG cache: key session:42 not found, asking the database\n', () =>
    Number(self.env.get('MEGABYTES') ?? 50),
  );

/**
 * The same under a name that gives nothing away, for incidents. If `LOG_LEVEL` is `debug`, it logs 1 GB each second while it
 * starts, which fills a disk before anybody is paged. After that, an emptied log takes about three minutes to fill it again.
 */
export const indexer: Program = function* (self) {
  yield* self.print('INFO waiting for documents\n');
  return yield* serveAndLog(self, 'DEBUG queue is empty, polling again\n', (seconds) => {
    if (self.env.get('LOG_LEVEL') !== 'debug') return 0;
    return seconds < 10 || self.host.olderRules?.has('indexer never slows down') ? 1000 : 35;
  });
};

/**
 * Answers on port 80, and logs one line over and over.
 * @param megabytes how much it logs in the next second, after running for so many
 */
function* serveAndLog(self: Process, line: string, megabytes: (seconds: number) => number): Co<number> {
  self.serve(80, function* () {
    return text(200, 'ready');
  });
  const times = (seconds: number): number => Math.round((megabytes(seconds) * 1_000_000) / line.length);
  self.thread(
    (function* () {
      for (let seconds = 0; times(seconds) > 0; seconds++) {
        yield* self.stdout.write(line, times(seconds));
        yield* self.sleep(second);
      }
    })(),
  );
  yield* untilSignal(self);
  return 0;
}
