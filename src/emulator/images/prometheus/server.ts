import { Errno, NetError, type HttpRequest, type HttpResponse, type Process, type Program } from '../../host/index.ts';
import type { AlertState } from '../../host/types.ts';
import { millisecond, second, type Co } from '../../sim/index.ts';
import { untilSignal } from '../shared/daemon.ts';
import { dataOf, stateOf, type Monitor } from './api.ts';
import { SettingsError } from './config/decode.ts';
import { loadConfiguration, noticesAbout, RulesError, type Configuration } from './config/load.ts';
import type { Group } from './config/rule-file.ts';
import { metric } from './exposition.ts';
import { FlagError } from './flags.ts';
import { Log } from './log.ts';
import { Notifier } from './notifier.ts';
import { pageOf } from './pages.ts';
import { QueryError } from './promql/tokens.ts';
import { LivingRule } from './rules.ts';
import { ScrapePool } from './scrape-pool.ts';
import { serverOptions, type ServerOptions } from './server-options.ts';
import { Storage } from './storage.ts';

/* The server of Prometheus: it asks its targets for metrics, evaluates rules, and answers queries. */

const text = (status: number, body: string, type = 'text/plain; charset=utf-8'): HttpResponse => ({
  status,
  headers: { 'content-type': type },
  body,
});
const json = (status: number, body: unknown): HttpResponse => text(status, JSON.stringify(body), 'application/json');

class Server implements Monitor {
  readonly storage: Storage;
  readonly version: string;
  readonly log: Log;
  readonly #self: Process;
  readonly #options: ServerOptions;
  config = '';
  rules: readonly LivingRule[] = [];
  pools: readonly ScrapePool[] = [];
  /** Ends the rule evaluation of the configuration before. */
  #ends: (() => void)[] = [];

  constructor(self: Process, options: ServerOptions, version: string) {
    this.#self = self;
    this.#options = options;
    this.version = version;
    this.storage = new Storage(options.lookback);
    this.log = new Log(self, options.logLevel);
  }

