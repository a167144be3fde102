import type { Certified, Connection, Echo, HttpHandler, HttpRequest, HttpResponse } from '../../net/index.ts';
import {
  limits,
  LongText,
  OverLimit,
  run,
  sleep,
  wait,
  type Chance,
  type Clock,
  type Co,
  type Micros,
  type Routine,
} from '../../sim/index.ts';
import { COSTS } from '../costs.ts';
import { crashReport, isOutOfMemory, isSignal } from './crash.ts';
import { findProgram, which, type Caller } from './execute.ts';
import { adopt, type Owner } from '../files/open-file.ts';
import { NetworkOfProcess, type SpaceOfNetwork } from './process-network.ts';
import { createPipe } from '../files/pipe.ts';
import { closedFile, openPath } from '../files/open.ts';
import { SignalsOfProcess, statusAfter, type Disposition } from './process-signals.ts';
import { filesFor, USUAL_UMASK, withUmask } from '../files/user-files.ts';
import { Errno } from '../errno.ts';
import { Interrupted, type Signal } from './signals.ts';
import type { OpenFile, Terminal } from '../files/file-types.ts';
import type { ExitStatus, FileSystem, Host, Process, Program, SpawnOptions, User } from '../types.ts';
import { logOutOfMemory } from '../kernel/kernel-log.ts';

/** On a host with more processes than `crowd`, each command may only have `few`. Many containers can run the same fork bomb. */
const BUSY_HOST = { crowd: 2 * limits.processes, few: 32 };

/** What keeps an absolute path from being its own shortest form. */
const INDIRECT = /\/[./]|\/$|^\/proc\/self/;

/** The initial state of a process. */
export interface NewProcess {
  space: SpaceOfProcess;
  parent: LinuxProcess | undefined;
  pid: number;
  hostPid: number;
  pgid: number;
  argv: readonly string[];
  program: Program;
  /** Time before the program's first step. */
  cost: Micros;
  env: ReadonlyMap<string, string>;
  cwd: string;
  files: ReadonlyMap<number, OpenFile>;
  user: User;
  onExit: ((status: ExitStatus) => void) | undefined;
}

/** Arguments for creating a process. */
export type Fork = Omit<NewProcess, 'space' | 'pid' | 'hostPid' | 'pgid'> & {
  newGroup: boolean;
  isAside?: boolean | undefined;
};

/** What a process needs of its space. */
export interface SpaceOfProcess extends SpaceOfNetwork {
  readonly host: Host;
  readonly processes: ReadonlyMap<number, LinuxProcess>;
  /** Creates a process. */
  fork: (start: Fork) => LinuxProcess;
  /** Removes an ended process. */
  reap: (process: LinuxProcess) => void;
}

/** A process: a coroutine with its files, signals and place in the tree of processes. */
export class LinuxProcess implements Process, Owner {
  readonly pid: number;
  readonly hostPid: number;
  pgid: number;
  readonly space: SpaceOfProcess;
  argv: readonly string[];
  readonly env: Map<string, string>;
  cwd: string;
  readonly user: User;
  umask: number;
  limits: Process['limits'];
  readonly startedAt: Micros;
  readonly terminal: Terminal | undefined;
  readonly opened = new Set<OpenFile>();
  parent: LinuxProcess | undefined;
  readonly #network: NetworkOfProcess;
  readonly signals: SignalsOfProcess;
  #files = new Map<number, OpenFile>();
  #exit: ExitStatus | undefined;
  #threads = new Set<Routine>();
  /** The processes of the command that has started this one, and those of the command that its children belong to. */
  readonly #siblings: Set<LinuxProcess> | undefined;
  #command: Set<LinuxProcess>;
  held = 0;
  computed = 0;
  #debt: Micros = 0;
  #computing = false;
  readonly #routine: Routine;
  readonly #onExit: NewProcess['onExit'];

