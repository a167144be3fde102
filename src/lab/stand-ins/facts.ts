import type { Container } from '../../emulator/engine/containers/container.ts';
import type { Daemon } from '../../emulator/engine/daemon.ts';
import type { FileSystem, Space } from '../../emulator/host/index.ts';
import type { Lab } from '../lab.ts';

/* What a container gets, in terms that are the same for one of Compose and for a task's. */

/** `service` is whether it runs at all. */
export type Aspect = 'service' | 'environment' | 'command' | 'user' | 'files' | 'names' | 'ports';

export interface Fact {
  readonly aspect: Aspect;
  /**
   * - `environment`: a variable's name.
   * - `files`: a file's path, or `write PATH` for what can be written to a mount, and whether it has its earlier data.
   * - `names`: a host name.
   * - `ports`: `80/tcp` for the old server, `80/tcp on other nodes`, `80/tcp on one address`, or `from SERVICE`.
   */
  readonly subject: string;
  readonly value: string;
  /** The other services that it's about. */
  readonly others: readonly string[];
}

/** By aspect and subject. */
export type Facts = ReadonlyMap<string, Fact>;

export interface Questions {
  /** The service of a container with these labels. */
  readonly serviceOf: (labels: Readonly<Record<string, string>>) => string;
  /** The host names to look up. */
  readonly names: readonly string[];
  /** The files and folders to read, by service. */
  readonly paths: (service: string) => readonly string[];
}

export const dataMark = '.earlier-data';

interface Running {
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
  ['health check', config.Healthcheck?.Test?.length ? JSON.stringify(config.Healthcheck.Test) : undefined],
];

const userOf = ({ container: { main } }: Running): Pairs => [
  ['ID', `${main?.user.uid}:${main?.user.gid}`],
  ['groups', main?.user.groups?.join()],
];

function* contentsOf(files: FileSystem, path: string): Pairs {
  if (!files.exists(path)) return;
  const { kind } = files.stat(path);
  const inside = kind === 'directory' ? files.smallFiles(path, 200, Infinity) : [];
  for (const [name, content] of kind === 'file' ? [['', files.readFile(path)] as const] : inside)
    if (!name.endsWith(dataMark)) yield [path + name, `${files.stat(path + name).mode & 0o100}:${content}`];
}

function* filesOf({ space: { files }, container }: Running, paths: readonly string[]): Pairs {
  const own = container.mounts.map(({ point }) => point.Destination.replace(/(?<=.)\/+$/, ''));
  for (const path of paths) yield* contentsOf(files, path);
  for (const { target, type, readOnly } of files.mounts) {
    if (!own.includes(target) && target !== '/') continue;
    const mark = `${target}/${dataMark}`;
    const data = target !== '/' && files.exists(mark) ? files.readFile(mark) : '';
    const access = readOnly ? '' : type === 'tmpfs' ? 'memory' : 'disk';
    yield [`write ${target}`, access + data];
  }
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

/** The facts about one container of each service that is up. */
export function factsOf(lab: Lab, { serviceOf, names, paths }: Questions): Map<string, Facts> {
  const all = runningIn(lab).filter(isUp);
  const services = new Map(all.map((each) => [serviceOf(each.container.config.Labels), each]));
  const owners = new Map([...services].flatMap(([name, each]) => addressesOf(each).map((address) => [address, name])));
  const namesOf = ({ space }: Running): Pairs =>
    names.map((name) => {
      const addresses = space.lookup(name) ?? [];
      const targets = new Set(addresses.map((address) => owners.get(address) ?? address));
      return [name, [...targets].sort().join(), addresses.flatMap((address) => owners.get(address) ?? [])];
    });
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
        ['names', namesOf(running)],
        ['ports', [...portsOf(running), ...peersOf(running)]],
      ];
      const facts = aspects.flatMap(([aspect, pairs]) =>
        [...pairs].flatMap(([subject, value, others = []]) =>
          value || (value === '' && aspect === 'environment') ? { aspect, subject, value, others } : [],
        ),
      );
      return [name, new Map(facts.map((fact) => [`${fact.aspect} ${fact.subject}`, fact]))];
    }),
  );
}
