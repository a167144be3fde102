import { releasesFor, type Releases } from '../api/releases.ts';
import type { Fabric, HttpHandler, Netns } from '../net/index.ts';
import {
  Clock,
  Memos,
  run,
  sleep,
  wait,
  type Cancel,
  type Chance,
  type Co,
  type Hold,
  type Micros,
  type Routine,
} from '../sim/index.ts';
import { createTree, Files } from './files/files.ts';
import { Disk, treeOf } from './files/inode.ts';
import { Journal } from './systemd/journal.ts';
import { logBoot } from './kernel/kernel-log.ts';
import { LinuxSpace } from './space.ts';
import { Sockets } from './files/sockets.ts';
import { sshServer } from './ssh/server.ts';
import { mountKernel, mountRun, standardTree } from './files/standard.ts';
import { PseudoTerminal } from './terminal/terminal.ts';
import type { TerminalMaster, Tree } from './files/file-types.ts';
import type { Host, Space, Unit } from './types.ts';
import { installService } from './systemd/unit.ts';

export interface HostOptions {
  name: string;
  address: string;
  /** 2 by default. */
  cpus?: number;
  /** Bytes; 4 GiB by default. */
  memory?: number;
  /** Those of a lab with Engine 28 by default. */
  releases?: Releases;
  clock: Clock;
  chance: Chance;
  fabric: Fabric;
  /** Processors that the machine shares with others; its own by default. */
  processors?: Processors;
  /** Machines for /etc/hosts. */
  peers?: readonly { name: string; address: string }[];
  onCommand?: Host['reportCommand'];
  onOutput?: Host['reportOutput'];
  /** Called after the machine has been switched off or on again, whether from outside or by a program such as `reboot`. */
  onPower?: (isOn: boolean) => void;
}

const HOSTNAME = '/etc/hostname';
const GIBIBYTE = 1_073_741_824;
/** The time between power on and the start of the first service. */
const BOOT = 1_000_000;

/** Creates a machine that is on, with its first process running. `powerOn` starts services that were installed later. */
export function createHost(options: HostOptions): Host {
  return new Machine(options);
}

export class Machine implements Host {
  readonly name: string;
  readonly address: string;
  readonly #onPower: HostOptions['onPower'];
  readonly cpus: number;
  readonly memory: number;
  readonly releases: Releases;
  readonly processors: Processors;
  readonly kernelRelease = '6.1.0-21-amd64';
  readonly clock: HostClock;
  readonly chance: Chance;
  readonly memos = new Memos();
  readonly plug: Netns;
  readonly root: LinuxSpace;
  bootedAt: Micros;
  readonly journal: Journal;
  readonly services = new Map<string, Unit>();
  readonly sockets: Map<string, HttpHandler>;
  readonly reportCommand: Host['reportCommand'];
  readonly reportOutput: Host['reportOutput'];
  readonly deployments: Host['deployments'] = new Map();
  readonly #disk: Disk;
  /** Coroutines of the machine itself, such as services that are starting. */
  #routines = new Set<Routine>();
  #terminals = new Set<PseudoTerminal>();
  #powered = true;

