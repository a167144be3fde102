import type { Process, Program } from '../../host/index.ts';
import { ProxyTable, type HttpRequest, type HttpResponse, type ProxyRule } from '../../net/index.ts';
import { second, type Co, type Micros } from '../../sim/index.ts';
import { entrypoint, untilSignal } from '../shared/daemon.ts';
import { clockTime, dateOf } from '../shared/dates.ts';
import { answer } from './answer.ts';
import { check, notEmulated } from './check.ts';
import {
  all,
  BadConfiguration,
  dumpConfiguration,
  find,
  parseConfiguration,
  readConfiguration,
  type Block,
} from './config.ts';
import { parseOptions, USAGE, type Options } from './options.ts';
import { page, plainRequest } from './pages.ts';
import { proxyRulesOf } from './proxy-rules.ts';
import { configurationOf, siteFor, type Configuration } from './sites.ts';
import { prepare } from './start-scripts.ts';
import { Visit, type Traffic } from './variables.ts';
import { checkWrites } from './writes.ts';

/* The programs of the nginx images; loaded when the first one runs. */

const COMBINED =
  '$remote_addr - $remote_user [$time_local] "$request" $status $body_bytes_sent "$http_referer" "$http_user_agent"';
/** The format `main` in the real image's nginx.conf. */
const MAIN = `${COMBINED} "$http_x_forwarded_for"`;

/** `2026/11/02 09:00:00`, the time of the error log. */
const errorTime = (at: Micros): string => `${dateOf(at, '/')} ${clockTime(at)}`;

/** A worker process, which does nothing: here the master answers requests itself. */
const worker: Program = function* (self) {
  yield* untilSignal(self);
  return 0;
};

/** Reads and checks the configuration, and says what is not emulated in it. Throws BadConfiguration. */
function* read(self: Process, options: Options, version: string): Co<Configuration & { readonly directives: Block }> {
  const { files } = self.space;
  const inFile = readConfiguration(files, options.file);
  const directives = [...parseConfiguration(files, options.globals, () => 'command line'), ...inFile];
  const unsupported = check(directives, version);
  // Rehearsals and copies of swarms put an empty file in place of one that they were not given.
  if (inFile.length === 0)
    yield* self.printError(`nginx: ${options.file} is empty: nginx would not start, but Swarmbox goes on without it\n`);
  else if (!find('events', inFile)) throw new BadConfiguration('no "events" section in configuration');
  const configuration = configurationOf(self, directives, unsupported);
  for (const each of [...options.unsupported, ...[...unsupported.values()].flat()])
    yield* self.printError(notEmulated(each));
  return { ...configuration, directives };
}

/** A request's line in the access log; '' if that is turned off. */
function accessLine(visit: Visit): string {
  const [path, name = path === undefined ? 'main' : 'combined'] = find('access_log', ...visit.blocks)?.args ?? [];
  const own = all('log_format', ...visit.blocks).find(({ args }) => args[0] === name);
  const parts = own?.args.slice(1).filter((part) => !part.startsWith('escape='));
  return path === 'off' ? '' : `${visit.expand(parts?.join('') ?? (name === 'main' ? MAIN : COMBINED), '-')}\n`;
}

/** `nginx -t` and `-s reload`, which do not start a server. */
function* testOrSignal(self: Process, options: Options, version: string): Co<number> {
  const { file, isTest, isQuiet, signal } = options;
  try {
    yield* read(self, options, version);
  } catch (error) {
    if (!(error instanceof BadConfiguration)) throw error;
    const end = isTest ? `nginx: configuration file ${file} test failed\n` : '';
    yield* self.printError(
      `${errorTime(self.clock.now)} [emerg] ${self.pid}#${self.pid}: ${error.message}\nnginx: [emerg] ${error.message}\n${end}`,
    );
    return 1;
  }
  if (isTest && !isQuiet)
    yield* self.printError(
      `nginx: the configuration file ${file} syntax is ok\nnginx: configuration file ${file} test is successful\n`,
    );
  if (options.printsFiles) yield* self.print(dumpConfiguration(self.space.files, file));
  if (!isTest && signal !== undefined) {
    yield* self.printError(`${errorTime(self.clock.now)} [notice] ${self.pid}#${self.pid}: signal process started\n`);
    const master = [...self.space.processes.values()].find(({ argv }) => argv[0]?.startsWith('nginx: master'));
    if (master) self.kill(master.pid, signal);
  }
  return 0;
}

/** The notices at the start; older images log only warnings. */
function started(self: Process, version: string): string {
  const notices = [
    'using the "epoll" event method',
    `nginx/${version}`,
    'built by gcc 12.2.0 (Debian 12.2.0-14+deb12u1) ',
    `OS: Linux ${self.host.kernelRelease}`,
    'getrlimit(RLIMIT_NOFILE): 1048576:1048576',
    'start worker processes',
    ...Array.from({ length: self.host.cpus }, (_, i) => `start worker process ${29 + i}`),
  ];
  const stamp = errorTime(self.clock.now);
  return notices.map((notice) => `${stamp} [notice] 1#1: ${notice}\n`).join('');
}

/** Other programs have ports of the configuration: nginx tries five times, then ends. */
function* giveUp(self: Process, ports: ReadonlySet<number>): Co<number> {
  const say = (text: string): Co<void> =>
    self.printError(`${errorTime(self.clock.now)} [emerg] ${self.pid}#${self.pid}: ${text}\nnginx: [emerg] ${text}\n`);
  for (let attempt = 0; attempt < 5; attempt++) {
    for (const port of ports) yield* say(`bind() to 0.0.0.0:${port} failed (98: Address already in use)`);
    yield* self.sleep(second / 2);
  }
  yield* say('still could not bind()');
  return 1;
}

