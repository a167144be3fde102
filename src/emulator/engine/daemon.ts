import type { Release } from '../api/releases.ts';
import type { Host } from '../host/index.ts';
import type { Chance, Clock, Co, Micros } from '../sim/index.ts';
import type { Logger } from '../swarm/logger.ts';
import type { Scope } from '../swarm/scope.ts';
import type { PortTable } from './containers/ports.ts';
import type { ContainerStore } from './containers/store.ts';
import type { Events } from './events.ts';
import type { Registry } from './images/registry.ts';
import type { ImageStore } from './images/store.ts';
import type { Mesh } from './networks/mesh.ts';
import type { NetworkStore } from './networks/store.ts';
import type { Settings } from './settings.ts';
import type { SwarmMembership } from './swarm/membership.ts';
import type { Original } from './swarm/original.ts';
import type { EngineTraits } from './versions.ts';
import type { VolumeStore } from './volumes/store.ts';

/** The parts of one engine. */
export interface Daemon {
  readonly host: Host;
  readonly clock: Clock;
  readonly chance: Chance;
  /** `F7DN:UPPC:…` of `docker info`. */
  readonly id: string;
  readonly registry: Registry;
  readonly events: Events;
  readonly images: ImageStore;
  readonly networks: NetworkStore;
  readonly volumes: VolumeStore;
  readonly containers: ContainerStore;
  readonly ports: PortTable;
  readonly mesh: Mesh;
  readonly swarm: SwarmMembership;
  readonly log: Logger;
  /** Ends when dockerd is killed or loses power, and with it the pulls, pushes and builds that are under way. */
  life: Scope;
  /** That of the latest dockerd process. */
  pid: number;
  settings: Settings;
  /** The version of its package, the release that stands for it, and how that release behaves. */
  version: string;
  release: Release;
  traits: EngineTraits;
  /** The release whose containerd is installed. */
  runtime: Release;
  /** Set on the nodes of an imported swarm. */
  original?: Original;
}

/** The duration of an operation, chosen at random from `low` to `high` milliseconds. */
export const durationOf = (daemon: Daemon, work: string, low: number, high: number): Micros =>
  daemon.chance.between('engine', work, low * 1_000, high * 1_000);

/**
 * Keeps a processor of the host busy for `low` to `high` milliseconds, as making and removing parts of a container does
 * (namespaces, cgroups, mounts, networks). This takes longer while other work uses the processors.
 */
export const work = (daemon: Daemon, name: string, low: number, high: number): Co<void> =>
  daemon.host.processors.work(durationOf(daemon, name, low, high));
