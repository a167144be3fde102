import { installService, standIn, type Host } from '../host/index.ts';
import type { Co } from '../sim/index.ts';
import { createMember, type Control, type Member } from '../swarm/index.ts';
import type { Logger } from '../swarm/logger.ts';
import { Scope } from '../swarm/scope.ts';
import { PortTable } from './containers/ports.ts';
import { ContainerStore } from './containers/store.ts';
import type { Daemon } from './daemon.ts';
import { Events } from './events.ts';
import type { Registry } from './images/registry.ts';
import { ImageStore } from './images/store.ts';
import { writeLog } from './log.ts';
import { Mesh } from './networks/mesh.ts';
import { NetworkStore } from './networks/store.ts';
import { DockerService } from './service.ts';
import { createExecutor } from './swarm/executor.ts';
import { beginSwarm, joinSwarm } from './swarm/forming.ts';
import { SwarmMembership } from './swarm/membership.ts';
import { StateFolder } from './swarm/state-folder.ts';
import { emitSwarmEvents } from './system/swarm-events.ts';
import { containerdUnit } from './unit-files.ts';
import { installedEngine } from './versions.ts';
import { viewOf, type EngineView } from './view.ts';
import { VolumeStore } from './volumes/store.ts';

const SWARM_PORT = 2377;

export interface EngineOptions {
  host: Host;
  registry: Registry;
  /** Images that the host has already pulled: all of them, or a list of references. */
  cached: 'all' | readonly string[];
}

/** Docker Engine on one host, as the lab sees it. */
export interface Engine extends EngineView {
  readonly running: boolean;
  readonly member: Member;
  /** Creates a swarm with this node as its first manager, or joins one, without an API request. */
  readonly beginSwarm: () => Co<void>;
  readonly joinSwarm: (remote: string, token: string) => Co<void>;
  /** For code that only some labs load: `copySwarm`, and the readers of diagrams. */
  readonly daemon: Daemon;
}

/**
 * Installs an engine on a host: the service `docker`, which starts when the host boots, and answers at
 * /var/run/docker.sock.
 */
export function createEngine({ host, registry, cached }: EngineOptions): Engine {
  const { clock, chance } = host;
  const events = new Events(clock);
  const networks = new NetworkStore(host);
  const log: Logger = (...line) => writeLog(daemon, ...line);
  const member = createMember({
    hostname: host.name,
    clock,
    chance,
    plug: host.plug,
    log,
    follows: (rule) => host.olderRules?.has(rule) === true,
    executor: createExecutor(
      () => daemon,
      () => store.follow(),
    ),
    onRoleChange: () => follow(),
  });
  const installed = installedEngine(host);
  const daemon: Daemon = {
    host,
    clock,
    chance,
    id: uuidOf(chance.hex('engine', host.name, 32)),
    registry,
    events,
    images: (host.storage.images = new ImageStore(registry, cached, installed.traits.usesContainerdStore)),
    networks,
    volumes: new VolumeStore(host, events),
    containers: new ContainerStore(),
    ports: new PortTable(host, networks, () => daemon.traits),
    mesh: new Mesh(host, networks, log, () => daemon.traits),
    swarm: new SwarmMembership(clock, member),
    log,
    life: new Scope(clock),
    pid: 0,
    settings: {},
    ...installed,
  };
  events.imageLabels = (id) => daemon.images.find(id)?.remote.definition.config.Labels ?? {};
  const store = new StoreWatch(member, events);
  const folder = new StateFolder(daemon);
  /** Called when the node may have joined or left a swarm, or changed its role. */
  const follow = (): void => {
    store.follow();
    folder.follow();
  };
  const addresses = { listenAddress: `0.0.0.0:${SWARM_PORT}`, advertiseAddress: `${host.address}:${SWARM_PORT}` };
  const service = new DockerService(daemon, folder, follow);
  for (const unit of [standIn('containerd', containerdUnit), service.socket, service]) installService(host, unit);
  return {
    ...viewOf(daemon),
    member,
    *beginSwarm() {
      // Like the command line, this sends an empty list of address pools.
      yield* beginSwarm(daemon, { ...addresses, defaultAddressPool: [] });
      follow();
    },
    *joinSwarm(remote, token) {
      const joining = { token, remoteAddresses: [remote], availability: 'active', isDetected: true } as const;
      yield* joinSwarm(daemon, { ...addresses, ...joining });
      follow();
    },
    daemon,
    get running() {
      return service.active;
    },
  };
}

/** Makes a random UUID (version 4) of 32 hexadecimal digits. */
function uuidOf(digits: string): string {
  const variant = (8 + (Number.parseInt(digits.charAt(16), 16) % 4)).toString(16);
  return digits.replace(/^(.{8})(.{4}).(.{3}).(.{3})/, `$1-$2-4$3-${variant}$4-`);
}

/** Reports changes in this manager's store as events. Each init or join creates another store. */
class StoreWatch {
  readonly #member: Member;
  readonly #events: Events;
  #control: Control | undefined;
  #cancel: (() => void) | undefined;

  constructor(member: Member, events: Events) {
    this.#member = member;
    this.#events = events;
  }

  follow(): void {
    const { control } = this.#member;
    if (control === this.#control) return;
    this.#cancel?.();
    this.#control = control;
    this.#cancel = control && emitSwarmEvents(control, this.#events);
  }
}
