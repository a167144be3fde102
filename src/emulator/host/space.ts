import {
  outsideAddress,
  serveHttp,
  type Connection,
  type HttpHandler,
  type NetEvent,
  type Netns,
} from '../net/index.ts';
import { COSTS } from './costs.ts';
import { openDevice } from './files/device.ts';
import { withLimits } from './files/user-files.ts';
import { dockerInit, findForInit, findForRunc } from './process/container-command.ts';
import { findProgram } from './process/execute.ts';
import type { OpenFile } from './files/file-types.ts';
import type { Files } from './files/files.ts';
import { rootOf, treeOf, type Directory } from './files/inode.ts';
import { interfaceFiles, procNet } from './kernel/network-files.ts';
import { showProcesses } from './process/process-files.ts';
import { LinuxProcess, type Fork, type SpaceOfProcess } from './process/process.ts';
import { Sysctls } from './kernel/sysctls.ts';
import type { ExitStatus, Host, Space, User } from './types.ts';

/** A machine, whose own space counts all processes. */
interface Machine extends Host {
  readonly root: LinuxSpace;
}

const ADDRESS = /^\d+\.\d+\.\d+\.\d+$/;

export const root: User = { name: 'root', uid: 0, gid: 0 };

/** The fields of a file such as /etc/passwd. */
const rowsIn = (text: string): string[][] =>
  text
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => line.split(':'));

const usersIn = (text: string): Space['users'] =>
  rowsIn(text).map(([name = '', , uid, gid]) => ({ name, uid: Number(uid), gid: Number(gid) }));

const groupsIn = (text: string): Space['groups'] =>
  rowsIn(text).map(([name = '', , gid]) => ({ name, gid: Number(gid) }));

