import type { FileSystem, HttpRequest, HttpResponse, Process, Program } from '../../host/index.ts';
import type { HttpHandler } from '../../net/index.ts';
import { basicOf, knowsUser } from '../../programs/passwords/index.ts';
import { rfc3339, type Micros } from '../../sim/index.ts';
import { utf8Length } from '../../host/index.ts';
import { isPair } from '../../text/certificate.ts';
import { execRest, untilSignal } from '../shared/daemon.ts';
import { accessTime } from '../shared/dates.ts';
import { respond, unauthorized, uuid } from './api.ts';
import { Settings } from './settings.ts';
import { Storage } from './storage.ts';

/** A line in logrus's text format; values with blanks or quotes are quoted. */
function line(at: Micros, level: string, msg: string, fields: Readonly<Record<string, string>>): string {
  const quoted = (text: string): string => (/^[\w./@^+-]+$/.test(text) ? text : JSON.stringify(text));
  const all = { time: rfc3339(at), level, msg, ...fields };
  return `${Object.entries(all)
    .map(([name, value]) => `${name}=${name === 'time' ? JSON.stringify(value) : quoted(value)}`)
    .join(' ')}\n`;
}

const levels = ['error', 'warn', 'info', 'debug'];

/** Formats a line of the log, which is empty if its level is left out. */
type Say = (level: 'warning' | 'info' | 'debug', msg: string, fields?: Readonly<Record<string, string>>) => string;

const secret =
  'No HTTP secret provided - generated random secret. This may cause problems with uploads if multiple registries are behind a load-balancer. To provide a shared secret, fill in http.secret in the configuration file or set the REGISTRY_HTTP_SECRET environment variable.';

const sizeOf = ({ body, headers }: HttpResponse): string =>
  typeof body === 'string' ? String(utf8Length(body)) : (headers['content-length'] ?? '0');

/** Whether a request's login is in a password file of `htpasswd`. */
function admits(files: FileSystem, users: string, { headers }: HttpRequest): boolean {
  const [name, password = ''] = basicOf(headers['authorization']) ?? [];
  return name !== undefined && files.exists(users) && knowsUser(files.readFile(users), name, password);
}

/** `registry serve` of a version. It logs each request twice: in Apache's format and in its own. */
const server = (version: string, path: string): Program =>
  function* (self) {
    const settings = new Settings(self, path);
    const { foreign } = settings;
    if (foreign !== undefined) {
      yield* self.printError(`registry: the setting ${foreign} is not emulated by Swarmbox\n`);
      return 1;
    }
    const wanted = (settings.get('log.level') ?? 'info').toLowerCase();
    if (!levels.includes(wanted)) {
      const problem = `invalid loglevel ${wanted} Must be one of [${levels.join(', ')}]`;
      yield* self.printError(`configuration error: error parsing ${path}: ${problem}\n`);
      return 1;
    }
    const { files } = self.space;
    const [certificate, users] = ['http.tls.certificate', 'auth.htpasswd.path'].map((name) => settings.get(name));
    for (const file of [certificate, settings.get('http.tls.key')])
      if (file !== undefined && !files.exists(file)) {
        yield* self.printError(line(self.clock.now, 'fatal', `open ${file}: no such file or directory`, {}));
        return 1;
      }
    const key = settings.get('http.tls.key');
    if (certificate !== undefined && key !== undefined && !isPair(files.readFile(certificate), files.readFile(key))) {
      yield* self.printError(line(self.clock.now, 'fatal', 'tls: private key does not match public key', {}));
      return 1;
    }
    const common = {
      'go.version': version.startsWith('3.') ? 'go1.23.7' : version === '2.6.2' ? 'go1.7.6' : 'go1.20.8',
      'instance.id': uuid(self, 'instance'),
      service: 'registry',
      version: version === '2.6.2' ? `v${version}` : version,
    };
    const say: Say = (level, msg, fields) =>
      levels.findIndex((each) => level.startsWith(each)) > levels.indexOf(wanted)
        ? ''
        : line(self.clock.now, level, msg, fields ? { 'go.version': common['go.version'], ...fields } : common);
    const minutes = self.chance.integer('registry', 'purge', 60);
    const root = settings.get('storage.filesystem.rootdirectory') ?? '/var/lib/registry';
    const port = Number(/:(\d+)$/.exec(settings.get('http.addr') ?? '')?.[1] ?? 5000);
    const realm = settings.get('auth.htpasswd.realm') ?? '';
    const storage = new Storage(self.space.files, root);
    const handler: HttpHandler = function* (request, from) {
      const start = self.clock.now;
      const known = users === undefined || admits(files, users, request);
      const response = known ? yield* respond(self, storage, request) : unauthorized(realm);
      yield* log(self, request, response, from, start, say);
      return response;
    };
    self.serve(port, handler, certificate === undefined ? undefined : files.readFile(certificate));
    yield* self.printError(
      (settings.get('http.secret') !== undefined ? '' : say('warning', secret)) +
        say('info', 'redis not configured') +
        say('info', `Starting upload purge in ${minutes}m0s`) +
        say('info', 'using inmemory blob descriptor cache') +
        say('info', `listening on [::]:${port}${certificate === undefined ? '' : ', tls'}`),
    );
    yield* untilSignal(self, ['SIGTERM', 'SIGINT']);
    return 2;
  };

