import type { Container } from '../../emulator/engine/containers/container.ts';
import type { Daemon } from '../../emulator/engine/daemon.ts';
import type { Space } from '../../emulator/host/index.ts';
import type { Lab } from '../lab.ts';
import { earlierData, filesAt } from './writes.ts';

/* What a container gets, in terms that are the same for one of Compose and for a task's. */

/** `service` is whether it runs at all. */
export type Aspect = 'service' | 'environment' | 'command' | 'user' | 'files' | 'names' | 'ports' | 'routes';

export interface Fact {
  readonly aspect: Aspect;
  /**
   * - `environment`: a variable's name.
   * - `files`: a file's path, `data PATH` for a mount's earlier data, `write PATH` if it can be written to, and
   *   `keep PATH` if the next container finds what was written.
   * - `names`: a host name, or `NAME in its health check` for one of its own that has to resolve before it's healthy.
   * - `ports`: `80/tcp` for the old server, `80/tcp on other nodes`, `80/tcp on one address`, or `from SERVICE`.
   * - `routes`: what it finds through Docker's socket.
   */
  readonly subject: string;
  readonly value: string;
  /** The other services that it's about. */
  readonly others: readonly string[];
}

/** How a container was started, and where. */
export interface Surroundings {
  readonly node: string;
  readonly argv: readonly string[];
  readonly environment: ReadonlyMap<string, string>;
  readonly labels: Readonly<Record<string, string>>;
  /** Those of a task's service. */
  readonly serviceLabels: Readonly<Record<string, string>> | undefined;
  readonly networks: readonly string[];
  readonly hasSocket: boolean;
}

export interface Questions {
  /** The service of a container with these labels. */
  readonly serviceOf: (labels: Readonly<Record<string, string>>) => string;
  /** The files and folders to read, by service. */
  readonly paths: (service: string) => readonly string[];
}

export interface Running {
  readonly container: Container;
  readonly space: Space;
  readonly daemon: Daemon;
  readonly isOnOldServer: boolean;
}

export const runningIn = ({ cluster }: Lab): Running[] =>
  [...cluster.machines.values()].flatMap(({ engine: { daemon } }, i) =>
    daemon.containers.all.flatMap((container) =>
      container.space ? { container, space: container.space, daemon, isOnOldServer: i === 0 } : [],
    ),
  );

/** A task only gets its names and its requests once it's healthy. */
export const isUp = ({ container: { running, health, task } }: Running): boolean =>
  running && (!task || (health?.status ?? 'healthy') === 'healthy');

type Pairs = Iterable<readonly [subject: string, value: string | undefined, others?: readonly string[]]>;

const environmentOf = ({ container: { main } }: Running, all: readonly Running[]): Pairs =>
  // A host name that nobody has chosen is the ID of a container.
  [...(main?.env ?? [])].filter(
    ([name, value]) => name !== 'HOSTNAME' || !all.some(({ container }) => container.id.slice(0, 12) === value),
  );

const commandOf = ({ container: { argv, main, config } }: Running): Pairs => [
  ['arguments', JSON.stringify(argv)],
  ['working directory', main?.cwd],
  [
    'health check',
    (config.Healthcheck?.Test?.[0] ?? 'NONE') === 'NONE' ? undefined : JSON.stringify(config.Healthcheck!.Test),
  ],
];

const userOf = ({ container: { main } }: Running): Pairs => [
  ['ID', `${main?.user.uid}:${main?.user.gid}`],
  ['groups', main?.user.groups?.join()],
];

/** Its root and its mounts. */
export const placesOf = ({ container }: Running): string[] => [
  '/',
  ...container.mounts.map(({ point }) => point.Destination.replace(/(?<=.)\/+$/, '')),
];

function* filesOf(running: Running, paths: readonly string[]): Pairs {
  const { files } = running.space;
  for (const [path, content] of paths.flatMap((each) => filesAt(files, each)))
    yield [path, `${files.stat(path).mode & 0o100}:${content}`];
  for (const path of placesOf(running)) yield [`data ${path}`, earlierData(files, path)];
}