/** Whether one of the image's links to the container's output is still there. A mounted folder hides them. */
const isLinked = ({ space: { files } }: Process, path: string): boolean =>
  files.exists(path) && files.stat(path, { followLink: false }).kind === 'symlink';

/** Counts a request as active while it is answered. */
function* counted<T>(traffic: Traffic, answering: Co<T>): Co<T> {
  traffic.active++;
  try {
    return yield* answering;
  } finally {
    traffic.active--;
  }
}

/** nginx in the foreground. @param talks whether it logs notices when it starts */
export function nginx(version: string, talks = false): Program {
  return function* (self) {
    const options = parseOptions(self.argv.slice(1));
    if (typeof options === 'string') {
      yield* self.printError(`nginx: ${options}\n`);
      return 1;
    }
    if (options.showsVersion) {
      yield* self.printError(`nginx version: nginx/${version}\n`);
      if (options.showsHelp) yield* self.printError(USAGE);
      return 0;
    }
    if (options.isTest || options.signal !== undefined) return yield* testOrSignal(self, options, version);
    let configuration: Configuration & { readonly directives: Block };
    const refused = (error: unknown): string => {
      if (!(error instanceof BadConfiguration)) throw error;
      return `${errorTime(self.clock.now)} [emerg] 1#1: ${error.message}\n`;
    };
    try {
      configuration = yield* read(self, options, version);
      checkWrites(self, configuration.directives, version);
    } catch (error) {
      yield* self.printError(`${refused(error)}nginx: [emerg] ${(error as Error).message}\n`);
      return 1;
    }
    const taken = configuration.sites
      .flatMap(({ ports }) => ports)
      .filter((port) => self.space.plug.listening.includes(port));
    if (taken.length > 0) return yield* giveUp(self, new Set(taken));
    if (find('daemon', configuration.directives)?.args[0] !== 'off')
      yield* self.printError(
        'nginx: running in the background is not emulated by Swarmbox: it acts as with "daemon off;"\n',
      );
    if (!isLinked(self, '/var/log/nginx/access.log'))
      yield* self.printError(
        "nginx: logging to files in /var/log/nginx is not emulated by Swarmbox: the logs go to the container's output\n",
      );
    if (talks) yield* self.printError(started(self, version));
    const traffic = { active: 0, total: 0 };
    const ports = new Set<number>();
    const table = new ProxyTable(self.pid);
    let rules = new Map<Block, ProxyRule>();
    const listen = (): void => {
      rules = proxyRulesOf(configuration);
      table.replaceRules([...rules.values()]);
      if (rules.size > 0) self.space.proxy = table;
      for (const port of configuration.sites.flatMap((site) => site.ports))
        if (!ports.has(port)) {
          ports.add(port);
          const isSecure = configuration.sites.some(({ secure }) => secure.includes(port));
          const certified = (name: string): string => siteFor(configuration, port, name)?.certificate ?? '';
          self.serve(
            port,
            (request, from) => serve(port, request, from),
            isSecure ? certified : undefined,
            isSecure
              ? function* () {
                  return plainRequest(version);
                }
              : undefined,
          );
        }
    };
    function* serve(port: number, request: HttpRequest, from: string): Co<HttpResponse> {
      const host = request.headers['host'] ?? '';
      const site = siteFor(configuration, port, host.replace(/:\d+$/, ''));
      if (!site) return page(404).response;
      const visit = new Visit(self, version, { request, from, port }, site.blocks, traffic);
      const count = ++traffic.total;
      const { response, error } = yield* counted(traffic, answer(visit, configuration, site));
      if (rules.size > 0) {
        const [rule] = (visit.proxiedBy ?? visit.blocks).flatMap((block) => rules.get(block)?.id ?? []);
        table.note(self.clock, request, { rule, server: visit.upstream.address || undefined, status: response.status });
      }
      const log = (level: string, text: string, upstream = ''): Co<void> =>
        self.printError(
          `${errorTime(self.clock.now)} [${level}] 29#29: *${count} ${text}, client: ${from}, server: ${site.names[0] ?? ''}, request: "${request.method} ${request.target} HTTP/1.1"${upstream}, host: "${host}"\n`,
        );
      for (const text of visit.critical) yield* log('crit', text);
      if (error !== undefined) yield* log('error', error.text, error.upstream);
      const line = accessLine(visit);
      if (line !== '') yield* self.print(line);
      return response;
    }
    listen();
    self.argv = [`nginx: master process ${self.argv.join(' ')}`];
    for (let i = 0; i < self.host.cpus; i++)
      self.spawn({
        argv: ['nginx: worker process'],
        program: worker,
        user: configuration.worker,
      });
    while ((yield* untilSignal(self, ['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP'])) === 'SIGHUP')
      try {
        configuration = yield* read(self, options, version);
        listen();
      } catch (error) {
        yield* self.printError(refused(error));
      }
    return 0;
  };
}

export { startScript } from './start-scripts.ts';

/** The entrypoint of images from 1.19 on, which then starts nginx. */
export const configured = (version: string): Program =>
  entrypoint('nginx', function* (self) {
    const status = yield* prepare(self);
    if (status !== 0) return status;
    return yield* nginx(version, true)(self);
  });
