import type { Deployment } from './deployments.ts';
import type { OlderRule } from './older-rules.ts';
import type { Releases } from '../api/releases.ts';
import type {
  Attempt,
  Certified,
  Connection,
  Device,
  Echo,
  HttpHandler,
  HttpRequest,
  HttpResponse,
  Netns,
  ProxyTable,
} from '../net/index.ts';
import type { Chance, Clock, Co, Memos, Micros } from '../sim/index.ts';
import type { Generated, MountEntry, OpenFile, Stat, Terminal, TerminalMaster, Tree } from './files/file-types.ts';
import type { History } from './history.ts';
import type { Journal, Priority } from './systemd/journal.ts';
import type { Signal } from './process/signals.ts';

/* The interfaces through which a program sees its machine. They share a file because they refer to each other. */

/** A program: a coroutine that takes its process and returns its exit status (0–255). */
export type Program = (self: Process) => Co<number>;

/** A limit on a resource. -1 means unlimited. */
export type Limit = readonly [soft: number, hard: number];

/** What an interactive shell says about a command line: that it starts to run, or its exit status. */
export type ShellReport = { readonly terminal: Terminal } & (
  | { readonly command: string; readonly keys: string; readonly container: string | undefined }
  | { readonly exit: number }
);

/** The kernel parameters of a space, by their dotted names. */
export interface KernelParameters {
  /** Sorted. */
  readonly names: readonly string[];
  /** Undefined if the space has no such parameter. */
  get: (name: string) => string | undefined;
  /** Throws ENOENT, EISDIR, EACCES, EINVAL. */
  set: (name: string, value: string) => void;
  /** The parameters as files, for /proc/sys. */
  tree: () => Tree;
}

/**
 * A tree of files with mounts. Paths are absolute; `.`, `..` and symlinks are followed unless noted. All methods throw Errno.
 * They are synchronous and take no virtual time; programs that should take time use Process.open and the like.
 */
export interface FileSystem {
  stat: (path: string, options?: { followLink?: boolean }) => Stat;
  exists: (path: string) => boolean;
  readFile: (path: string) => string;
  /** Creates or replaces (keeps the mode of an existing file). Parents must exist unless `parents`. */
  writeFile: (
    path: string,
    content: string,
    options?: { mode?: number; append?: boolean; parents?: boolean; uid?: number; gid?: number },
  ) => void;
  /** Creates a file whose content is computed at each read, until it is overwritten. Creates parents. */
  writeGenerated: (path: string, content: () => string, mode: number, more?: Partial<Generated>) => void;
  /** Creates an executable that runs one of our programs. */
  writeProgram: (path: string, program: Program) => void;
  /** The program of an executable; undefined for a plain file, which may be a script. */
  program: (path: string) => Program | undefined;
  list: (path: string) => string[];
  /**
   * The first `most` files below a directory that have at most `longest` bytes, as relative path and content, sorted by
   * name. None if there is no such directory. Faster than `list`, `stat` and `readFile`, which resolve every path.
   */
  smallFiles: (path: string, most: number, longest: number) => (readonly [string, string])[];
  /** Whether there is a directory with anything in it. The answer holds until `revision` changes. */
  hasEntries: (path: string) => boolean;
  readonly revision: number;
  mkdir: (path: string, options?: { parents?: boolean; mode?: number }) => void;
  symlink: (target: string, path: string) => void;
  rename: (from: string, to: string) => void;
  /** Removes a file, link or empty directory; `recursive` removes a whole tree. */
  remove: (path: string, options?: { recursive?: boolean }) => void;
  chmod: (path: string, mode: number) => void;
  chown: (path: string, uid: number, gid: number) => void;
  touch: (path: string, mtime: Micros) => void;
  /** The canonical path, links resolved. */
  realpath: (path: string) => string;
  mount: (entry: MountEntry) => void;
  unmount: (target: string) => void;
  readonly mounts: readonly MountEntry[];
  /** The mount that a path is on. Its last part need not exist. */
  mountOf: (path: string) => MountEntry;
  /** The directory at a path as a tree, for a bind mount. */
  subtree: (path: string) => Tree;
}

