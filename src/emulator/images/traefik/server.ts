import { NetError, type HttpRequest, type HttpResponse, type Process, type Program } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { execRest, untilSignal } from '../shared/daemon.ts';
import { clockTime, dateOf } from '../shared/dates.ts';
import { entryPointsOf, isUdp, type EntryPoint } from './entry-points.ts';
import { inContext, rangeOf, refusal } from './handler.ts';
import { internalDefinitions } from './internal.ts';
import { Log, logLine, notEmulated } from './log.ts';
import { BadOption } from './options.ts';
import { dockerProviders, follow } from './provider.ts';
import { ReverseProxy } from './proxy.ts';
import { releaseOf } from './schema.ts';
import { readSettings, RemovedOptions, type Settings } from './settings.ts';

/*
 * Traefik in front of a swarm: it reads the labels of services (or containers) from the engine's socket and forwards
 * requests to their targets.
 */

/** Opens the port of an entry point. Throws BadOption. */
function listen(self: Process, proxy: ReverseProxy, point: EntryPoint): void {
  const { address, port, options } = point;
  const context = 'building listener: error opening listener: listen tcp';
  // Without an address, Traefik listens on a random port, which no client finds.
  if (address === '') return;
  if (port === undefined) throw new BadOption(`${context}: address ${address}: missing port in address`);
  const trusts = options.flag('forwardedHeaders.insecure')
    ? (): boolean => true
    : rangeOf(options.list('forwardedHeaders.trustedIPs'));
  const handler = (request: HttpRequest, from: string): Co<HttpResponse> => proxy.answer(point, trusts, request, from);
  // An entry point on the loopback address is closed to other hosts, which the lab's ports cannot be.
  const isLocal = /^(127\.|localhost:)/.test(address);
  const guarded: typeof handler = function* (request, from) {
    if (!isLocal || from.startsWith('127.')) return yield* handler(request, from);
    return refusal({ name: `listening on ${address} alone`, blocks: true });
  };
  try {
    self.serve(port, guarded, (name) => proxy.certificateFor(name), guarded);
  } catch (error) {
    throw error instanceof NetError ? new BadOption(`${context} :${port}: bind: ${error.fault}`) : error;
  }
}

/** Runs the proxy until it is stopped. Throws BadOption. */
function* serve(self: Process, settings: Settings): Co<number> {
  const { version, release, source } = settings;
  const log = new Log(self, settings);
  const points = entryPointsOf(settings);
  const proxy = new ReverseProxy(self, settings, points, log);
  for (const point of points.filter((each) => !isUdp(each)))
    inContext(`error while building entryPoint ${point.name}`, () => listen(self, proxy, point));
  yield* proxy.apply({ internal: internalDefinitions(settings, points), ...proxy.changedFiles() });

  if (release < 300 && source !== undefined)
    yield* self.print(
      logLine(release, self.clock.now, { level: 'info', message: `Configuration loaded from ${source}`, fields: {} }),
    );
  const built = release < 300 ? '2022-03-29T16:38:41Z' : '2025-09-26T09:12:41Z';
  const message = `Traefik version ${version} built on ${built}`;
  yield* log.write({ level: 'info', message, fields: release < 300 ? {} : { version } });
  const udp = points.filter(isUdp).map(({ name }) => ({ name: `the UDP entry point ${name}`, blocks: false }));
  for (const option of [...settings.unsupported, ...udp]) yield* log.notice(notEmulated(option));
  for (const notice of settings.notices) yield* log.notice(`traefik: ${notice}\n`);

  for (const provider of dockerProviders(settings))
    self.thread(follow(self, settings, provider, log, (found) => proxy.apply({ [provider.name]: found })));
  yield* untilSignal(self);
  return 0;
}

/** `traefik healthcheck`: asks the running Traefik for `/ping`. */
function* healthcheck(self: Process, settings: Settings): Co<number> {
  const { options } = settings;
  const failed = function* (why: string): Co<number> {
    yield* self.print(`Error calling healthcheck: ${why}\n`);
    return 1;
  };
  if (!options.has('ping')) return yield* failed('please enable `ping` to use health check');
  const name = options.text('ping.entryPoint');
  const point = entryPointsOf(settings).find((each) => each.name === name);
  if (point?.port === undefined) return yield* failed(`ping: missing ${name} entry point`);
  const url = `http://${point.address}/ping`;
  try {
    const request = { method: 'HEAD', target: '/ping', headers: { host: point.address } };
    const { status } = yield* self.request(`tcp://127.0.0.1:${point.port}`, request);
    yield* self.print(status === 200 ? `OK: ${url}\n` : `Bad healthcheck status: ${status}\n`);
    return status === 200 ? 0 : 1;
  } catch (error) {
    if (!(error instanceof NetError)) throw error;
    return yield* failed(`Head "${url}": dial tcp ${point.address}: connect: ${error.fault}`);
  }
}

/** What Traefik prints before it exits on an error. Version 3 writes JSON until it has read its configuration. */
function lastWords(self: Process, release: number, error: BadOption, isConfigured: boolean): string {
  const { now } = self.clock;
  const text = `command traefik error: ${error.message}`;
  if (release < 300) return `${dateOf(now, '/')} ${clockTime(now)} ${text}\n`;
  const reasons =
    error instanceof RemovedOptions
      ? error.reasons.map((message) => ({ message, fields: { loader: error.loader } }))
      : [];
  return [...reasons, { message: 'Command error', error: text, fields: {} }]
    .map((problem) => logLine(release, now, problem, !isConfigured))
    .join('');
}

/** The `traefik` program of a version. */
export const traefik = (version: string): Program =>
  function* (self) {
    const words = self.argv.slice(1);
    const [first = '-'] = words;
    if (/^(version|--version)$/.test(first)) {
      yield* self.print(`Version:      ${version}\nOS/Arch:      linux/amd64\n`);
      return 0;
    }
    let settings: Settings | undefined;
    try {
      if (first === 'healthcheck') return yield* healthcheck(self, readSettings(self, version, words.slice(1)));
      if (!first.startsWith('-')) throw new BadOption(`command not found: ${first}`);
      settings = readSettings(self, version, words);
      return yield* serve(self, settings);
    } catch (error) {
      if (!(error instanceof BadOption)) throw error;
      yield* self.printError(lastWords(self, releaseOf(version), error, settings !== undefined));
      return 1;
    }
  };

/** The image's entrypoint: passes options and subcommands to Traefik, and runs any other command. */
export const entrypoint = (version: string): Program =>
  function* (self) {
    const [, first = ''] = self.argv;
    if (first !== 'traefik' && !/^(-|$|version$)/.test(first) && self.which(first)) return yield* execRest(self);
    self.argv = first === 'traefik' ? self.argv.slice(1) : ['traefik', ...self.argv.slice(1)];
    return yield* traefik(version)(self);
  };