  constructor(start: NewProcess) {
    const { space, parent } = start;
    this.space = space;
    this.parent = parent;
    this.#siblings = parent ? parent.#command.add(this) : undefined;
    this.#command = this.#siblings ?? new Set();
    this.pid = start.pid;
    this.hostPid = start.hostPid;
    this.pgid = start.pgid;
    this.argv = start.argv;
    this.env = new Map(start.env);
    this.cwd = start.cwd;
    this.user = start.user;
    this.limits = parent?.limits;
    this.umask = parent?.umask ?? USUAL_UMASK;
    this.startedAt = this.clock.now;
    const ancestor = parent ? parent.#network.ancestor : this.hostPid;
    this.#network = new NetworkOfProcess(space, this.hostPid, ancestor, (co) => this.thread(co));
    this.#onExit = start.onExit;
    for (const [fd, file] of start.files) this.#files.set(fd, adopt(file, this));
    this.terminal = parent?.terminal ?? [...this.#files.values()].find((file) => file.terminal)?.terminal;
    this.signals = new SignalsOfProcess(this, parent?.signals);
    this.#routine = run(this.clock, this.#body(start.program, start.cost), (outcome) => {
      if (outcome.ok) this.finish({ code: outcome.value & 255, signal: undefined });
      else this.finish(statusAfter(outcome.error instanceof Interrupted ? outcome.error.signal : 'SIGPIPE'));
    });
  }

  get host(): Host {
    return this.space.host;
  }

  get disk(): FileSystem {
    return filesFor(withUmask(this.space.files, this.umask), this);
  }

  get clock(): Clock {
    return this.space.host.clock;
  }

  get chance(): Chance {
    return this.space.host.chance;
  }

  get ppid(): number {
    return this.parent?.pid ?? 0;
  }

  get exit(): ExitStatus | undefined {
    return this.#exit;
  }

  get state(): Process['state'] {
    if (this.#exit) return 'Z';
    if (this.#routine.stopped) return 'T';
    return this.#routine.waiting && !this.#computing ? 'S' : 'R';
  }

  get routines(): [Routine, ...Routine[]] {
    return [this.#routine, ...this.#threads];
  }

  get files(): ReadonlyMap<number, OpenFile> {
    return this.#files;
  }

  get stdin(): OpenFile {
    return this.#file(0);
  }

  get stdout(): OpenFile {
    return this.#file(1);
  }

  get stderr(): OpenFile {
    return this.#file(2);
  }

  setFile(fd: number, file: OpenFile | undefined): void {
    const before = this.#files.get(fd);
    if (before === file) return;
    before?.close();
    if (file) this.#files.set(fd, file);
    else this.#files.delete(fd);
  }

  *print(text: string): Co<void> {
    this.host.reportOutput(this, text);
    yield* this.stdout.write(text);
  }

  *printError(text: string): Co<void> {
    this.host.reportOutput(this, text);
    yield* this.stderr.write(text);
  }

  *open(path: string, mode: 'r' | 'w' | 'a' | 'rw'): Co<OpenFile> {
    yield* this.charge(COSTS.systemCall);
    return openPath(this, path, mode);
  }

  *readAll(file: OpenFile): Co<string> {
    const all = new LongText();
    for (;;) {
      const data = yield* file.read();
      if (data === '') return all.toString();
      all.add(data);
      yield* this.hold(all.length);
    }
  }

  *hold(length: number): Co<void> {
    yield* this.growTo(length);
    if (length > limits.memory) yield* this.#starve();
  }

  *growTo(bytes: number): Co<void> {
    if (bytes > this.held) this.held = bytes;
    if (bytes > (this.space.memory ?? this.host.memory)) yield* this.#starve();
  }

  resolve(path: string): string {
    if (path.startsWith('/') && !INDIRECT.test(path)) return path;
    const parts: string[] = [];
    for (const part of (path.startsWith('/') ? path : `${this.cwd}/${path}`).split('/'))
      if (part === '..') parts.pop();
      else if (part !== '' && part !== '.') parts.push(part);
    if (parts[0] === 'proc' && parts[1] === 'self') parts[1] = String(this.pid);
    return `/${parts.join('/')}`;
  }

  pipe(): { reader: OpenFile; writer: OpenFile } {
    return createPipe(this);
  }

  which(name: string): string | undefined {
    return which(name, this.#caller());
  }

  beginCommand(): void {
    this.#command = new Set();
  }

  spawn(options: SpawnOptions): LinuxProcess {
    const isBusy = this.host.root.processes.size > BUSY_HOST.crowd;
    if (this.#command.size >= (isBusy ? BUSY_HOST.few : limits.processes)) {
      // If only this fork failed, the other processes of a fork bomb would keep it going.
      for (const other of this.#command) if (other !== this) other.finish(statusAfter('SIGKILL'));
      throw new OverLimit('processes');
    }
    const caller = this.#caller(options);
    const { program, argv } = options.program
      ? { program: options.program, argv: options.argv }
      : findProgram(options.argv, caller);
    return ((options.space ?? this.space) as SpaceOfProcess).fork({
      parent: this,
      argv,
      program,
      cost: options.program ? COSTS.fork : COSTS.program,
      env: options.env ?? this.env,
      cwd: options.cwd ?? this.cwd,
      files: options.files ?? this.#files,
      user: caller.user,
      newGroup: options.newGroup ?? false,
      onExit: undefined,
    });
  }

  *wait(child: Process, options: { untraced?: boolean } = {}): Co<ExitStatus> {
    if (child.exit) return child.exit;
    if (!(child instanceof LinuxProcess)) throw new Errno('ECHILD');
    return yield* child.signals.watch(options.untraced ?? false);
  }

  kill(pid: number, signal: Signal): void {
    const all = [...this.space.processes.values()];
    const targets =
      pid > 0 ? [this.space.processes.get(pid)] : all.filter((p) => p.pgid === (pid === 0 ? this.pgid : -pid));
    const found = targets.filter((target) => target !== undefined);
    if (found.length === 0) throw new Errno('ESRCH');
    for (const target of found) target.signals.deliver(signal, target.space.processes !== this.space.processes);
  }

  signal(signal: Signal): void {
    this.signals.deliver(signal, true);
  }

  trap(signal: Signal, disposition: Disposition): void {
    this.signals.dispositions.set(signal, disposition);
  }

  handles(signal: Signal): boolean {
    return (this.signals.dispositions.get(signal) ?? 'default') !== 'default';
  }

  sleep(span: Micros): Co<void> {
    return sleep(this.clock, Math.max(span, COSTS.timerSlack));
  }

  *charge(span: Micros): Co<void> {
    this.#debt += span;
    if (this.#debt < COSTS.quantum) return;
    const due = this.#debt;
    this.computed += due;
    this.space.computed += due;
    this.#debt = 0;
    this.#computing = true;
    try {
      yield* sleep(this.clock, due);
    } finally {
      this.#computing = false;
    }
  }

  owe(span: Micros): void {
    this.#debt += span;
  }

  thread(co: Co<void>): () => void {
    let routine: Routine | undefined = undefined;
    const end = (): void => {
      if (routine) this.#threads.delete(routine);
      routine?.kill();
    };
    const { stopped } = this.#routine;
    routine = run(this.clock, stopped ? afterWait(this.clock, co) : co, end);
    if (stopped) routine.stop();
    if (!routine.done) this.#threads.add(routine);
    return end;
  }

  connect(name: string, port: number): Co<Connection> {
    return this.#network.connect(name, port);
  }

  ping(name: string, echo?: Echo): ReturnType<Process['ping']> {
    return this.#network.ping(name, echo);
  }

  reportConnection(...details: Parameters<Process['reportConnection']>): void {
    this.#network.reportConnection(...details);
  }

  reportLookup(name: string, found: readonly string[]): void {
    this.#network.reportLookup(name, found);
  }

  *request(endpoint: string, head: HttpRequest, keep = false, address?: string): Co<HttpResponse> {
    yield* this.charge(COSTS.systemCall);
    return yield* this.#network.request(endpoint, head, keep, address);
  }

  serve(port: number, handler: HttpHandler, certified?: Certified, plain?: HttpHandler): void {
    this.#network.serve(port, handler, certified, plain);
  }

  get connectedAt(): number {
    return this.#network.connectedAt;
  }

  onAccept(configure: (connection: Connection) => void): void {
    this.#network.configure = configure;
  }

  /** Ends the process: stops its coroutines, closes its files and resumes processes that wait for it. */
  finish(status: ExitStatus): void {
    if (this.#exit) return;
    this.#exit = status;
    this.#drop();
    this.#network.close();
    for (const file of [...this.opened]) file.close();
    this.space.reap(this);
    this.signals.reportExit(status);
    this.parent?.signals.deliver('SIGCHLD', false);
    this.#onExit?.(status);
  }

  /** Ends the process after a power loss: none of its code runs again, and nobody is notified. */
  discard(): void {
    this.#exit ??= { code: 137, signal: 'SIGKILL' };
    this.#drop();
  }

  #drop(): void {
    this.#siblings?.delete(this);
    this.#routine.kill();
    for (const thread of this.#threads) thread.kill();
  }

  *#body(program: Program, cost: Micros): Co<number> {
    this.space.computed += cost;
    yield* sleep(this.clock, cost);
    try {
      return yield* program(this);
    } catch (error) {
      if (isSignal(error)) throw error;
      if (isOutOfMemory(error)) yield* this.#starve();
      const [what, status] = crashReport(error);
      yield* this.printError(`${this.argv[0] ?? ''}: ${what}\n`);
      // People let a program grow in order to see a container's memory limit at work.
      if (error instanceof OverLimit && error.isAboutMemory && this.space.memory !== undefined) yield* this.#starve();
      return status;
    }
  }

  /** Kills the process like the kernel when it needs more memory than there is. */
  *#starve(): Co<never> {
    logOutOfMemory(this);
    this.space.onOutOfMemory?.();
    this.finish(statusAfter('SIGKILL'));
    return yield* wait<never>(() => undefined);
  }

  #file(fd: number): OpenFile {
    return this.#files.get(fd) ?? closedFile;
  }

  #caller(options: Partial<SpawnOptions> = {}): Caller {
    return {
      files: ((options.space ?? this.space) as SpaceOfProcess).files,
      user: options.user ?? this.user,
      path: (options.env ?? this.env).get('PATH'),
      resolve: (path) => this.resolve(path),
    };
  }
}

/** Begins with a wait, because a coroutine can only be stopped at one. */
function* afterWait(clock: Clock, co: Co<void>): Co<void> {
  yield* sleep(clock, 0);
  yield* co;
}
