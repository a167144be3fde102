import { daemonParts } from './daemon-parts.ts';
import { standIn, type Host, type Service } from '../host/index.ts';
import { listedVersion } from '../host/packages.ts';
import { lazy, load, millisecond, second, Signal, sleep, wait, type Co } from '../sim/index.ts';
import { createMember, type Control, type Member } from '../swarm/index.ts';
import { createRouter } from './api/router.ts';
import { PortTable } from './containers/ports.ts';
import { ContainerStore } from './containers/store.ts';
import { durationOf, engineVersion, type Daemon } from './daemon.ts';
import { Events } from './events.ts';
import type { Registry } from './images/registry.ts';
import { ImageStore } from './images/store.ts';
import { Mesh } from './networks/mesh.ts';
import { NetworkStore } from './networks/store.ts';
import { losePower, restartContainers } from './power.ts';
import { routes } from './routes.ts';
import type { Settings } from './settings.ts';
import { createExecutor, dropIdleNetworks } from './swarm/executor.ts';
import { DockerSocket } from './socket.ts';
import { beginSwarm, joinSwarm } from './swarm/forming.ts';
import { SwarmMembership } from './swarm/membership.ts';
import { StateFolder } from './swarm/state-folder.ts';
import { emitSwarmEvents } from './system/swarm-events.ts';
import { viewOf, type EngineView } from './view.ts';
import { VolumeStore } from './volumes/store.ts';

const serveMetrics = lazy(daemonParts.metrics, 'serveMetrics');
const stopContainers = lazy(daemonParts.stop, 'stopContainers');
const settingsFile = '/etc/docker/daemon.json';
/** How long a starting daemon waits for its node to be ready in the swarm (moby's swarmConnectTimeout). */
const SWARM_TIMEOUT = 20 * second;
const POLL = 10 * millisecond;
const SWARM_PORT = 2377;
/** The folders that a daemon creates when it starts, where they are missing. */
const folders = 'buildkit containers image network overlay2 plugins runtimes swarm tmp volumes'.split(' ');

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
  /** For `copySwarm`, which only labs with an imported swarm load. */
  readonly daemon: Daemon;
  /** Emitted when any data in the views may have changed. */
  readonly changed: Signal<void>;
}

/**
 * Installs an engine on a host: the service `docker`, which starts when the host boots, and answers at
 * /var/run/docker.sock.
 */
