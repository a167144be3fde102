import type { ExitStatus, Launch, Process, Service } from '../host/index.ts';
import type { HttpHandler } from '../net/index.ts';
import { lazy, millisecond, second, sleep, wait, type Co } from '../sim/index.ts';
import { Scope } from '../swarm/scope.ts';
import { createRouter } from './api/router.ts';
import { daemonParts } from './daemon-parts.ts';
import { durationOf, type Daemon } from './daemon.ts';
import { printLine } from './log.ts';
import { losePower, restoreContainers } from './power.ts';
import { routes } from './routes.ts';
import { isDefaultSocket, listed, SETTINGS_FILE } from './settings.ts';
import { DockerSocket } from './socket.ts';
import { dropIdleNetworks } from './swarm/executor.ts';
import { texts } from './swarm/membership.ts';
import type { StateFolder } from './swarm/state-folder.ts';
import { dockerUnit, USUAL_COMMAND } from './unit-files.ts';
import type { EngineEvent } from './trace-events.ts';
import { installedEngine } from './versions.ts';

const serveMetrics = lazy(daemonParts.metrics, 'serveMetrics');
const stopContainers = lazy(daemonParts.stop, 'stopContainers');
const configure = lazy(daemonParts.configuration, 'configure');
const validate = lazy(daemonParts.configuration, 'validate');
const reconfigure = lazy(daemonParts.configuration, 'reconfigure');
const listen = lazy(daemonParts.listeners, 'listen');
/** How long a starting daemon waits for its node to be ready in the swarm (moby's swarmConnectTimeout). */
const SWARM_TIMEOUT = 20 * second;
const POLL = 10 * millisecond;
/** The exit status of a Go program that panics. */
const PANIC = 2;
/** The folders that a daemon creates when it starts, where they are missing, with their modes (recording 159). */
const folders = {
  '': 0o710,
  buildkit: 0o711,
  containers: 0o710,
  image: 0o700,
  network: 0o750,
  plugins: 0o700,
  runtimes: 0o700,
  swarm: 0o700,
  tmp: 0o700,
  volumes: 0o701,
};

/** dockerd as a systemd service. */
export class DockerService implements Service {
  readonly name = 'docker';
  readonly unitFile = dockerUnit;
  active = false;
  notices: readonly string[] = [];
  readonly socket: DockerSocket;
  readonly #daemon: Daemon;
  readonly #folder: StateFolder;
  readonly #api: HttpHandler;
  readonly #onChange: () => void;
  #process: Process | undefined;
  #settling = false;
  #usesSocket = true;