  /** In seconds, with Prometheus' precision of a millisecond. */
  get now(): number {
    return Math.ceil(this.#self.clock.now / millisecond) / 1000;
  }

  get alerts(): AlertState[] {
    return this.rules.flatMap((each) =>
      each.rule.kind === 'alerting' ? { name: each.rule.name, state: stateOf(each) } : [],
    );
  }

  /** Reads the configuration and goes on with it. Returns what is wrong with it. */
  *reload(): Co<string | undefined> {
    const { configFile } = this.#options;
    let found: Configuration;
    try {
      found = loadConfiguration(this.#self, configFile);
    } catch (error) {
      if (!(error instanceof SettingsError) && !(error instanceof Errno)) throw error;
      return yield* this.#refuse(error);
    }
    const { settings, ruleFiles, content } = found;
    const groups = ruleFiles.flatMap((file) => file.groups);
    for (const end of this.#ends) end();
    for (const pool of this.pools) pool.stop();
    this.config = content;
    this.rules = groups.flatMap((group) =>
      group.rules.map((rule) => new LivingRule(group, rule, settings.externalLabels)),
    );
    this.pools = settings.jobs.map((job) => new ScrapePool(this.#self, job, this.storage, this.log));
    const notifier = new Notifier(this.#self, settings, this.log);
    this.#ends = groups.map((group) =>
      this.#self.thread(this.#judge(group, group.interval ?? settings.evaluation, notifier)),
    );
    yield* this.log.notify(noticesAbout(configFile, settings));
    for (const file of ruleFiles) yield* this.log.notify(noticesAbout(file.path, file));
    yield* this.log.write('INFO', 'Completed loading of configuration file', { filename: configFile });
    return undefined;
  }

  /** Logs why the configuration cannot be loaded, and returns what `/-/reload` says about it. */
  *#refuse(error: SettingsError | Errno): Co<string> {
    const { configFile } = this.#options;
    const option = `(--config.file=${JSON.stringify(configFile)})`;
    if (error instanceof RulesError) {
      yield* this.log.write('ERROR', 'loading groups failed', { err: error.message });
      const err = 'error loading rules, previous rule set restored';
      yield* this.log.write('ERROR', 'Failed to apply configuration', { err });
      return `one or more errors occurred while applying the new configuration ${option}`;
    }
    const why =
      error instanceof Errno
        ? `open ${configFile}: ${error.message.toLowerCase()}`
        : `parsing YAML file ${configFile}: ${error.message}`;
    const err = `couldn't load configuration ${option}: ${why}`;
    yield* this.log.write('ERROR', 'Error loading config', { err });
    return err;
  }

  *#judge(group: Group, interval: number, notifier: Notifier): Co<never> {
    for (;;) {
      yield* this.#self.sleep(interval * second);
      for (const rule of this.rules.filter((each) => each.group === group)) {
        rule.evaluate(this.storage, this.now);
        notifier.report(rule, interval);
      }
    }
  }

  *answer({ method, target, body }: HttpRequest): Co<HttpResponse> {
    const [path = '', search = ''] = target.split(/\?(.*)/s);
    const query = new URLSearchParams(search);
    if (method === 'POST' && typeof body === 'string')
      for (const [name, value] of new URLSearchParams(body)) query.append(name, value);
    if (path === '/')
      return { status: 302, headers: { location: this.version.startsWith('3.') ? '/query' : '/graph' } };
    if (path === '/-/healthy') return text(200, 'Prometheus Server is Healthy.\n');
    if (path === '/-/ready') return text(200, 'Prometheus Server is Ready.\n');
    if (path === '/-/reload') return yield* this.#asked(method);
    if (path === '/-/quit' || path === '/federate') return text(501, `${path} is not emulated by Swarmbox\n`);
    if (path === '/metrics') return text(200, this.#metrics());
    if (!path.startsWith('/api/v1/')) {
      const page = pageOf(this, path.slice(1), query);
      return page === undefined ? text(404, '404 page not found\n') : text(200, page, 'text/html; charset=utf-8');
    }
    try {
      const data = dataOf(this, path.slice('/api/v1/'.length), query);
      return data === undefined ? text(404, '404 page not found\n') : json(200, { status: 'success', data });
    } catch (error) {
      if (!(error instanceof QueryError)) throw error;
      const parsing = /invalid parameter|parse error|not emulated|exceeded/.test(error.message);
      return json(parsing ? 400 : 422, {
        status: 'error',
        errorType: parsing ? 'bad_data' : 'execution',
        error: error.message,
      });
    }
  }

  *#asked(method: string): Co<HttpResponse> {
    if (!this.#options.lifecycle) return text(403, 'Lifecycle API is not enabled.');
    if (!['POST', 'PUT'].includes(method)) return text(405, 'Only POST or PUT requests allowed');
    const problem = yield* this.reload();
    return problem === undefined ? text(200, '') : text(500, `failed to reload config: ${problem}\n`);
  }

  #metrics(): string {
    const { startedAt } = this.#self;
    return (
      metric('prometheus_build_info', 'gauge', "A metric with a constant '1' value labeled by version.", [
        [{ version: this.version }, 1],
      ]) +
      metric('prometheus_tsdb_head_series', 'gauge', 'Total number of series in the head block.', [
        [{}, this.storage.size],
      ]) +
      metric('process_start_time_seconds', 'gauge', 'Start time of the process since unix epoch in seconds.', [
        [{}, startedAt / second],
      ])
    );
  }
}

/** The `prometheus` program of a version. */
export const prometheus = (version: string): Program =>
  function* (self) {
    if (self.argv.some((word) => /^--?version$/.test(word))) {
      yield* self.print(`prometheus, version ${version} (branch: HEAD, revision: 0000000)\n`);
      return 0;
    }
    let options: ServerOptions;
    try {
      options = serverOptions(self.argv.slice(1), version);
    } catch (error) {
      if (!(error instanceof FlagError)) throw error;
      const why = error.message;
      yield* self.printError(`Error parsing command line arguments: ${why}\nprometheus: error: ${why}\n`);
      return 1;
    }
    const server = new Server(self, options, version);
    const { log } = server;
    yield* log.write('INFO', 'Starting Prometheus Server', {
      mode: 'server',
      version: `(version=${version}, branch=HEAD)`,
    });
    yield* log.notify(options.notices);
    if ((yield* server.reload()) !== undefined) return 2;
    self.space.monitor = { pid: self.pid, alerts: () => server.alerts };
    for (const port of options.ports)
      try {
        self.serve(port, (request) => server.answer(request));
      } catch (error) {
        if (!(error instanceof NetError)) throw error;
        const err = `listen tcp 0.0.0.0:${port}: bind: ${error.fault}`;
        yield* log.write('ERROR', 'Unable to start web listener', { err });
        return 1;
      }
    yield* log.write('INFO', 'Server is ready to receive web requests.');
    self.trap('SIGHUP', () => void self.thread(discard(server.reload())));
    yield* untilSignal(self);
    yield* log.write('INFO', 'See you next time!');
    return 0;
  };

function* discard(work: Co<unknown>): Co<void> {
  yield* work;
}
