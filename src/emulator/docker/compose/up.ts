import { Interrupted } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { warnOfShortfalls } from '../compose-file/settings.ts';
import { networkSettings } from '../compose-file/stack-settings.ts';
import { DaemonError, Failure } from '../failure.ts';
import { omitEmpty } from '../format/omit.ts';
import { pathOf } from '../service/find.ts';
import type { Call, Command } from '../command.ts';
import { containersOf, nameOf, numberOf, serviceName, type Listed } from './containers.ts';
import { inject } from './inline-files.ts';
import { containerName } from './shared.ts';
import { containerOf, fullName, label, usedNetworks, version } from './create.ts';
import { eventsOf, silent, type Events } from './events.ts';
import { projectOf, selected, type Project, type ProjectService } from './project.ts';
import { warn } from './warn.ts';
import { buildServices, exists, hasImage, pullServices } from './images.ts';
import { networkOnlySettings, serviceSettings } from './keys.ts';
import { followLogs, shortName } from './list.ts';
import { together } from './together.ts';
import { waitFor, waitForAll } from './wait.ts';

/**
 * `docker compose up`: creates images, networks and volumes, then containers (models docker/compose
 * pkg/compose/{create,convergence}.go).
 */
export const up: Command = function* (call) {
  const { self, flags, args } = call;
  const project = yield* projectOf(call);
  const services = selected(project, args, !flags.is('no-deps'));
  yield* warnOfKeys(call, project, services);
  yield* prepareImages(call, services);
  const events = eventsOf(self, 'Running');
  const ready: Listed[] = [];
  try {
    ready.push(...(yield* createServices(call, project, services, events)));
    if (flags.is('no-start')) return 0;
    if (flags.is('detach') || flags.is('wait')) yield* startInOrder(call, services, ready, events);
    if (flags.is('wait')) yield* waitForAll(call, services, ready, events);
  } finally {
    yield* events.end();
  }
  return flags.is('detach') || flags.is('wait') ? 0 : yield* attached(call, project, services, ready);
};

/**
 * Starts the containers of services, each service when its dependencies satisfy the conditions in the file.
 *
 * @param onStart called after each start
 */
export function* startInOrder(
  call: Call,
  services: readonly ProjectService[],
  containers: readonly Listed[],
  events: Events,
  onStart?: (container: Listed) => void,
): Co<void> {
  for (const { name, waits } of services) {
    yield* waitFor(call, waits, containers, events);
    for (const container of containers.filter((each) => serviceName(each) === name)) {
      yield* start(call, container, events);
      onStart?.(container);
    }
  }
}

/** `docker compose create`: does the same as `up`, without starting containers. */
export const create: Command = (call) => {
  call.flags.add('no-start', true);
  return up(call);
};

/** `docker compose scale web=3`. */
export const scale: Command = (call) => {
  const { flags, args } = call;
  for (const text of args) {
    const [, name, count] = /^([^=]+)=(.+)$/.exec(text) ?? [];
    if (name === undefined || count === undefined) throw new Failure(`invalid scale specifier: ${text}`);
    if (!/^[+-]?\d+$/.test(count))
      throw new Failure(`invalid scale specifier: can't parse replica value as int: ${text}`);
    flags.add('scale', [text]);
  }
  flags.add('detach', true);
  return up({ ...call, args: args.map((text) => text.replace(/=.*/, '')) });
};

/** Prints a line for each key of services and networks that does less than in Docker. Throws Failure for a provider. */
export function* warnOfKeys(call: Call, project: Project, services: readonly ProjectService[]): Co<void> {
  const provided = services.find(({ spec }) => spec.provider);
  if (provided) throw new Failure(`services.${provided.name}.provider is not emulated by Swarmbox`);
  const used = usedNetworks(project);
  yield* warnOfShortfalls(call, [
    ...services.flatMap(({ name, spec }) => serviceSettings(name, spec)),
    ...networkSettings(project.compose, used),
    ...used.flatMap((key) => networkOnlySettings(project.compose, key)),
  ]);
}

/** Creates the networks and volumes of a project, and the containers of services, without starting any. */
export function* createServices(
  call: Call,
  project: Project,
  services: readonly ProjectService[],
  events: Events,
): Co<Listed[]> {
  yield* networks(call, project, events);
  yield* volumes(call, project, events);
  const before = yield* containersOf(call, project.name, true);
  yield* orphans(call, project, before);
  const ready: Listed[] = [];
  for (const service of services)
    ready.push(...(yield* converge(call, project, service, [...ready, ...before], events)));
  return ready;
}

