import { outsideAddress, serveHttp, type Connection, type HttpHandler, type Netns } from '../net/index.ts';
import { COSTS } from './costs.ts';
import { openDevice } from './device.ts';
import { dockerInit } from './docker-init.ts';
import { findProgram } from './execute.ts';
import type { Files } from './files.ts';
import { rootOf } from './inode.ts';
import { LinuxProcess, type Fork, type SpaceOfProcess } from './process.ts';
import { Sysctls } from './sysctls.ts';
import type { ExitStatus, Host, Space, User } from './types.ts';

/** A machine, whose own space counts all processes. */
interface Machine extends Host {
  readonly root: LinuxSpace;
}

const ADDRESS = /^\d+\.\d+\.\d+\.\d+$/;

export const root: User = { name: 'root', uid: 0, gid: 0 };

/** The namespaces of a container or of the host, whose processes include those of all containers. */
export class LinuxSpace implements SpaceOfProcess {
  readonly id: string;
  hostname: string;
  readonly host: Machine;
  readonly files: Files;
  readonly sysctls: Sysctls;
  readonly interfaces: Space['interfaces'];
  readonly processes = new Map<number, LinuxProcess>();
  resolver: Space['resolver'];
  limits: NonNullable<Space['limits']> = {};
  mayChown = true;
  memory: Space['memory'];
  onOutOfMemory: Space['onOutOfMemory'];
  #plug: Netns | undefined;
  /** Whether the network namespace ends with this space. */
  readonly #own: boolean;
  #lastPid = 0;

  constructor(options: {
    id: string;
    hostname: string;
    host: Machine;
    files: Files;
    hostNetwork?: boolean | undefined;
    network?: Space | undefined;
  }) {
    this.id = options.id;
    this.hostname = options.hostname;
    this.host = options.host;
    this.files = options.files;
    const { network } = options;
    const none: Space['interfaces'] = new Map();
    this.interfaces = network?.interfaces ?? none;
    this.#plug = options.id === '' || options.hostNetwork ? this.host.plug : network?.plug;
    this.#own = this.#plug === undefined;
    if (network) this.resolver = (name) => network.resolver?.(name);
    const { host, files } = this;
    const facts = (): Record<string, string> => ({
      'kernel.hostname': this.hostname,
      'kernel.osrelease': host.kernelRelease,
      'kernel.ostype': 'Linux',
    });
    const owner = options.hostNetwork ? host.root : network instanceof LinuxSpace ? network : undefined;
    const shared = options.id === '' ? undefined : { host: host.root.sysctls, network: owner?.sysctls };
    this.sysctls = new Sysctls(files.disk, facts, shared);
    const proc = files.node('/proc');
    if (proc.kind === 'directory') proc.entries.set('sys', rootOf(this.sysctls.tree()));
  }

  get isRoot(): boolean {
    return this.host.root === this;
  }

  get users(): readonly User[] {
    const rows = this.#rows('/etc/passwd');
    return rows ? rows.map(([name = '', , uid, gid]) => ({ name, uid: Number(uid), gid: Number(gid) })) : [root];
  }

  get groups(): readonly { name: string; gid: number }[] {
    return (this.#rows('/etc/group') ?? [['root', '', '0']]).map(([name = '', , gid]) => ({ name, gid: Number(gid) }));
  }

  /** The fields of a file such as /etc/passwd. */
  #rows(path: string): string[][] | undefined {
    if (!this.files.exists(path)) return undefined;
    return this.files
      .readFile(path)
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => line.split(':'));
  }

  get plug(): Netns {
    return (this.#plug ??= this.host.plug.namespace(this.id));
  }

  lookup(name: string): string[] | undefined {
    if (ADDRESS.test(name)) return [name];
    const known = this.files.exists('/etc/hosts') ? this.files.readFile('/etc/hosts') : '';
    const found = known
      .split('\n')
      .map((line) => line.replace(/#.*/, '').trim().split(/\s+/))
      .filter(([address = '', ...names]) => ADDRESS.test(address) && names.includes(name))
      .map(([address = '']) => address);
    if (found.length > 0) return found.slice(0, 1);
    if (name === 'localhost') return ['127.0.0.1'];
    const outside = outsideAddress(name);
    return this.resolver?.(name) ?? (outside === undefined ? undefined : [outside]);
  }

  /** Serves HTTP on a port. Returns a function that ends this and closes open connections. Throws NetError if the port is taken. */
  listen(port: number, handler: HttpHandler): () => void {
    const serve = serveHttp(this.host.clock, handler);
    let connections: Connection[] = [];
    const cancel = this.plug.listen(port, (connection) => {
      connections = [...connections.filter(({ open }) => open), connection];
      serve(connection);
    });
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
    const found = options.program
      ? { program: options.program, argv: options.argv }
      : findProgram(options.argv, caller);
    const { program, argv } = options.init ? dockerInit(found) : found;
    const nothing = openDevice('null', this.host.chance);
    const files = options.files ?? new Map([0, 1, 2].map((fd) => [fd, nothing]));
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
      onExit: options.onExit,
    });
    if (process.terminal) process.terminal.foreground = process.pgid;
    return process;
  }

  /** Creates a process. */
  fork({ newGroup, ...start }: Fork): LinuxProcess {
    const hostPid = this.host.root.#nextPid();
    const pid = this.isRoot ? hostPid : this.#nextPid();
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
    return ++this.#lastPid;
  }
}

const KILLED: ExitStatus = { code: 137, signal: 'SIGKILL' };
const FIRST_AFTER_BOOT = 612;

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