function* log(
  self: Process,
  { method, target, headers }: HttpRequest,
  response: HttpResponse,
  from: string,
  start: Micros,
  say: Say,
): ReturnType<Process['print']> {
  const agent = headers['user-agent'] ?? '';
  const { now } = self.clock;
  const written = method === 'HEAD' ? '0' : sizeOf(response);
  if (target !== '/') {
    const type = response.headers['content-type'];
    const asked = {
      'http.request.host': headers['host'] ?? '',
      'http.request.id': uuid(self, 'request'),
      'http.request.method': method,
      'http.request.remoteaddr': `${from}:${self.chance.between('port', 'client', 32_768, 60_999)}`,
      'http.request.uri': target,
      'http.request.useragent': agent,
    };
    const answered = {
      ...(type === undefined ? {} : { 'http.response.contenttype': type }),
      'http.response.duration': `${((now - start) / 1_000 + self.chance.between('registry', 'work', 1_000_000, 4_000_000) / 1e6).toFixed(6)}ms`,
      'http.response.status': String(response.status),
      'http.response.written': written,
    };
    yield* self.printError(
      say('debug', 'authorizing request', asked) + say('info', 'response completed', { ...asked, ...answered }),
    );
  }
  yield* self.print(
    `${from} - - [${accessTime(now)}] "${method} ${target} HTTP/1.1" ${response.status} ${written} "" ${JSON.stringify(agent)}\n`,
  );
}

/** The `registry` command. Only `serve` is emulated, not the garbage collection. */
export const registry = (version: string): Program =>
  function* (self) {
    const [, command, config] = self.argv;
    if (command === '-v' || command === '--version') {
      const module = version.startsWith('3.') ? 'distribution/distribution/v3' : 'docker/distribution';
      yield* self.print(`registry github.com/${module} ${version}\n`);
      return 0;
    }
    if (command !== 'serve' || config === undefined) {
      yield* self.printError(`registry: '${command ?? ''}' is not emulated by Swarmbox\n`);
      return 1;
    }
    return yield* server(version, config)(self);
  };

/** The image's entrypoint: a configuration file as the only argument starts the server with it. */
export const entrypoint = (version: string): Program =>
  function* (self) {
    const [, first = ''] = self.argv;
    const isConfig = /\.ya?ml$/.test(first);
    if (!isConfig && first !== 'serve' && !first.startsWith('-')) return yield* execRest(self);
    self.argv = ['registry', ...(isConfig ? ['serve'] : []), ...self.argv.slice(1)];
    return yield* registry(version)(self);
  };