/** The first IPv4 address of each name in /etc/hosts. */
function hostsIn(text: string): ReadonlyMap<string, string> {
  const addresses = new Map<string, string>();
  for (const line of text.split('\n')) {
    const [address = '', ...names] = line.replace(/#.*/, '').trim().split(/\s+/);
    if (ADDRESS.test(address)) for (const name of names) if (!addresses.has(name)) addresses.set(name, address);
  }
  return addresses;
}

/** The namespaces of a container or of the host, whose processes include those of all containers. */
export class LinuxSpace implements SpaceOfProcess {
  readonly id: string;
  hostname: string;
  readonly host: Machine;
  readonly files: Files;
  readonly sysctls: Sysctls;
  readonly processes: Map<number, LinuxProcess>;
  readonly histories: Space['histories'] = new Map();
  capabilities: Space['capabilities'];
  resolver: Space['resolver'];
  limits: NonNullable<Space['limits']> = {};
  mayChown = true;
  memory: Space['memory'];
  computed = 0;
  onOutOfMemory: Space['onOutOfMemory'];
  #plug: Netns | undefined;
  /** Whether the network namespace ends with this space. */
  readonly #own: boolean;
  #lastPid = 0;
  readonly base: LinuxSpace;

  constructor(options: {
    id: string;
    hostname: string;
    host: Machine;
    files: Files;
    hostNetwork?: boolean | undefined;
    network?: Pick<Space, 'plug' | 'resolver'> | undefined;
    base?: LinuxSpace;
  }) {
    this.id = options.id;
    this.hostname = options.hostname;
    this.host = options.host;
    this.files = options.files;
    const { network, base } = options;
    this.base = base ?? this;
    this.processes = base?.processes ?? new Map<number, LinuxProcess>();
    this.#plug = network?.plug ?? (options.id === '' || options.hostNetwork ? this.host.plug : undefined);
    this.#own = this.#plug === undefined;
    if (network) this.resolver = (name) => network.resolver?.(name);
    const { host, files } = this;
    const facts = (): Record<string, string> => ({
      'kernel.hostname': this.hostname,
      'kernel.osrelease': host.kernelRelease,
      'kernel.ostype': 'Linux',
    });
    const plug = (): Netns => this.plug;
    this.sysctls = base?.sysctls.inNetwork(this.plug) ?? new Sysctls(files.disk, facts, plug);
    const proc = files.node('/proc') as Directory;
    showProcesses(files.disk, proc, this, this.processes);
    proc.entries.set('sys', rootOf(this.sysctls.tree())).set('net', procNet(files.disk, plug));
    // Unlike /proc, /sys keeps showing the network namespace in which it was mounted.
    if (!base) (files.node('/sys/class') as Directory).entries.set('net', interfaceFiles(files.disk, plug));
  }

  get limitedFiles(): Space['limitedFiles'] {
    return withLimits(this.files);
  }

  inNetwork(plug: Netns): Space {
    const { id, hostname, host, capabilities, limits, mayChown, memory } = this;
    const proc = this.files.disk.directory(0o555);
    for (const [name, node] of (this.files.node('/proc') as Directory).entries) proc.entries.set(name, node);
    const files = this.files.withMount('/proc', treeOf(proc));
    const space = new LinuxSpace({ id, hostname, host, files, network: { plug }, base: this.base });
    return Object.assign(space, { capabilities, limits, mayChown, memory, resolver: undefined });
  }

  get interfaces(): Space['interfaces'] {
    return new Map([...this.plug.devices].filter(([name, { ip }]) => name !== 'lo' && ip !== ''));
  }

  get isRoot(): boolean {
    return this.host.root === this.base;
  }

  get users(): readonly User[] {
    return this.#parsed('/etc/passwd', usersIn) ?? [root];
  }

  get groups(): readonly { name: string; gid: number }[] {
    return this.#parsed('/etc/group', groupsIn) ?? [{ name: 'root', gid: 0 }];
  }

  /** Undefined if the file is missing. */
  #parsed<T>(path: string, parse: (text: string) => T): T | undefined {
    return this.files.exists(path) ? this.host.memos.read(parse, this.files.readFile(path)) : undefined;
  }

  get plug(): Netns {
    return (this.#plug ??= this.host.plug.namespace(this.id));
  }

  lookup(name: string): string[] | undefined {
    if (ADDRESS.test(name)) return [name];
    const listed = this.#parsed('/etc/hosts', hostsIn)?.get(name);
    const addresses = listed === undefined ? this.#askDns(name) : [listed];
    this.host.clock.trace?.record<NetEvent>({
      kind: 'lookup',
      from: this.#plug ?? this.host.plug,
      name,
      found: addresses ?? [],
      source: listed === undefined ? 'dns' : 'hosts',
    });
    return addresses;
  }

  #askDns(name: string): string[] | undefined {
    if (name === 'localhost') return ['127.0.0.1'];
    const outside = outsideAddress(name);
    return this.resolver?.(name) ?? (outside === undefined ? undefined : [outside]);
  }

  /** Serves HTTP on a port. Returns a function that ends this and closes open connections. Throws NetError if the port is taken. */
  listen(port: number, handler: HttpHandler, owner?: Parameters<SpaceOfProcess['listen']>[2]): () => void {
    const serve = serveHttp(this.host.clock, handler);
    let connections: Connection[] = [];
    const cancel = this.plug.listen(
      port,
      (connection) => {
        connections = [...connections.filter(({ open }) => open), connection];
        owner?.configure?.(connection);
        serve(connection);
      },
      owner?.pid,
    );
    return () => {
      cancel();
      for (const connection of connections) connection.close();
    };
  }

  start(options: Parameters<Space['start']>[0]): LinuxProcess {
    const env = options.env ?? environment(this.hostname);
    const cwd = options.cwd ?? (this.isRoot ? '/root' : '/');
    const user = options.user ?? root;
    const resolve = (path: string): string => (path.startsWith('/') ? path : `${cwd}/${path}`);
    const caller = { files: this.files, user, path: env.get('PATH'), resolve };
    const find = this.isRoot ? findProgram : options.init ? findForInit : findForRunc;
    const found = options.program ? { program: options.program, argv: options.argv } : find(options.argv, caller);
    const { program, argv } = options.init ? dockerInit(found, options.argv) : found;
    const files = options.files ?? standardFilesAt(openDevice('null', this.host.chance));
    const cost = COSTS.program;
    const process = this.fork({
      parent: undefined,
      argv,
      program,
      cost,
      env,
      cwd,
      files,
      user,
      newGroup: true,
      isAside: options.isAside,
      onExit: options.onExit,
    });
    if (process.terminal) process.terminal.foreground = process.pgid;
    return process;
  }

  /** Creates a process. */
  fork({ newGroup, isAside, ...start }: Fork): LinuxProcess {
    const hostPid = isAside ? this.host.root.#freePid(FIRST_ASIDE) : this.host.root.#nextPid();
    const pid = this.isRoot ? hostPid : this.base.#nextPid();
    const pgid = newGroup ? pid : (start.parent?.pgid ?? pid);
    const process = new LinuxProcess({ ...start, space: this, pid, hostPid, pgid });
    this.processes.set(pid, process);
    this.host.root.processes.set(hostPid, process);
    return process;
  }

  /** Removes an ended process. Its children get pid 1 as parent; the end of a container's pid 1 ends all others. */
  reap(process: LinuxProcess): void {
    this.processes.delete(process.pid);
    this.host.root.processes.delete(process.hostPid);
    const init = this.processes.get(1);
    for (const other of this.processes.values()) if (other.parent === process) other.parent = init;
    if (process.pid === 1 && !this.isRoot) this.destroy();
  }

  destroy(): void {
    for (const process of [...this.processes.values()]) process.finish(KILLED);
    if (this.#own) this.plug.close();
  }

  /** The next pid; it begins at 1 again after all processes have ended. */
  #nextPid(): number {
    if (this.processes.size === 0) this.#lastPid = 0;
    // A host's first pids after 1 were used during its boot.
    else if (this.isRoot && this.#lastPid === 1) this.#lastPid = FIRST_AFTER_BOOT - 1;
    return (this.#lastPid = this.#freePid(this.#lastPid + 1));
  }

  #freePid(first: number): number {
    let pid = first;
    while (this.processes.has(pid)) pid++;
    return pid;
  }
}

const standardFilesAt = (file: OpenFile): Map<number, OpenFile> => new Map([0, 1, 2].map((fd) => [fd, file]));

const KILLED: ExitStatus = { code: 137, signal: 'SIGKILL' };
const FIRST_AFTER_BOOT = 612;
const FIRST_ASIDE = 90_001;

/** The default environment of a process. */
const environment = (hostname: string): Map<string, string> =>
  new Map([
    ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
    ['HOME', '/root'],
    ['USER', 'root'],
    ['LANG', 'C.UTF-8'],
    ['TERM', 'xterm-256color'],
    ['HOSTNAME', hostname],
  ]);