  constructor(options: HostOptions) {
    this.name = options.name;
    this.address = options.address;
    this.cpus = options.cpus ?? 2;
    this.memory = options.memory ?? 4 * GIBIBYTE;
    this.releases = options.releases ?? releasesFor();
    this.processors = options.processors ?? new Processors(options.clock);
    this.clock = new HostClock(options.clock);
    this.chance = options.chance;
    this.journal = new Journal(this.clock, () => this.root.hostname);
    this.#onPower = options.onPower;
    this.reportCommand = options.onCommand ?? (() => undefined);
    this.reportOutput = options.onOutput ?? (() => undefined);
    this.plug = options.fabric.plug(options.name, options.address);
    this.bootedAt = this.clock.now;
    this.#disk = new Disk(this.clock);
    const tree = this.makeTree(standardTree(this, options.peers ?? []));
    const files = new Files(this.#disk, { target: '/', source: '/dev/sda1', type: 'ext4', readOnly: false, tree });
    mountKernel(this, this.#disk, files);
    this.root = new LinuxSpace({ id: '', hostname: this.name, host: this, files });
    this.sockets = new Sockets(files);
    installService(this, sshServer(this));
    this.#boot();
    this.#startServices(0);
  }

  get powered(): boolean {
    return this.#powered;
  }

  get clockSkew(): Micros {
    return this.clock.skew;
  }

  set clockSkew(skew: Micros) {
    this.clock.skew = skew;
  }

  get diskFull(): boolean {
    return this.#disk.full;
  }

  set diskFull(full: boolean) {
    this.#disk.full = full;
  }

  get storage(): Disk {
    return this.#disk;
  }

  createSpace(options: Parameters<Host['createSpace']>[0]): Space {
    const root = { target: '/', source: 'overlay', type: 'overlay', readOnly: false, tree: options.root };
    const files = new Files(this.#disk, root);
    mountKernel(this, this.#disk, files);
    return new LinuxSpace({
      id: options.id,
      hostname: options.hostname,
      host: this,
      files,
      hostNetwork: options.hostNetwork,
      network: options.network,
    });
  }

  emptyTree(mode?: number): Tree {
    return treeOf(this.#disk.directory(mode));
  }

  fileTree(content: string, { mode, uid, gid }: Parameters<Host['fileTree']>[1] = {}): Tree {
    return treeOf(this.#disk.make({ kind: 'file', content }, mode, uid, gid));
  }

  makeTree(source: Parameters<Host['makeTree']>[0]): Tree {
    return createTree(this.#disk, source);
  }

  openTerminal(cols: number, rows: number): TerminalMaster {
    const terminal = new PseudoTerminal(this.clock, cols, rows, (from, signal, to) => {
      for (const process of [...this.root.processes.values()])
        if (process.terminal === from && (to === 'session' || process.pgid === from.foreground))
          process.signals.deliver(signal, false);
      if (to === 'session') this.#terminals.delete(terminal);
    });
    this.#terminals.add(terminal);
    return terminal;
  }

  powerOff(): void {
    if (!this.#powered) return;
    this.#powered = false;
    this.plug.powered = false;
    for (const routine of this.#routines) routine.kill();
    this.#routines.clear();
    for (const process of this.root.processes.values()) process.discard();
    this.root.processes.clear();
    this.root.files.disk.locks.clear();
    for (const terminal of this.#terminals) terminal.reset();
    for (const unit of this.services.values()) unit.powerLost();
    this.sockets.clear();
    this.#onPower?.(false);
  }

  powerOn(): void {
    const wasOff = !this.#powered;
    if (wasOff) {
      this.#powered = true;
      this.plug.powered = true;
      this.#boot();
    }
    this.#startServices(wasOff ? BOOT : 0);
    if (wasOff) this.#onPower?.(true);
  }

  *detached<T>(co: Co<T>): Co<T> {
    return yield* wait<T>((resume) => {
      this.#background(co, (outcome) => (outcome.ok ? resume.value(outcome.value) : resume.error(outcome.error)));
      return undefined;
    });
  }

  #background<T>(co: Co<T>, onEnd: Parameters<typeof run<T>>[2]): void {
    let routine: Routine | undefined = undefined;
    routine = run(this.clock, co, (outcome) => {
      if (routine) this.#routines.delete(routine);
      onEnd(outcome);
    });
    if (!routine.done) this.#routines.add(routine);
  }

  #boot(): void {
    this.bootedAt = this.clock.now;
    const { files } = this.root;
    if (files.exists(HOSTNAME) && files.stat(HOSTNAME).kind === 'file')
      this.root.hostname = /^[\w.-]+/m.exec(files.readFile(HOSTNAME))?.[0] ?? this.name;
    this.journal.beginBoot();
    logBoot(this);
    mountRun(this, this.#disk, this.root.files);
    this.root.sysctls.boot(this.root.files);
    for (const unit of this.services.values()) unit.load();
    this.root.start({ argv: ['/sbin/init'], program: init });
  }

  #startServices(delay: number): void {
    const { clock, services } = this;
    function* up(): Co<void> {
      if (delay > 0) yield* sleep(clock, delay);
      for (const unit of services.values()) if (unit.enabled && !unit.active) yield* unit.start();
    }
    this.#background(up(), () => undefined);
  }
}

/** The first process of a host, which only exists. */
function* init(): Co<number> {
  return yield* wait<number>(() => undefined);
}

/**
 * A machine's clock. It runs with the lab's clock but may be wrong: spans are right, but instants are wrong by `skew`,
 * and so are all time stamps of the machine.
 */
class HostClock extends Clock {
  /** Microseconds ahead of the lab's time; negative: behind. */
  skew: Micros = 0;
  readonly #lab: Clock;

  constructor(clock: Clock) {
    super(clock.now, clock.trace, clock.context, clock.budget);
    this.#lab = clock;
  }

  override get now(): Micros {
    return this.#lab.now + this.skew;
  }

  override get steady(): Micros {
    return this.#lab.steady;
  }

  override soon(work: () => void): void {
    this.#lab.soon(work);
  }

  override after(delay: Micros, work: () => void): Cancel {
    return this.#lab.after(delay, work);
  }

  override at(time: Micros, work: () => void): Cancel {
    return this.#lab.at(time - this.skew, work);
  }

  override hold(hold: Hold): void {
    this.#lab.hold(hold);
  }
}

/**
 * Containers that a computer with two processors starts at full speed at the same time: measured on one with three virtual
 * machines, where 12 took 5 s and 25 took 10 s.
 */
const CAPACITY = 1.25;
/** The number of machines that share a computer. */
const MACHINES = 5;

interface Job {
  /** The remaining time at full speed, microseconds. */
  left: Micros;
  readonly done: () => void;
}

/**
 * Processors that machines share, like virtual machines on one computer: the more heavy work there is, the slower is
 * all of it.
 */
export class Processors {
  readonly #clock: Clock;
  readonly #capacity: number;
  #jobs = new Set<Job>();
  /** When `left` was last updated. */
  #at: Micros;
  #next: Cancel = () => undefined;

  /**
   * @param machines the number of machines that share the processors; more than five are divided between several
   * computers
   */
  constructor(clock: Clock, machines = 1) {
    this.#clock = clock;
    this.#capacity = CAPACITY * Math.max(1, machines / MACHINES);
    this.#at = clock.now;
  }

  /** Waits for work that takes `span` microseconds at full speed. */
  *work(span: Micros): Co<void> {
    yield* wait<void>((resume) => {
      const job: Job = { left: span, done: () => resume.value() };
      this.#change(() => this.#jobs.add(job));
      return () => {
        if (this.#jobs.has(job)) this.#change(() => this.#jobs.delete(job));
      };
    });
  }

  get #speed(): number {
    return Math.min(1, this.#capacity / this.#jobs.size);
  }

  #change(change: () => void): void {
    const gone = (this.#clock.now - this.#at) * this.#speed;
    this.#at = this.#clock.now;
    for (const job of this.#jobs) job.left -= gone;
    change();
    this.#next();
    if (this.#jobs.size === 0) return;
    let shortest = Infinity;
    for (const { left } of this.#jobs) shortest = Math.min(shortest, left);
    this.#next = this.#clock.after(shortest / this.#speed, () => this.#finish());
  }

  #finish(): void {
    const finished: Job[] = [];
    this.#change(() => {
      for (const job of this.#jobs) if (job.left < 1) finished.push(job);
      for (const job of finished) this.#jobs.delete(job);
    });
    for (const { done } of finished) done();
  }
}
