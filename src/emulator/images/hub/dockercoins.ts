import { NetError, type Process, type Program } from '../../host/index.ts';
import { sha256 } from '../../sim/digest.ts';
import { millisecond, second, type Co } from '../../sim/index.ts';
import { untilSignal } from '../shared/daemon.ts';
import { accessTime } from '../shared/dates.ts';
import { askRedis } from '../redis/client.ts';

/* DockerCoins, the application of Jérôme Petazzoni's workshops: rng → worker → hasher, redis, webui. */

const text = { 'content-type': 'text/plain; charset=utf-8' };
const bytesOf = (word: string): Uint8Array => Uint8Array.from(word, (c) => c.charCodeAt(0) & 255);

/** The port in a source file, so that editing the file has an effect. */
const portIn = ({ space: { files } }: Process, path: string, usual: number): number =>
  Number(files.exists(path) ? (/port\D{1,4}(\d+)/.exec(files.readFile(path))?.[1] ?? usual) : usual);

/** Answers with random bytes, after a tenth of a second, one request at a time. */
export const rng: Program = function* (self) {
  /** The time at which the last request in the queue will be answered. */
  let free = 0;
  self.serve(portIn(self, '/app/rng.py', 80), function* ({ method, target }, from) {
    const [, wanted] = /^\/(\d+)$/.exec(target) ?? [];
    if (wanted !== undefined) {
      free = Math.max(free, self.clock.now) + 100 * millisecond;
      yield* self.sleep(free - self.clock.now);
    }
    const status = wanted === undefined && target !== '/' ? 404 : 200;
    const time = accessTime(self.clock.now).replace(/(\d+):(.*) .*/, '$1 $2');
    yield* self.printError(`${from} - - [${time}] "${method} ${target} HTTP/1.1" ${status} -\n`);
    if (wanted === undefined) return { status, headers: text, body: `RNG running on ${self.space.hostname}\n` };
    const noise = yield* self.open('/dev/urandom', 'r');
    const body = Number(wanted) > 0 ? yield* noise.read(Number(wanted)) : '';
    noise.close();
    return { status, headers: { 'content-type': 'application/octet-stream' }, body };
  });
  yield* self.print(" * Serving Flask app 'rng'\n * Debug mode: off\n");
  yield* untilSignal(self);
  return 0;
};

/** Answers with the SHA-256 of the request's body, after a tenth of a second. */
export const hasher: Program = function* (self) {
  const port = portIn(self, '/app/hasher.rb', 80);
  self.serve(port, function* ({ method, body }) {
    if (method !== 'POST') return { status: 200, headers: text, body: `HASHER running on ${self.space.hostname}\n` };
    yield* self.sleep(100 * millisecond);
    return { status: 200, headers: text, body: sha256(bytesOf(typeof body === 'string' ? body : '')) };
  });
  yield* self.printError(`== Sinatra (v3.2.0) has taken the stage on ${port} for development with backup from Thin\n`);
  yield* untilSignal(self);
  return 0;
};

function* unit(self: Process): Co<void> {
  yield* self.sleep(100 * millisecond);
  const { body: noise } = yield* self.request('tcp://rng', { method: 'GET', target: '/32', headers: { host: 'rng' } });
  const headers = { host: 'hasher', 'content-type': 'application/octet-stream' };
  const { body } = yield* self.request('tcp://hasher', { method: 'POST', target: '/', headers, body: noise });
  const hash = String(body);
  if (!hash.startsWith('0')) return;
  yield* self.printError(`INFO:__main__:Coin found: ${hash.slice(0, 8)}...\n`);
  yield* askRedis(self, 'redis', 6379, ['HSET', 'wallet', hash, String(noise)]);
}

/** Searches for coins, and logs its speed each second. */
export const worker: Program = function* (self) {
  for (;;) {
    try {
      let [done, told] = [0, 0];
      for (; ; done++) {
        if (self.clock.now > told) {
          yield* self.printError(`INFO:__main__:${done} units of work done, updating hash counter\n`);
          yield* askRedis(self, 'redis', 6379, ['INCRBY', 'hashes', String(done)]);
          done = 0;
          told = self.clock.now + second;
        }
        yield* unit(self);
      }
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      yield* self.printError(
        `ERROR:__main__:In work loop:\nConnectionError: ${error.fault}\nERROR:__main__:Waiting 10s and restarting.\n`,
      );
      yield* self.sleep(10 * second);
    }
  }
};

/** Serves the files of its page, and the counters from redis as JSON. */
export const webui: Program = function* (self) {
  const { files } = self.space;
  self.serve(80, function* ({ target }) {
    const path = target.replace(/[?#].*/, '');
    if (path === '/')
      return { status: 302, headers: { ...text, location: '/index.html' }, body: 'Found. Redirecting to /index.html' };
    if (path === '/json') {
      const coins = yield* askRedis(self, 'redis', 6379, ['HLEN', 'wallet']);
      const hashes = yield* askRedis(self, 'redis', 6379, ['GET', 'hashes']);
      const headers = { 'content-type': 'application/json; charset=utf-8' };
      return { status: 200, headers, body: JSON.stringify({ coins, hashes, now: self.clock.now / second }) };
    }
    const place = ['/app/files', '/files'].map((root) => root + path).find((each) => files.exists(each));
    const html = { 'content-type': 'text/html; charset=utf-8' };
    return place === undefined
      ? { status: 404, headers: html, body: `<pre>Cannot GET ${path}</pre>\n` }
      : { status: 200, headers: html, body: files.readFile(place) };
  });
  yield* self.print('WEBUI running on port 80\n');
  yield* untilSignal(self);
  return 0;
};
