import {
  Errno,
  NetError,
  type HttpRequest,
  type HttpResponse,
  type Process,
  type Program,
} from '../../../host/index.ts';
import type { Co } from '../../../sim/index.ts';
import { untilSignal } from '../../shared/daemon.ts';
import { isPlaceholder } from '../../shared/placeholders.ts';
import { SettingsError } from '../config/decode.ts';
import { noticesAbout } from '../config/load.ts';
import { metric } from '../exposition.ts';
import { CommandLine, FlagError, type FlagTable } from '../flags.ts';
import { Log } from '../log.ts';
import { alertsIn, shown } from './alerts.ts';
import { Dispatcher } from './dispatcher.ts';
import { readRoute, type Route } from './settings.ts';

/* The server of Alertmanager: it takes alerts from Prometheus, and passes them on to webhooks. */

const flags: FlagTable = {
  // The image sets `--storage.path`. Nothing is stored there.
  emulated: 'config.file= log.format= log.level= storage.path= web.listen-address=...',
  notEmulated: `alerts.* api.* auto-gomaxprocs auto-gomemlimit* cluster.* data.* dispatch.* enable-feature= log.silences
    mesh.* silences.* web.config.file= web.cors.origin= web.external-url= web.get-concurrency= web.route-prefix=
    web.systemd-socket web.timeout=`,
};

/** Stands in for a file that a copy of a swarm has left out. */
const silent = 'route: {receiver: nobody}\nreceivers: [{name: nobody}]';

const text = (status: number, body: string, type = 'text/plain; charset=utf-8'): HttpResponse => ({
  status,
  headers: { 'content-type': type },
  body,
});
const json = (status: number, value: unknown): HttpResponse =>
  text(status, `${JSON.stringify(value)}\n`, 'application/json');

const landingPage = `<!DOCTYPE html>
<html lang="en">
<head><title>Alertmanager</title></head>
<body><h1>Alertmanager</h1><p>Swarmbox doesn't emulate this page. <a href="/api/v2/alerts">Alerts</a></p></body>
</html>
`;

/** Logs why if the file is invalid, and then returns undefined. */
function* loadRoute(self: Process, file: string, log: Log): Co<Route | undefined> {
  const fields = { component: 'configuration', file };
  try {
    const content = self.space.files.readFile(self.resolve(file));
    const route = readRoute(isPlaceholder(content) ? silent : content);
    yield* log.notify(noticesAbout(file, route));
    yield* log.write('INFO', 'Completed loading of configuration file', fields);
    return route;
  } catch (error) {
    if (!(error instanceof SettingsError) && !(error instanceof Errno)) throw error;
    const err = error instanceof Errno ? `open ${file}: ${error.message.toLowerCase()}` : error.message;
    yield* log.write('ERROR', 'Loading configuration file failed', { ...fields, err });
    return undefined;
  }
}

function alertsApi(self: Process, dispatcher: Dispatcher, { method, body }: HttpRequest): HttpResponse {
  if (method !== 'POST') {
    const receivers = [{ name: dispatcher.route.receiver }];
    const status = { inhibitedBy: [], silencedBy: [], state: 'active' };
    return json(
      200,
      dispatcher.firing.map((alert) => ({ ...shown(alert), receivers, status })),
    );
  }
  const alerts = alertsIn(body, self.clock.now);
  if (!alerts) return json(400, { code: 400, message: 'the body must be a list of alerts, each with labels' });
  for (const alert of alerts) dispatcher.add(alert);
  return text(200, '');
}

/** @throws FlagError */
function* serve(self: Process, version: string): Co<number> {
  // Before 0.13, flags had one dash.
  const isOld = /^0\.(\d|1[0-2])\./.test(version);
  const args = self.argv.slice(1).map((word) => (isOld ? word.replace(/^-(?=\w)/, '--') : word));
  const line = new CommandLine(flags, args);
  if (line.operands[0] !== undefined) throw new FlagError(`unexpected ${line.operands[0]}`);
  const [ports, log] = [line.ports(9093), new Log(self, line.logLevel())];
  const file = line.value('config.file') ?? 'alertmanager.yml';
  yield* log.write('INFO', 'Starting Alertmanager', { version: `(version=${version}, branch=HEAD)` });
  yield* log.notify(line.notices);
  const route = yield* loadRoute(self, file, log);
  if (!route) return 1;
  const dispatcher = new Dispatcher(self, route, log);
  function* reload(): Co<HttpResponse> {
    const next = yield* loadRoute(self, file, log);
    dispatcher.route = next ?? dispatcher.route;
    return next ? text(200, '') : text(500, 'failed to reload config\n');
  }
  function* answer(request: HttpRequest): Co<HttpResponse> {
    const path = request.target.replace(/\?.*/s, '');
    if (path === '/api/v2/alerts') return alertsApi(self, dispatcher, request);
    if (path === '/-/reload') return request.method === 'POST' ? yield* reload() : text(405, 'Method Not Allowed\n');
    if (path === '/-/healthy' || path === '/-/ready') return text(200, 'OK');
    if (path === '/') return text(200, landingPage, 'text/html; charset=utf-8');
    if (path.startsWith('/api/')) return text(501, `${path} is not emulated by Swarmbox\n`);
    if (path !== '/metrics') return text(404, '404 page not found\n');
    const help = "A metric with a constant '1' value labeled by version.";
    return text(200, metric('alertmanager_build_info', 'gauge', help, [[{ version }, 1]]));
  }
  for (const port of ports) {
    try {
      self.serve(port, answer);
    } catch (error) {
      if (!(error instanceof NetError)) throw error;
      yield* log.write('ERROR', 'Listen error', { err: `listen tcp :${port}: bind: ${error.fault}` });
      return 1;
    }
    yield* log.write('INFO', 'Listening on', { address: `[::]:${port}` });
  }
  self.trap('SIGHUP', () => {
    self.thread(
      (function* () {
        yield* reload();
      })(),
    );
  });
  yield* untilSignal(self);
  return 0;
}

/** The `alertmanager` program of a version. */
export const alertmanager = (version: string): Program =>
  function* (self) {
    if (self.argv.includes('--version')) {
      yield* self.print(`alertmanager, version ${version} (branch: HEAD, revision: 0000000)\n`);
      return 0;
    }
    try {
      return yield* serve(self, version);
    } catch (error) {
      if (!(error instanceof FlagError)) throw error;
      yield* self.printError(`alertmanager: error: ${error.message}, try --help\n`);
      return 1;
    }
  };