/** Without `-d`: prints the containers' output until they end or Ctrl-C stops them. */
function* attached(
  call: Call,
  project: Project,
  services: readonly ProjectService[],
  ready: readonly Listed[],
): Co<number> {
  const { self } = call;
  const { name } = project;
  const containers = ready.toSorted((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
  const from = self.clock.now;
  yield* self.print(`Attaching to ${containers.map((each) => shortName(name, each)).join(', ')}\n`);
  const logs = followLogs(call, name, containers, from);
  try {
    yield* startInOrder(call, services, ready, silent, logs.add);
    yield* logs.ended();
    return 0;
  } catch (error) {
    logs.stop();
    if (!(error instanceof Interrupted)) throw error;
    yield* self.printError('Gracefully stopping... (press Ctrl+C again to force)\n');
    const events = eventsOf(self, 'Stopping');
    yield* together(call, project, containers, (container) => stop(call, container, events), true);
    yield* events.end();
    return 130;
  }
}

/** Pulls missing images (or according to `--pull`), then builds those that could not be pulled. */
export function* prepareImages(call: Call, services: readonly ProjectService[]): Co<void> {
  const missing = yield* without(call, services);
  const policy = call.flags.text('pull', 'policy');
  if (!['policy', 'always', 'missing', 'never', 'build'].includes(policy))
    throw new Failure(`invalid --pull option ${JSON.stringify(policy)}`);
  const wanted = policy === 'always' ? services : policy === 'never' ? [] : missing;
  yield* pullServices(
    call,
    wanted.filter(({ spec }) => spec.image !== undefined),
  );
  if (call.flags.is('no-build')) return;
  yield* buildServices(call, call.flags.is('build') ? services : yield* without(call, missing));
}

/** The services without a local image. */
function* without(call: Call, services: readonly ProjectService[]): Co<ProjectService[]> {
  const missing: ProjectService[] = [];
  for (const service of services) if (!(yield* hasImage(call, service.image))) missing.push(service);
  return missing;
}

/** Creates an object unless it exists. */
function* ensure(
  call: Call,
  kind: 'networks' | 'volumes',
  name: string,
  shown: string,
  body: Record<string, unknown>,
  events: Events,
): Co<void> {
  if (yield* exists(call, pathOf(kind, name))) return;
  yield* events.report({ id: shown, status: 'working', state: 'Creating' });
  try {
    yield* call.api.post(`/${kind}/create`, { Name: name, ...body });
  } catch (error) {
    yield* events.report({ id: shown, status: 'error', state: 'Error' });
    throw error;
  }
  yield* events.report({ id: shown, status: 'done', state: 'Created' });
}

const own = (project: Project, kind: string, key: string): Record<string, string> => ({
  [label(kind)]: key,
  [label('project')]: project.name,
  [label('version')]: version,
});

function* networks(call: Call, project: Project, events: Events): Co<void> {
  for (const key of usedNetworks(project)) {
    const name = fullName(project, 'networks', key);
    const spec = project.compose.networks[key];
    if (!spec && key !== 'default')
      throw new Failure(`service refers to undefined network ${key}: invalid compose project`);
    if (spec?.external) {
      if ((yield* exists(call, pathOf('networks', name))) || (yield* isInSwarm(call))) continue;
      throw new Failure(`network ${name} declared as external, but could not be found`);
    }
    const config = spec?.ipam?.config?.map(({ subnet, gateway, ip_range }) =>
      omitEmpty({ Subnet: subnet, IPRange: ip_range, Gateway: gateway }),
    );
    const body = {
      Driver: spec?.driver ?? 'bridge',
      Options: spec?.driver_opts ?? null,
      Internal: spec?.internal ?? false,
      Attachable: spec?.attachable ?? false,
      ...(config ? { IPAM: { Config: config } } : {}),
      Labels: { ...spec?.labels, ...own(project, 'network', key) },
    };
    yield* ensure(call, 'networks', name, `Network ${name}`, body, events);
  }
}

/** A node of a swarm knows only those of its networks that are in use there; the engine then asks the managers. */
function* isInSwarm({ api }: Call): Co<boolean> {
  const { Swarm } = yield* api.get<{ Swarm?: { LocalNodeState?: string } }>('/info');
  return !['', 'inactive', 'locked'].includes(Swarm?.LocalNodeState ?? '');
}

function* volumes(call: Call, project: Project, events: Events): Co<void> {
  for (const [key, spec] of Object.entries(project.compose.volumes)) {
    const name = fullName(project, 'volumes', key);
    if (spec.external) {
      if (yield* exists(call, pathOf('volumes', name))) continue;
      throw new Failure(`external volume ${JSON.stringify(name)} not found`);
    }
    const body = {
      Driver: spec.driver ?? '',
      DriverOpts: spec.driver_opts ?? null,
      Labels: { ...spec.labels, ...own(project, 'volume', key) },
    };
    yield* ensure(call, 'volumes', name, `Volume ${JSON.stringify(name)}`, body, events);
  }
}

/** Containers of services that are no longer in the project's files. */
export function orphansOf({ services, asleep }: Project, containers: readonly Listed[]): readonly Listed[] {
  const known = [...services.map(({ name }) => name), ...asleep];
  return containers.filter((each) => !known.includes(serviceName(each)));
}

function* orphans(call: Call, project: Project, containers: readonly Listed[]): Co<void> {
  const left = orphansOf(project, containers);
  if (left.length === 0) return;
  if (!call.flags.is('remove-orphans'))
    return yield* warn(
      call,
      `Found orphan containers ([${left.map(nameOf).join(' ')}]) for this project. If you removed or renamed this service in your compose file, you can run this command with the --remove-orphans flag to clean it up.`,
    );
  for (const { Id } of left) yield* call.api.delete(pathOf('containers', Id), { force: true });
}

function scaleOf({ flags }: Call, { name, spec }: ProjectService): number {
  const given = flags.all('scale').find((each) => each.startsWith(`${name}=`));
  return given === undefined ? (spec.scale ?? spec.deploy?.replicas ?? 1) : Number(given.slice(name.length + 1));
}

/**
 * Creates, recreates and removes containers of a service to match the file, without starting any.
 *
 * @param before the project's containers; of two with the same name, the first is newer
 */
function* converge(
  call: Call,
  project: Project,
  service: ProjectService,
  before: readonly Listed[],
  events: Events,
): Co<Listed[]> {
  const { api, flags } = call;
  const mine = before.filter((each) => serviceName(each) === service.name).sort((a, b) => numberOf(a) - numberOf(b));
  const scale = scaleOf(call, service);
  const image = yield* api.get<{ Id: string }>(`/images/${encodeURI(service.image)}/json`);
  const ready: Listed[] = [];
  for (const container of mine.slice(scale)) yield* remove(call, container, events);
  for (let number = 1; ready.length < scale; number++) {
    const known = mine.slice(0, scale).find((each) => numberOf(each) === number);
    const body = containerOf(call, project, service, number, before);
    const labels = body['Labels'] as Record<string, string>;
    const name = containerName(project, service.name, number);
    const id = `Container ${name}`;
    const same = known?.Labels[label('config-hash')] === labels[label('config-hash')] && known?.ImageID === image.Id;
    if (known && ((same && !flags.is('force-recreate')) || flags.is('no-recreate'))) {
      if (known.State === 'running') yield* events.report({ id, status: 'done', state: 'Running' });
      else yield* events.report({ id, status: 'done', state: 'Created' });
      ready.push(known);
      continue;
    }
    yield* events.report({ id, status: 'working', state: known ? 'Recreate' : 'Creating' });
    try {
      if (known) {
        yield* api.post(pathOf('containers', known.Id, '/stop'), undefined, patience(call));
        yield* api.delete(pathOf('containers', known.Id));
      }
      const { Id } = yield* api.post<{ Id: string }>('/containers/create', body, { name });
      yield* inject(call, project, service, Id);
      ready.push({ ...(known ?? blank), Id, Names: [`/${name}`], State: 'created', Labels: labels });
    } catch (error) {
      if (error instanceof DaemonError) yield* events.report({ id, status: 'error', state: error.message });
      throw error;
    }
    yield* events.report({ id, status: 'done', state: known ? 'Recreated' : 'Created' });
  }
  return ready;
}

const blank: Listed = {
  Id: '',
  Names: [],
  Image: '',
  ImageID: '',
  Command: '',
  Created: 0,
  State: 'created',
  Status: '',
  Labels: {},
  Ports: [],
};

/** Starts a container unless it is running. */
export function* start({ api }: Call, container: Listed, events: Events): Co<void> {
  if (container.State === 'running') return;
  const id = `Container ${nameOf(container)}`;
  yield* events.report({ id, status: 'working', state: 'Starting' });
  yield* api.post(pathOf('containers', container.Id, '/start'));
  yield* events.report({ id, status: 'done', state: 'Started' });
}

/** The query for the grace period of `--timeout`. */
export const patience = ({ flags }: Call): { t?: number } =>
  flags.has('timeout') ? { t: flags.number('timeout') } : {};

/** Stops a container. */
export function* stop(call: Call, container: Listed, events: Events): Co<void> {
  const id = `Container ${nameOf(container)}`;
  yield* events.report({ id, status: 'working', state: 'Stopping' });
  yield* call.api.post(pathOf('containers', container.Id, '/stop'), undefined, patience(call));
  yield* events.report({ id, status: 'done', state: 'Stopped' });
}

/** Stops and removes a container. */
export function* remove(call: Call, container: Listed, events: Events): Co<void> {
  yield* stop(call, container, events);
  const id = `Container ${nameOf(container)}`;
  yield* events.report({ id, status: 'working', state: 'Removing' });
  yield* call.api.delete(pathOf('containers', container.Id), { force: true, v: call.flags.is('volumes') });
  yield* events.report({ id, status: 'done', state: 'Removed' });
}
