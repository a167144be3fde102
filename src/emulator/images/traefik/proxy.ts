import { utf8Length, type HttpRequest, type HttpResponse, type Process } from '../../host/index.ts';
import { ProxyTable, type NetEvent } from '../../net/index.ts';
import type { Co } from '../../sim/index.ts';
import type { AddressRange } from '../shared/address-ranges.ts';
import { accessTime, httpDate } from '../shared/dates.ts';
import { Certificates, generatedCertificate } from './certificates.ts';
import type { Definitions } from './definitions.ts';
import type { EntryPoint } from './entry-points.ts';
import { FileProvider } from './file-provider.ts';
import { notFound, type Call } from './handler.ts';
import { notEmulated, type Log } from './log.ts';
import { Routing } from './routers.ts';
import type { Settings } from './settings.ts';
import { hostAndPort } from './transport.ts';

const FORWARDED = /^(x-forwarded-(for|host|method|port|prefix|proto|server|uri|tls-client-cert(-info)?)|x-real-ip)$/;

/** A running Traefik: it holds the current dynamic configuration, and answers requests by it. */
export class ReverseProxy {
  readonly #table: ProxyTable;
  readonly #self: Process;
  readonly #settings: Settings;
  readonly #points: readonly EntryPoint[];
  readonly #log: Log;
  readonly #files: FileProvider | undefined;
  readonly #generated: string;
  readonly #providers = new Map<string, Definitions>();
  #routing: Routing;
  #certificates: Certificates;
  #count = 0;

  constructor(self: Process, settings: Settings, points: readonly EntryPoint[], log: Log) {
    this.#self = self;
    this.#table = self.space.proxy = new ProxyTable(self.pid);
    this.#settings = settings;
    this.#points = points;
    this.#log = log;
    this.#files = settings.options.has('providers.file') ? new FileProvider(self, settings) : undefined;
    this.#generated = generatedCertificate(self);
    this.#routing = new Routing(self, settings, points, this.#providers);
    this.#certificates = new Certificates(self, [], this.#generated);
  }

  /** Takes over what providers define. Routers are linked again only if something has changed. */
  *apply(updates: Readonly<Record<string, Definitions>>): Co<void> {
    const changed = Object.entries(updates).filter(
      ([name, { fingerprint }]) => this.#providers.get(name)?.fingerprint !== fingerprint,
    );
    const problems = Object.values(updates).flatMap((definitions) => definitions.problems);
    for (const [name, definitions] of Object.entries(updates)) {
      this.#table.failures.delete(name);
      this.#table.problems.set(
        name,
        definitions.problems.flatMap(({ level, error, message }) => (level ? [] : (error ?? message ?? []))),
      );
    }
    if (changed.length > 0) {
      for (const [name, definitions] of changed) this.#providers.set(name, definitions);
      const tls = [...this.#providers.values()].flatMap((definitions) => definitions.tls);
      this.#routing = new Routing(this.#self, this.#settings, this.#points, this.#providers);
      this.#table.replaceRules(this.#routing.rules);
      this.#certificates = new Certificates(this.#self, tls, this.#generated);
      problems.push(...this.#certificates.problems, ...this.#routing.problems);
    }
    for (const { unsupported } of Object.values(updates))
      for (const option of unsupported) yield* this.#log.notice(notEmulated(option));
    for (const problem of problems) yield* this.#log.write(problem);
  }

  /** The file provider's definitions, if they are new. Files are checked before each request instead of being watched. */
  changedFiles(): Record<string, Definitions> {
    const file = this.#files?.poll();
    return file ? { file } : {};
  }

  certificateFor(name: string): string {
    return this.#certificates.for(name);
  }

  /** @param trusts the clients whose `X-Forwarded-*` headers are kept */
  *answer(point: EntryPoint, trusts: AddressRange, request: HttpRequest, from: string): Co<HttpResponse> {
    const { clock } = this.#self;
    const { options, release } = this.#settings;
    const started = clock.now;
    yield* this.apply(this.changedFiles());
    const call: Call = { request: this.#withForwardedHeaders(request, from, trusts(from)), from, outcome: {} };
    const route = this.#routing.find(point.name, call);
    if (!route)
      clock.trace?.record<NetEvent>({ kind: 'unrouted', url: `${request.headers['host'] ?? ''}${request.target}` });
    const response = route ? yield* route.handler(call) : notFound;
    const server = call.outcome.server && hostAndPort(call.outcome.server);
    this.#table.note(clock, request, { rule: route?.name, server, status: response.status });
    const isHidden = release >= 300 && route?.name.endsWith('@internal') && !options.flag('accessLog.addInternals');
    if (options.has('accessLog') && !isHidden) {
      const spent = Math.round((clock.now - started) / 1000);
      const size = typeof response.body === 'string' ? utf8Length(response.body) : 0;
      yield* this.#log.access(
        `${from} - - [${accessTime(clock.now)}] "${request.method} ${request.target} HTTP/1.1" ${response.status} ${size} "-" "-" ${++this.#count} "${route?.name ?? '-'}" "${call.outcome.server ?? '-'}" ${spent}ms\n`,
      );
    }
    return this.#withDefaultHeaders(response);
  }

  /** Go's server adds the date. Before version 3, Traefik also let it add a missing content type. */
  #withDefaultHeaders(response: HttpResponse): HttpResponse {
    const headers = { ...response.headers };
    if (this.#settings.release < 300 && response.body) headers['content-type'] ??= 'text/plain; charset=utf-8';
    headers['date'] ??= httpDate(this.#self.clock.now);
    return { ...response, headers };
  }

  /** Adds Traefik's headers, except for `X-Forwarded-For`, to which the load balancer adds the client. */
  #withForwardedHeaders(request: HttpRequest, from: string, isTrusted: boolean): HttpRequest {
    const headers = Object.fromEntries(
      Object.entries(request.headers).filter(([name]) => isTrusted || !FORWARDED.test(name)),
    );
    const host = headers['host'] ?? '';
    const proto = headers['x-forwarded-proto'] ?? (request.tls === undefined ? 'http' : 'https');
    headers['x-forwarded-host'] ??= host;
    headers['x-forwarded-port'] ??= /:(\d+)$/.exec(host)?.[1] ?? (proto === 'https' ? '443' : '80');
    headers['x-forwarded-proto'] = proto;
    headers['x-forwarded-server'] = this.#self.space.hostname;
    headers['x-real-ip'] ??= from;
    return { ...request, headers };
  }
}