export function createEngine({ host, registry, cached }: EngineOptions): Engine {
  const { clock, chance } = host;
  const events = new Events(clock);
  const networks = new NetworkStore(host);
  const member = createMember({
    hostname: host.name,
    clock,
    chance,
    plug: host.plug,
    executor: createExecutor(
      () => daemon,
      () => store.follow(),
    ),
    onRoleChange: () => follow(),
  });
  const daemon: Daemon = {
    host,
    clock,
    chance,
    id: uuidOf(chance.hex('engine', host.name, 32)),
    registry,
    events,
    images: new ImageStore(registry, cached),
    networks,
    volumes: new VolumeStore(host, events),
    containers: new ContainerStore(),
    ports: new PortTable(host, networks),
    mesh: new Mesh(host, networks),
    swarm: new SwarmMembership(clock, member),
    settings: {},
    version: engineVersion,
  };
  events.imageLabels = (id) => daemon.images.find(id)?.remote.definition.config.Labels ?? {};
  const changed = new Signal<void>();
  events.subscribe(() => changed.emit());
  const store = new StoreWatch(member, events);
  const folder = new StateFolder(daemon);
  /** Called when the node may have joined or left a swarm, or changed its role. */
  const follow = (): void => {
    store.follow();
    folder.follow();
  };
  const addresses = { listenAddress: `0.0.0.0:${SWARM_PORT}`, advertiseAddress: `${host.address}:${SWARM_PORT}` };
  const service = new DockerService(daemon, store, folder, follow);
  for (const unit of [
    standIn(clock, 'containerd', 'containerd container runtime', 'https://containerd.io'),
    service.socket,
    service,
  ])
    host.services.set(unit.name, unit);
  return {
    ...viewOf(daemon),
    member,
    changed,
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

/** dockerd as a systemd service. */
class DockerService implements Service {
  readonly name = 'docker';
  readonly description = 'Docker Application Container Engine';
  readonly docs = 'https://docs.docker.com';
  readonly triggeredBy = 'docker.socket';
  readonly unit = () => import('./unit-file.ts');
  enabled = true;
  active = false;
  since: number | undefined;
  failure: string | undefined;
  readonly socket: DockerSocket;
  readonly #daemon: Daemon;
  readonly #store: StoreWatch;
  readonly #folder: StateFolder;
  #end: (() => void) | undefined;
  #starting = false;
  #settling = false;

  /** @param onAnswer called after each answer of the API */
  constructor(daemon: Daemon, store: StoreWatch, folder: StateFolder, onAnswer: () => void) {
    this.#daemon = daemon;
    this.#store = store;
    this.#folder = folder;
    this.socket = new DockerSocket(
      daemon.host,
      this,
      createRouter(daemon, routes, () => this.#settling, onAnswer),
    );
  }

  *start(): Co<void> {
    while (this.#starting) yield* sleep(this.#daemon.clock, POLL);
    if (this.active) return;
    this.#starting = true;
    yield* this.socket.start();
    yield* this.#start();
    this.#starting = false;
  }

  *#start(): Co<void> {
    const { host, clock, swarm } = this.#daemon;
    const settings = yield* this.#settings();
    this.failure = typeof settings === 'string' ? settings : undefined;
    if (typeof settings === 'string') {
      this.since = clock.now;
      return;
    }
    for (const name of folders) host.root.files.mkdir(`/var/lib/docker/${name}`, { parents: true });
    this.#daemon.settings = settings;
    const installed = listedVersion(host.root.files, 'docker-ce');
    this.#daemon.version = installed?.replace(/^5:|-.*/g, '') ?? engineVersion;
    this.#process();
    this.#daemon.events.clear();
    yield* sleep(clock, durationOf(this.#daemon, 'daemon', 400, 600));
    this.active = true;
    this.since = clock.now;
    this.#daemon.networks.firewall.start(settings['iptables'] !== false);
    this.#folder.restore();
    restartContainers(this.#daemon);
    swarm.member.start();
    if (swarm.member.state === 'locked') dropIdleNetworks(this.#daemon);
    yield* this.#settle();
    this.#store.follow();
  }

  /** The settings in /etc/docker/daemon.json, or the reason why the daemon cannot start with them. */
  *#settings(): Co<Settings | string> {
    const { host, swarm } = this.#daemon;
    const { files } = host.root;
    if (!files.exists(settingsFile)) return {};
    const { usable } = yield* load(daemonParts.settingsFile);
    return usable(settingsFile, files.readFile(settingsFile), swarm.member.state !== 'inactive');
  }

  *checkConfiguration(text: string): Co<string | undefined> {
    const settings = (yield* load(daemonParts.settingsFile)).readSettings(text, {});
    return typeof settings === 'string' ? settings : undefined;
  }

  /** Waits until the node is ready in the swarm again, but at most for SWARM_TIMEOUT. Requests wait too. */
  *#settle(): Co<void> {
    const { clock, swarm } = this.#daemon;
    const deadline = clock.now + SWARM_TIMEOUT;
    this.#settling = true;
    while (this.active && swarm.member.state === 'pending' && clock.now < deadline) yield* sleep(clock, POLL);
    this.#settling = false;
  }

  *stop(): Co<void> {
    const { clock, swarm } = this.#daemon;
    if (!this.active) return;
    const member = swarm.member.state === 'active';
    yield* swarm.member.finish();
    swarm.member.stop();
    this.#daemon.mesh.close();
    yield* stopContainers(this.#daemon);
    // A member of a swarm first shuts its node down.
    const [low, high] = member ? [1_400, 1_700] : [300, 500];
    yield* sleep(clock, durationOf(this.#daemon, 'daemon', low, high));
    this.active = false;
    this.since = clock.now;
    this.#end?.();
  }

  powerLost(): void {
    losePower(this.#daemon);
    this.#daemon.mesh.close();
    this.#daemon.swarm.member.powerLost();
    this.active = this.#starting = false;
    this.since = undefined;
  }

  /** Creates the dockerd process that `ps` shows. */
  #process(): void {
    const { host, settings } = this.#daemon;
    const process = host.root.start({
      argv: ['/usr/bin/dockerd', '-H', 'fd://', '--containerd=/run/containerd/containerd.sock'],
      program: (self) => {
        self.trap('SIGTERM', 'ignore');
        return wait<number>((resume) => {
          this.#end = () => resume.value(0);
          return undefined;
        });
      },
    });
    if (settings['metrics-addr']) process.thread(serveMetrics(this.#daemon, process));
  }
}