export interface User {
  name: string;
  uid: number;
  gid: number;
  /** Supplementary groups. */
  groups?: readonly number[];
}

/** How a process has ended. */
export interface ExitStatus {
  /** The status in a shell: 0–255, and 128 + n when signal n ended the process. */
  code: number;
  signal: Signal | undefined;
  /** The process has not ended, but `signal` has stopped it. Only for an `untraced` wait. */
  stopped?: boolean;
}

export interface SpawnOptions {
  argv: readonly string[];
  /** Runs this coroutine instead of the program argv[0] (a subshell, a builtin in a pipeline). */
  program?: Program;
  env?: ReadonlyMap<string, string>;
  cwd?: string;
  /** The child's files, for which it gets its own handles; by default the parent's. */
  files?: ReadonlyMap<number, OpenFile>;
  user?: User;
  /** Starts a new process group (job control) instead of joining the parent's. */
  newGroup?: boolean;
  /** The namespaces to run in, if not the parent's. */
  space?: Space;
}

/** A process and its kernel calls. Calls that return Co may wait, and take virtual time. */
export interface Process {
  /** In its own pid namespace: a container's first process is 1. */
  readonly pid: number;
  readonly ppid: number;
  /** In the host's pid namespace, which includes all containers. */
  readonly hostPid: number;
  pgid: number;
  readonly space: Space;
  readonly host: Host;
  readonly clock: Clock;
  readonly chance: Chance;
  /** Changed by a program that replaces itself (`exec "$@"`) or sets its title (`nginx: master process …`). */
  argv: readonly string[] & {
    /** The file whose `#!` line led to these arguments. The kernel names the process after it. */
    readonly script?: string;
  };
  readonly env: Map<string, string>;
  cwd: string;
  readonly user: User;
  /** The permission bits that its new files don't get. Children inherit it. */
  umask: number;
  /** The limits that `ulimit` has set, which replace those of its space. Children inherit them. */
  limits: Space['limits'];
  /** The files of the process's space, with its user's rights. */
  readonly disk: FileSystem;
  readonly startedAt: Micros;
  /** R running, S sleeping, T stopped, Z zombie. */
  readonly state: 'R' | 'S' | 'T' | 'Z';
  readonly exit: ExitStatus | undefined;

  readonly files: ReadonlyMap<number, OpenFile>;
  readonly stdin: OpenFile;
  readonly stdout: OpenFile;
  readonly stderr: OpenFile;
  /** The controlling terminal, if any. */
  readonly terminal: Terminal | undefined;
  /** Takes ownership of the file (`dup` it first to keep it) and closes the one that had this descriptor. */
  setFile: (fd: number, file: OpenFile | undefined) => void;

  /** Writes to stdout: `print('x\n')`. Throws Errno EPIPE, which ends a program that does not catch it as SIGPIPE (141). */
  print: (text: string) => Co<void>;
  printError: (text: string) => Co<void>;
  /** Opens relative to cwd. `w` truncates, `a` appends; both create with mode 0666, less the umask. */
  open: (path: string, mode: 'r' | 'w' | 'a' | 'rw') => Co<OpenFile>;
  /** Reads a file to its end. */
  readAll: (file: OpenFile) => Co<string>;
  /** Called while a text grows that the program keeps: it is killed if there is not enough memory. */
  hold: (length: number) => Co<void>;
  /** Takes this much memory in all, and is killed if that's more than its limit or its host has. */
  growTo: (bytes: number) => Co<void>;
  /** The most that it has asked to hold. */
  readonly held: number;
  /** The time that it has spent computing. */
  readonly computed: Micros;
  /** Makes a path absolute, starting from cwd; links are not resolved. */
  resolve: (path: string) => string;
  pipe: () => { reader: OpenFile; writer: OpenFile };

