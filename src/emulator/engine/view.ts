import type { MountPoint } from '../api/index.ts';
import { onceEach } from '../sim/index.ts';
import type { Container, ContainerStatus, HealthState } from './containers/container.ts';
import type { Daemon } from './daemon.ts';
import type { NodeNetwork } from './networks/network.ts';
import { boundTo, type Volume } from './volumes/store.ts';
import { textsIn } from './volumes/texts.ts';

/** The state of a container as the lab's view contains it. */
export interface ContainerFacts {
  readonly id: string;
  readonly name: string;
  readonly image: string;
  readonly state: ContainerStatus;
  readonly health: HealthState['status'] | undefined;
  /** Undefined until the container has ended for the first time. */
  readonly exitCode: number | undefined;
  readonly taskId: string | undefined;
  readonly mounts: readonly MountPoint[];
  /** The container's addresses by network name. */
  readonly networks: Readonly<Record<string, string>>;
}

interface NetworkFacts {
  readonly id: string;
  readonly name: string;
  readonly driver: string;
  readonly scope: string;
}

/** An engine's state. Objects that have not changed are identical to those of the previous call. */
export interface EngineView {
  containers: () => ContainerFacts[];
  container: (id: string) => ContainerFacts | undefined;
  /** Containers that may have changed since the last call, by ID; undefined where one is gone. */
  touchedContainers: () => ReadonlyMap<string, ContainerFacts | undefined>;
  networks: () => readonly NetworkFacts[];
  /** The names of the volumes. */
  volumes: () => readonly string[];
  /** The volumes, each with the directory that has its files. */
  volumeDirectories: () => (readonly [Volume, string])[];
  /** Text files in the volumes, as pairs of `volume/path` and content; see `textsIn`. */
  volumeFiles: () => (readonly [string, string])[];
}

const none: ReadonlyMap<string, undefined> = new Map();

/** An engine's state for the lab's view. */
export function viewOf(daemon: Daemon): EngineView {
  const containers = new WeakMap<Container, ContainerFacts>();
  const container = (of: Container): ContainerFacts => {
    const known = containers.get(of);
    if (known && isTrue(known, of)) return known;
    const facts = factsOf(of);
    containers.set(of, facts);
    return facts;
  };
  const network = onceEach(({ id, name, driver, scope }: NodeNetwork): NetworkFacts => ({ id, name, driver, scope }));
  const networks = onceEach((all: readonly NodeNetwork[]) => all.map(network));
  const volumes = onceEach((all: readonly Volume[]) => all.map(({ name }) => name));
  const { touched } = daemon.containers;
  daemon.events.reported.subscribe(({ type, id, attributes }) => {
    if (type === 'container') touched.add(id);
    // A container's address comes with its connection to a network.
    if (type === 'network' && attributes['container']) touched.add(attributes['container']);
  });
  return {
    containers: () => daemon.containers.all.map(container),
    container: (id) => {
      const found = daemon.containers.byId(id);
      return found && container(found);
    },
    touchedContainers: () => {
      if (touched.size === 0) return none;
      const facts = new Map<string, ContainerFacts | undefined>();
      for (const id of touched) {
        const found = daemon.containers.byId(id);
        facts.set(id, found && container(found));
      }
      touched.clear();
      return facts;
    },
    networks: () => networks(daemon.networks.all),
    volumes: () => volumes(daemon.volumes.all),
    volumeDirectories: () =>
      daemon.volumes.all.map((volume) => [volume, boundTo(volume) ?? daemon.volumes.mountpoint(volume)]),
    volumeFiles: () => {
      // A loop, because this runs after every event, and `flatMap` is slow.
      const files: (readonly [string, string])[] = [];
      for (const volume of daemon.volumes.filled)
        for (const [path, text] of textsIn(daemon.host.root.files, daemon.volumes.mountpoint(volume), volume.labels))
          files.push([`${volume.name}${path}`, text]);
      return files;
    },
  };
}

const exitOf = ({ finishedAt, running, exitCode }: Container): number | undefined =>
  finishedAt === undefined || running ? undefined : exitCode;

const factsOf = (container: Container): ContainerFacts => ({
  id: container.id,
  name: container.name,
  image: container.config.Image.replace(/@sha256:[0-9a-f]+$/, ''),
  state: container.status,
  health: container.health?.status,
  exitCode: exitOf(container),
  taskId: container.task?.taskId,
  mounts: container.mounts.map(({ point }) => point),
  networks: Object.fromEntries([...container.endpoints].map(([name, { address }]) => [name, address])),
});

/** Whether the stored data of a container are up to date. Only the compared properties can change. */
function isTrue(facts: ContainerFacts, container: Container): boolean {
  if (facts.state !== container.status || facts.name !== container.name) return false;
  if (facts.health !== container.health?.status || facts.exitCode !== exitOf(container)) return false;
  for (const [name, { address }] of container.endpoints) if (facts.networks[name] !== address) return false;
  // Counting the keys of every container each time would take longer than the rest of the function.
  let count = container.endpoints.size;
  for (const _ in facts.networks) count--;
  return count === 0;
}