  /** @param onChange called after the start, and after each answer of the API */
  constructor(daemon: Daemon, folder: StateFolder, onChange: () => void) {
    this.#daemon = daemon;
    this.#folder = folder;
    this.#onChange = onChange;
    this.#api = createRouter(daemon, routes, () => this.#settling, onChange);
    this.socket = new DockerSocket(daemon.host, () => this.active && this.#usesSocket, this.#api);
  }

  get pid(): number {
    return this.#daemon.pid;
  }

  readonly checkConfiguration: Service['checkConfiguration'] & {} = (...args) => validate(this.#daemon.host, ...args);

  *start(launch: Launch): Co<number> {
    const daemon = this.#daemon;
    const { host, clock, log } = daemon;
    const { files, processes } = host.root;
    const isUsual = launch.argv.join(' ') === USUAL_COMMAND && launch.env.size === 0 && !files.exists(SETTINGS_FILE);
    const configured = isUsual ? { settings: {}, notices: [] } : yield* configure(daemon, launch);
    if (typeof configured === 'string') {
      // This daemon ends before anybody could see its process, so it only needs a number for the journal.
      daemon.pid = Math.max(daemon.pid, ...processes.keys()) + 1;
      printLine(daemon, configured);
      this.#trace('misconfigured', configured);
      return 1;
    }
    for (const [name, mode] of Object.entries(folders)) files.mkdir(`/var/lib/docker/${name}`, { parents: true, mode });
    // The volume store's own files (recording 246). They have no content here.
    for (const name of ['backingFsBlockDev', 'metadata.db'])
      files.writeFile(`/var/lib/docker/volumes/${name}`, '', { mode: 0o600 });
    const { isContainerd } = daemon.images;
    for (const path of [...Object.keys(daemon.images.folders), ...(isContainerd ? ['/var/lib/docker/rootfs'] : [])])
      files.mkdir(path, { parents: true, mode: 0o710 });
    files.writeFile('/var/lib/docker/engine-id', daemon.id, { mode: 0o600 });
    const { settings, notices } = configured;
    daemon.settings = settings;
    this.notices = notices;
    Object.assign(daemon, installedEngine(host));
    const process = this.#spawn(launch);
    log('info', 'Starting up');
    for (const notice of notices) printLine(daemon, notice);
    const hosts = listed(settings, 'hosts');
    this.#usesSocket = hosts.length === 0 || hosts.some(isDefaultSocket);
    const others = hosts.every(isDefaultSocket) ? [] : yield* listen(daemon, process, this.#api, () => this.active);
    if (!others) {
      this.#trace('misconfigured');
      return this.#exit(1);
    }
    log('info', 'Creating a containerd client', { address: '/run/containerd/containerd.sock', timeout: '1m0s' });
    log('info', 'Loading containers: start.');
    daemon.events.clear();
    yield* sleep(clock, durationOf(daemon, 'daemon', 400, 600));
    if (process.exit) return 0;
    log('info', 'Loading containers: done.');
    log('info', 'Docker daemon', {
      commit: daemon.release.engine[0],
      'containerd-snapshotter': String(isContainerd),
      'storage-driver': isContainerd ? 'overlayfs' : 'overlay2',
      version: daemon.version,
    });
    const damage = yield* this.#folder.restore();
    if (damage?.panic) {
      printLine(daemon, `panic: ${damage.panic}`);
      this.#trace('damaged', damage.panic);
      return this.#exit(PANIC);
    }
    this.active = true;
    this.#trace('running');
    daemon.networks.firewall.start(settings['iptables'] !== false, daemon.traits);
    restoreContainers(daemon);
    yield* this.#startNode(damage?.error);
    this.#onChange();
    if (process.exit) return 0;
    log('info', 'Initializing buildkit');
    log('info', 'Completed buildkit initialization');
    log('info', 'Daemon has completed initialization');
    for (const address of this.#usesSocket ? ['/run/docker.sock', ...others] : others)
      log('info', `API listen on ${address}`);
    return 0;
  }

  /** Waits until the node is ready in the swarm again, but at most for SWARM_TIMEOUT. Requests wait too. */
  *#startNode(damage: string | undefined): Co<void> {
    const { clock, log } = this.#daemon;
    const { member } = this.#daemon.swarm;
    member.start(damage);
    const error = member.state === 'locked' ? texts.locked : member.error;
    if (error || !this.#daemon.host.olderRules?.has('containers are lenient')) dropIdleNetworks(this.#daemon);
    if (error) {
      log('error', `cluster exited with error: ${error}`);
      log('error', 'swarm component could not be started', { error });
    }
    const deadline = clock.now + SWARM_TIMEOUT;
    this.#settling = true;
    while (this.active && member.state === 'pending' && clock.now < deadline) yield* sleep(clock, POLL);
    this.#settling = false;
  }

  *stop(): Co<void> {
    yield* this.#shutDown('terminated');
    this.#exit(0);
  }

  *#shutDown(signal: string): Co<void> {
    const { clock, swarm, log, settings } = this.#daemon;
    log('info', `Processing signal '${signal}'`);
    this.#trace('stopped');
    const member = swarm.member.state === 'active';
    yield* swarm.member.finish();
    swarm.member.stop();
    this.#daemon.mesh.close();
    if (settings['live-restore'] !== true) yield* stopContainers(this.#daemon);
    // A member of a swarm first shuts its node down.
    const [low, high] = member ? [1_400, 1_700] : [300, 500];
    yield* sleep(clock, durationOf(this.#daemon, 'daemon', low, high));
    log('info', 'Daemon shutdown complete');
    this.active = false;
  }

  reload(): void {
    this.#process?.signal('SIGHUP');
  }

  powerLost(): void {
    if (this.#daemon.host.powered) this.#trace('stopped');
    this.#daemon.life.end();
    this.#daemon.life = new Scope(this.#daemon.clock);
    this.#daemon.images.pulls.clear();
    if (!this.#daemon.host.powered || this.#daemon.settings['live-restore'] !== true) losePower(this.#daemon);
    this.#daemon.mesh.close();
    this.#daemon.swarm.member.powerLost();
    this.active = false;
  }

  #trace(state: Extract<EngineEvent, { kind: 'engine' }>['state'], error = ''): void {
    const { clock, host } = this.#daemon;
    clock.trace?.record<EngineEvent>({ kind: 'engine', about: host.name, state, error });
  }

  /** Removes the process when systemd already knows of its end. */
  #exit(status: number): number {
    const process = this.#process;
    this.#process = undefined;
    process?.signal('SIGKILL');
    return status;
  }

  /** Creates the dockerd process, which `ps` shows and which takes signals. */
  #spawn(launch: Launch): Process {
    const daemon = this.#daemon;
    const onExit = (status: ExitStatus): void => {
      if (this.#process !== process) return;
      if (this.active) this.powerLost();
      launch.onExit(status);
    };
    const process = daemon.host.root.start({ argv: launch.argv, program: (self) => this.#run(self, launch), onExit });
    this.#process = process;
    process.limits = launch.limits;
    daemon.pid = process.pid;
    if (daemon.settings['metrics-addr']) process.thread(serveMetrics(daemon, process));
    return process;
  }

  *#run(self: Process, launch: Launch): Co<number> {
    self.trap('SIGHUP', () => void self.thread(reconfigure(this.#daemon, launch)));
    // The real daemon survives these two. After SIGUSR1, it writes its stack traces to a file.
    self.trap('SIGPIPE', 'ignore');
    self.trap('SIGUSR1', () => printLine(this.#daemon, 'Stack traces are not emulated by Swarmbox.'));
    const signal = yield* wait<string>((resume) => {
      self.trap('SIGTERM', () => resume.value('terminated'));
      self.trap('SIGINT', () => resume.value('interrupt'));
      return undefined;
    });
    if (this.active) yield* this.#shutDown(signal);
    return 0;
  }
}