  /** Searches PATH for a command, unless it has a slash. Undefined: not found. Throws EACCES when not executable. */
  which: (name: string) => string | undefined;
  /** Starts a child; throws Errno ENOENT, EACCES, ENOEXEC. Scripts run with the interpreter of their `#!` line. */
  spawn: (options: SpawnOptions) => Process;
  /** Waits for a child (or any process) to end; `untraced`: or to be stopped, for job control. */
  wait: (child: Process, options?: { untraced?: boolean }) => Co<ExitStatus>;
  /** Signals a process of this space, or with a negative number a process group. Throws ESRCH. */
  kill: (pid: number, signal: Signal) => void;
  /** Signals this process from outside its space, as the host and the engine do: SIGKILL ends a pid 1 too. */
  signal: (signal: Signal) => void;
  /** Sets the handling of a signal. `default` follows Linux (a pid 1 ignores signals without a handler). */
  trap: (signal: Signal, disposition: 'default' | 'ignore' | 'throw' | (() => void)) => void;
  /** Whether a signal has another disposition than `default`. */
  handles: (signal: Signal) => boolean;

  sleep: (span: Micros) => Co<void>;
  /** Adds computing time; waits once it adds up to a millisecond, so that an endless loop advances the clock. */
  charge: (span: Micros) => Co<void>;
  /** Adds computing time, which the next `charge` waits for. */
  owe: (span: Micros) => void;
  /** Called by an interactive shell for each command line, whose processes are limited together. */
  beginCommand: () => void;
  /**
   * Runs a second coroutine of this process, for example to read keys while the first one writes. It ends with the process, or
   * by the function that is returned. Its uncaught errors only end itself.
   */
  thread: (co: Co<void>) => () => void;

  /** Connects to a TCP port of a name or address; closed when the process ends. Throws NetError. */
  connect: (name: string, port: number) => Co<Connection>;
  /** Sends one ICMP echo to a name or address: see Netns.ping. Throws NetError. */
  ping: (name: string, echo?: Echo) => ReturnType<Netns['ping']>;
  /** Tells the lab of a lookup that no connection follows. */
  reportLookup: (name: string, found: readonly string[]) => void;
  /** The same for a connection that the program has dialed by itself. */
  reportConnection: (name: string, port: number, how: Pick<Attempt, 'flow' | 'outcome'>) => void;
  /**
   * Sends an HTTP request. `endpoint` is `unix:///var/run/docker.sock`, `tcp://HOST:PORT` or `ssh://USER@HOST:PORT`, which
   * means the other host's `/var/run/docker.sock`. Throws Errno ENOENT (no such
   * socket) or NetError. The exchange ends with the process. `keep`: the connection stays open for the next request to the same
   * endpoint (keep-alive). `address`: HOST's, if the program has resolved it itself.
   */
  request: (endpoint: string, request: HttpRequest, keep?: boolean, address?: string) => Co<HttpResponse>;
  /**
   * Serves HTTP on a TCP port until the process ends. With a certificate it uses TLS. `plain` answers clients
   * without TLS; when absent, they get Go's message. Throws NetError if the port is taken.
   */
  serve: (port: number, handler: HttpHandler, certified?: Certified, plain?: HttpHandler) => void;
  /** Sets a function that can set options, such as keepalive, on each connection that `serve` accepts. */
  onAccept: (configure: (connection: Connection) => void) => void;
  /** When `request` last made a TCP connection. */
  readonly connectedAt: Micros;
  /** The address that `ss` shows for each port that it serves, if it has chosen one. */
  boundTo?: Record<number, string>;
}

/** An alert rule, and the worst state of its alerts. */
export interface AlertState {
  readonly name: string;
  readonly state: 'firing' | 'pending' | 'inactive';
}