function* portsOf({ container, daemon, isOnOldServer }: Running): Pairs {
  const found = new Map<string, Set<string>>();
  const add = (subject: string, port: number, isChosen: boolean): void =>
    void found.set(subject, (found.get(subject) ?? new Set<string>()).add(isChosen ? String(port) : 'any'));
  for (const { hostIp, hostPort, containerPort, protocol } of daemon.ports.of(container)) {
    const port = `${containerPort}/${protocol}`;
    const where = !/^(0\.0\.0\.0|::)$/.test(hostIp) ? ' on one address' : isOnOldServer ? '' : ' on other nodes';
    const asked = container.hostConfig.PortBindings?.[port] ?? [];
    add(
      port + where,
      hostPort,
      asked.some(({ HostPort }) => Number.parseInt(HostPort, 10) === hostPort),
    );
  }
  const { ports = [], spec } = container.task?.endpoint ?? {};
  const asked = new Set(spec?.Ports?.map(({ PublishedPort }) => PublishedPort));
  for (const { PublishMode, TargetPort, PublishedPort = 0, Protocol = 'tcp' } of ports)
    if (PublishMode !== 'host')
      for (const where of ['', ' on other nodes'])
        add(`${TargetPort}/${Protocol}${where}`, PublishedPort, asked.has(PublishedPort));
  for (const [subject, numbers] of found) yield [subject, [...numbers].sort().join()];
}

/** The networks on which other containers can reach it. Those of the routing mesh don't count. */
const networksOf = ({ container, daemon }: Running): string[] =>
  [...container.endpoints.keys()].flatMap((name) =>
    /^(none|ingress|docker_gwbridge)$/.test(name) ? [] : name === 'host' ? daemon.host.name : name,
  );

const addressesOf = ({ container: { endpoints, task } }: Running): string[] => [
  ...[...endpoints.values()].map(({ address }) => address),
  ...(task?.endpoint?.virtualIps ?? []).map(({ addr }) => addr.replace(/\/.*/, '')),
];

export function surroundingsOf(lab: Lab, running: Running): Surroundings {
  const { config, argv, main, mounts } = running.container;
  const service = lab.view().swarm?.services[config.Labels['com.docker.swarm.service.id'] ?? ''];
  return {
    node: running.daemon.host.name,
    argv,
    environment: main?.env ?? new Map(),
    labels: config.Labels,
    serviceLabels: service && (service.spec.Labels ?? {}),
    networks: networksOf(running),
    hasSocket: mounts.some(({ point }) => point.Source.endsWith('/docker.sock')),
  };
}

/** The host names to look up, and those that a task found when its health check first ran. */
export interface Lookups {
  readonly names: readonly string[];
  readonly atFirstCheck: WeakMap<Space, ReadonlySet<string>>;
}

/** What can be read off one container of each service. */
export function factsOf(
  services: ReadonlyMap<string, Running>,
  { paths }: Questions,
  { names, atFirstCheck }: Lookups,
): Map<string, Fact[]> {
  const all = [...services.values()];
  const owners = new Map([...services].flatMap(([name, each]) => addressesOf(each).map((address) => [address, name])));
  function* namesOf(service: string, { space, container }: Running): Pairs {
    const checked = new Set(container.config.Healthcheck?.Test?.join(' ').split(/[^\w.-]+/));
    for (const name of names) {
      const addresses = space.lookup(name) ?? [];
      const found = addresses.flatMap((address) => (address === '127.0.0.1' ? service : (owners.get(address) ?? [])));
      yield [name, [...new Set(found.length > 0 ? found : addresses)].sort().join(), found];
      if (checked.has(name) && found.includes(service) && (!container.task || atFirstCheck.get(space)?.has(name)))
        yield [`${name} in its health check`, 'resolves'];
    }
  }
  const peersOf = (running: Running): Pairs =>
    [...services].flatMap(([name, other]) =>
      other !== running && networksOf(other).some((network) => networksOf(running).includes(network))
        ? [[`from ${name}`, 'reachable', [name]] as const]
        : [],
    );
  return new Map(
    [...services].map(([name, running]) => {
      const aspects: readonly (readonly [Aspect, Pairs])[] = [
        ['environment', environmentOf(running, all)],
        ['command', commandOf(running)],
        ['user', userOf(running)],
        ['files', filesOf(running, paths(name))],
        ['names', namesOf(name, running)],
        ['ports', [...portsOf(running), ...peersOf(running)]],
      ];
      const facts = aspects.flatMap(([aspect, pairs]) =>
        [...pairs].flatMap(([subject, value, others = []]) =>
          value || (value === '' && aspect === 'environment') ? { aspect, subject, value, others } : [],
        ),
      );
      return [name, facts];
    }),
  );
}
