import type { HostConfig } from '../../api/index.ts';
import { portsOf } from '../container/config.ts';
import { pairs, shellWords } from '../flags/text.ts';
import { pathOf } from '../service/find.ts';
import type { Command } from '../command.ts';
import { containersOf } from './containers.ts';
import { containerOf, label } from './create.ts';
import { inject } from './inline-files.ts';
import { eventsOf } from './events.ts';
import { projectOf, selected, type ProjectService } from './project.ts';
import { createServices, prepareImages, startInOrder, warnOfKeys } from './up.ts';
import { waitFor } from './wait.ts';

/**
 * `docker compose run`: starts an additional container of a service, with its own command (models docker/compose
 * pkg/compose/run.go).
 */
export const run: Command = function* (call) {
  const { self, api, flags, args } = call;
  const [name = '', ...command] = args;
  const project = yield* projectOf({ ...call, args: [name] });
  const service = selected(project, [name]).find((each) => each.name === name) as ProjectService;
  const needed = flags.is('no-deps') ? [] : selected(project, [name], true).filter((each) => each !== service);
  yield* warnOfKeys(call, project, [...needed, service]);
  yield* prepareImages(call, [...needed, service]);
  const events = eventsOf(self, 'Running');
  try {
    const containers = yield* createServices(call, project, needed, events);
    yield* startInOrder(call, needed, containers, events);
    yield* waitFor(call, service.waits, containers, events);
  } finally {
    yield* events.end();
  }

  const { spec } = service;
  const interactive = !flags.has('interactive') || flags.is('interactive');
  const { HostConfig, NetworkingConfig, Labels, ...body } = containerOf(
    call,
    project,
    {
      ...service,
      spec: {
        ...spec,
        ...(command.length > 0 ? { command } : {}),
        ...(flags.has('entrypoint') ? { entrypoint: shellWords(flags.text('entrypoint')) } : {}),
        ...(flags.has('user') ? { user: flags.text('user') } : {}),
        ...(flags.has('workdir') ? { working_dir: flags.text('workdir') } : {}),
        environment: { ...spec.environment, ...pairs(flags.all('env')) },
        ports: flags.is('service-ports') ? (spec.ports ?? []) : [],
        tty: self.stdout.terminal !== undefined && !flags.is('no-TTY'),
        stdin_open: interactive,
      },
    },
    1,
    spec.depends_on ? yield* containersOf(call, project.name, true) : [],
  );
  const host = HostConfig as HostConfig;
  const ports = portsOf(flags);
  const networks = Object.keys((NetworkingConfig as { EndpointsConfig: object }).EndpointsConfig);
  const slug = self.chance.hex('compose run', `${self.clock.now} ${self.pid}`);
  const created = yield* api.post<{ Id: string }>(
    '/containers/create',
    {
      ...body,
      ExposedPorts: { ...(body['ExposedPorts'] as object), ...ports.exposed },
      HostConfig: {
        ...host,
        AutoRemove: flags.is('rm'),
        RestartPolicy: { Name: '', MaximumRetryCount: 0 },
        PortBindings: { ...host.PortBindings, ...ports.bindings },
        Binds: [
          ...(host.Binds ?? []),
          ...flags.all('volume').map((each) => each.replace(/^\.[^:]*/, (path) => self.resolve(path))),
        ],
      },
      // The container has no alias, so the service's name does not resolve to it.
      NetworkingConfig: { EndpointsConfig: Object.fromEntries(networks.map((each) => [each, {}])) },
      Labels: { ...(Labels as object), [label('oneoff')]: 'True', [label('slug')]: slug },
    },
    { name: flags.text('name') || `${project.name}-${name}-run-${slug.slice(0, 12)}` },
  );
  yield* inject(call, project, service, created.Id);
  if (flags.is('detach')) {
    yield* api.post(pathOf('containers', created.Id, '/start'));
    yield* self.print(`${created.Id}\n`);
    return 0;
  }
  self.argv = ['docker', 'start', '-a', ...(interactive ? ['-i'] : []), created.Id];
  return yield* call.docker(self);
};