/** The namespaces that a group of processes shares: those of the host or of a container. */
export interface Space {
  readonly id: string;
  hostname: string;
  readonly files: FileSystem;
  /** The same files, for whoever adds some on a user's behalf: these count towards the lab's limits. */
  readonly limitedFiles: FileSystem;
  readonly sysctls: KernelParameters;
  /** The live processes, by pid in this space. */
  readonly processes: ReadonlyMap<number, Process>;
  /** From /etc/passwd and /etc/group; only root without these files. */
  readonly users: readonly User[];
  readonly groups: readonly { name: string; gid: number }[];
  /** Shell histories by user ID. They outlive the shell. */
  readonly histories: Map<number, History>;
  /** The network interfaces that have an address, by name, without `lo`. */
  readonly interfaces: ReadonlyMap<string, Device>;
  /** A container's capabilities, without `CAP_`. On the host, root has all of them. */
  capabilities?: readonly string[] | undefined;
  /** The same files and processes in another network namespace. */
  inNetwork: (plug: Netns) => Space;
  /** The space that `inNetwork` made this one from, or else itself. */
  readonly base: Space;
  /** Resolves a name like a process here (address, /etc/hosts, resolver); undefined if it does not exist. */
  lookup: (name: string) => string[] | undefined;
  /** The name server; the engine sets that of a container. */
  resolver?: ((name: string) => string[] | undefined) | undefined;
  /** Set by a reverse proxy that runs in it. */
  proxy?: ProxyTable;
  /** Set by a Prometheus that runs in it, for as long as that process exists. */
  monitor?: { readonly pid: number; alerts: () => AlertState[] };
  /** Soft and hard limits of its processes, by ulimit name; the engine sets those of a container. */
  limits?: Readonly<Record<string, Limit>>;
  /** `capabilities` as bits. */
  capabilityMask?: number;
  /** False if root may not give files away, because the container lacks CAP_CHOWN. */
  mayChown?: boolean;
  /** Bytes that one of its processes may hold; absent: the host's memory. The engine sets those of a container. */
  memory?: number | undefined;
  /** The time that its processes have spent computing, including those that have ended. */
  computed: Micros;
  /** Called when a process has been killed because it needed too much memory. */
  onOutOfMemory?: (() => void) | undefined;
  /** The network namespace. */
  readonly plug: Netns;
  /**
   * Starts a process without a parent: pid 1, whose end is the end of all others, or a later one, as for `docker exec`. `files`
   * absent: /dev/null. `init`: pid 1 is a docker-init that runs the command, forwards signals and ends with it. Throws Errno
   * ENOENT, EACCES, ENOEXEC.
   */
  start: (
    options: Omit<SpawnOptions, 'newGroup' | 'space'> & {
      init?: boolean;
      /** Takes a PID from a range of its own, so that the PIDs in stored labs stay the same. */
      isAside?: boolean;
      onExit?: (status: ExitStatus) => void;
    },
  ) => Process;
  /** Kills all processes and removes the space. */
  destroy: () => void;
}

export interface UnitFile {
  readonly path: string;
  readonly text: string;
}

/** How systemd runs a service: the command line and environment from its unit files. */
export interface Launch {
  readonly limits: Space['limits'];
  readonly argv: readonly string[];
  readonly env: ReadonlyMap<string, string>;
  /** To be called if the service's process ends by itself, or is killed. */
  readonly onExit: (status: ExitStatus) => void;
}

/** A service as systemd manages it. */
export interface Unit {
  /** The full name: `docker.service`. */
  readonly id: string;
  /** The name with the description. */
  readonly title: string;
  readonly service: Service;
  readonly active: boolean;
  /** Whether it starts at boot. */
  enabled: boolean;
  /** Its file and drop-ins, as they were when they were loaded. */
  readonly files: readonly UnitFile[];
  readonly loadState: 'loaded' | 'not-found' | 'masked' | 'bad-setting';
  /** The change of state in progress. */
  readonly phase: 'start' | 'stop-sigterm' | 'auto-restart' | undefined;
  result: 'success' | 'exit-code' | 'signal' | 'resources' | 'start-limit-hit' | 'service-start-limit-hit';
  /** When its state last changed. */
  readonly since: Micros | undefined;
  readonly exit: ExitStatus | undefined;
  /** The number of automatic restarts. */
  restarts: number;
  readonly restartDelay: Micros;
  /** The socket that activates a service, and the service that a socket activates. */
  readonly socket: Unit | undefined;
  readonly triggers: Unit | undefined;
  /** The values that are assigned to a key after its last empty assignment. */
  values: (key: string) => string[];
  /** Reads its files again. */
  load: () => void;
  log: (message: string, priority?: Priority) => void;
  start: () => Co<void>;
  stop: () => Co<void>;
  fail: (result: Unit['result']) => void;
  powerLost: () => void;
}

/** A daemon or socket that systemd can run. */
export interface Service {
  /** With its suffix, unless that is `.service`. */
  readonly name: string;
  /** The unit file of its package. */
  readonly unitFile: string;
  readonly active: boolean;
  /** That of its latest process. Only a service with a process follows its `Launch`. */
  readonly pid?: number;
  /** What its latest start had to say about the emulation's limits. `systemctl` passes that on to whoever started it. */
  readonly notices?: readonly string[];
  /** Returns 0, or the exit status of a failed start. */
  start: (launch: Launch) => Co<number>;
  stop: () => Co<void>;
  reload?: () => void;
  /** Checks its arguments and configuration file without starting. Returns the error message, if there is one. */
  checkConfiguration?: (files: FileSystem, args: string[], resolve: (name: string) => string) => Co<string | undefined>;
  /** Called at a power loss: drops, at once, everything that was only in memory. */
  powerLost?: () => void;
  /** Called shortly before an orderly shutdown turns the power off, while the network still works. */
  readonly shutDown?: () => void;
}

/** One Linux machine. */
export interface Host {
  readonly name: string;
  readonly address: string;
  readonly clock: Clock;
  readonly chance: Chance;
  /** What its programs have parsed before. */
  readonly memos: Memos;
  readonly plug: Netns;
  readonly root: Space;
  readonly powered: boolean;
  readonly bootedAt: Micros;
  /** Microseconds that its clock is ahead of the lab's; negative: behind. */
  clockSkew: Micros;
  /** Whether the disk is full: files cannot grow, and no image or container can be added. */
  diskFull: boolean;
  /** The behavior that an older script depends on. */
  olderRules?: ReadonlySet<OlderRule>;
  /** Bytes of the disk. Whoever stores data other than files changes `used`. */
  readonly storage: {
    readonly size: number;
    used: number;
    /** The engine's images, and the bytes by which they have changed `used` since the lab began. */
    images?: {
      readonly all: readonly { remote: { layers: readonly { id: string; size: number }[] } }[];
      readonly folders: Readonly<Record<string, (size: number) => number>>;
    };
    pulled?: number;
  };
  readonly cpus: number;
  /** Bytes. */
  readonly memory: number;
  /** Processors for heavy work; several machines may share them. */
  readonly processors: { work: (span: Micros) => Co<void> };
  readonly kernelRelease: string;
  /** The releases of Docker that its package sources offer. */
  readonly releases: Releases;
  readonly journal: Journal;
  readonly services: Map<string, Unit>;
  /** Servers of Unix sockets, by path. */
  readonly sockets: Map<string, HttpHandler>;
  /** Tells whoever watches the machine what runs at a prompt. It takes no time and has no effect on the machine. */
  readonly reportCommand: (report: ShellReport) => void;
  /** The same for what a process writes to its standard output or standard error. */
  readonly reportOutput: (process: Process, text: string) => void;
  /** What was deployed from it, by the stack's name. Only watchers read it. */
  readonly deployments: Map<string, Deployment>;
  /** Creates the namespaces of a container. */
  createSpace: (options: {
    id: string;
    hostname: string;
    root: Tree;
    /** Whether the container shares the host's network namespace. */
    hostNetwork?: boolean;
    /** Another space whose network namespace the container shares. */
    network?: Space | undefined;
  }) => Space;
  /** Creates an empty tree (a new volume, a tmpfs). */
  emptyTree: (mode?: number) => Tree;
  /** Creates a single file, to be mounted over another. */
  fileTree: (content: string, attributes?: { mode?: number; uid?: number; gid?: number }) => Tree;
  /** Creates a tree from a list such as an image's files: path → content, program, link or directory. */
  makeTree: (
    files: Readonly<
      Record<
        string,
        | string
        | Program
        | { link: string }
        | { directory: true; mode?: number; uid?: number; gid?: number; refusal?: string }
        | { content: string; mode?: number; uid?: number; gid?: number }
      >
    >,
  ) => Tree;
  openTerminal: (cols: number, rows: number) => TerminalMaster;
  /**
   * Runs a coroutine of the machine itself and waits for it. It continues if the waiting process ends, and stops at a power
   * loss.
   */
  detached: <T>(co: Co<T>) => Co<T>;
  /** Cuts the power: all processes are gone, the disk stays. */
  powerOff: () => void;
  /** Boots the machine; enabled services start. */
  powerOn: () => void;
}
