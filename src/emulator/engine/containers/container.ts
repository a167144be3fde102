import type {
  ContainerCreate,
  Event,
  FileTarget,
  HealthConfig,
  HostConfig,
  LogFrame,
  MountPoint,
} from '../../api/index.ts';
import type { MountEntry, Process, Space, Stat, TerminalMaster, Tree, TreeSource } from '../../host/index.ts';
import type { Netns, Station } from '../../net/index.ts';
import { Signal, type Cancel, type Channel, type Micros } from '../../sim/index.ts';
import type { Endpoint as TaskEndpoint } from '../../swarm/objects.ts';
import type { Image } from '../images/store.ts';
import type { Endpoint } from '../networks/network.ts';
import type { Log } from './log.ts';

export type ContainerStatus = 'created' | 'running' | 'paused' | 'restarting' | 'removing' | 'exited' | 'dead';

export interface HealthState {
  status: 'starting' | 'healthy' | 'unhealthy';
  failingStreak: number;
  /** The results of the last five probes. */
  log: { Start: string; End: string; ExitCode: number; Output: string }[];
}

/** The Config part of `docker inspect`: the request merged with the image's configuration. */
export type ContainerConfig = Required<
  Pick<
    ContainerCreate,
    | 'Hostname'
    | 'Domainname'
    | 'User'
    | 'AttachStdin'
    | 'AttachStdout'
    | 'AttachStderr'
    | 'Tty'
    | 'OpenStdin'
    | 'StdinOnce'
    | 'Image'
    | 'WorkingDir'
    | 'Labels'
  >
> & {
  Env: string[];
  Cmd: string[] | null;
  Entrypoint: string[] | null;
  ExposedPorts: Record<string, Record<string, never>>;
  Volumes: Record<string, Record<string, never>> | null;
  Healthcheck?: HealthConfig;
  StopSignal?: string;
  StopTimeout?: number;
};

/** Body of POST /containers/{id}/exec. */
export interface ExecConfig {
  User?: string;
  Privileged?: boolean;
  Tty?: boolean;
  ConsoleSize?: [number, number] | null;
  AttachStdin?: boolean;
  AttachStderr?: boolean;
  AttachStdout?: boolean;
  DetachKeys?: string;
  Env?: string[] | null;
  WorkingDir?: string;
  Cmd?: string[];
}

/** A command that runs in a container beside its first process. */
export interface Exec {
  readonly id: string;
  readonly container: Container;
  readonly config: ExecConfig;
  running: boolean;
  exitCode: number | null;
  process: Process | undefined;
  terminal: TerminalMaster | undefined;
  size: { cols: number; rows: number };
}

/** A mount of a container: the data that `docker inspect` shows, and its files. */
export interface ContainerMount {
  readonly point: MountPoint;
  readonly anonymous: boolean;
  /** Whether an empty volume has yet to be filled with the image's files at the target. */
  populate: boolean;
  /** Type and source as `mount` prints them. */
  readonly device: { readonly type: string; readonly source: string; readonly options?: string };
  /** @param covered the folder at the target, whose mode a tmpfs takes unless it's given one (recording 201) */
  readonly tree: (covered?: Stat) => Tree;
  /** What else is mounted inside a directory of the host, such as /proc in `/`. */
  readonly below?: () => readonly MountEntry[];
}

/** What links a container to its task; undefined for containers that the swarm's agent did not create. */
export interface ContainerTask {
  readonly taskId: string;
  readonly serviceId: string;
  readonly serviceName: string;
  /** The service's endpoint: its ports and virtual addresses. */
  readonly endpoint: TaskEndpoint | undefined;
  /** Secrets and configs. */
  readonly files: readonly TaskFile[];
  /** Programs in addition to the image's: the stand-in of an imported service. */
  readonly programs?: TreeSource | undefined;
}

/** A secret or config as a file in the container. */
export interface TaskFile {
  /** ID of the secret or config. */
  readonly id: string;
  readonly path: string;
  readonly content: () => string;
  readonly target: FileTarget;
}

/** One container: its configuration, its state, and while it runs its space and first process. */
export class Container {
  readonly id: string;
  name: string;
  readonly created: Micros;
  readonly image: Image;
  readonly config: ContainerConfig;
  readonly hostConfig: HostConfig;
  readonly mounts: readonly ContainerMount[];
  readonly log: Log;
  readonly task: ContainerTask | undefined;
  /** The root file system: made from the image at creation, kept until removal. */
  readonly root: Tree;

  status: ContainerStatus = 'created';
  exitCode = 0;
  error = '';
  oomKilled = false;
  /** Whether the machine lost power while the container ran, so that nothing was cleaned up. */
  lostPower = false;
  startedAt: Micros | undefined;
  finishedAt: Micros | undefined;
  restartCount = 0;
  /** The delay before the last restart by the restart policy. */
  restartDelay: Micros = 0;
  /** Whether a user stopped the container, so that the restart policy does not apply. */
  manuallyStopped = false;
  /** A new daemon is starting it again. A real one finishes that before it answers requests. */
  isRestoring = false;
  /** Whether a request to stop the container is waiting for it to end. */
  stopping = false;
  health: HealthState | undefined;
  /** The endpoints by network name, in the order of the interfaces. */
  readonly endpoints = new Map<string, Endpoint>();
  /** The container's stations on the networks' segments by network ID, while it runs. */
  readonly stations = new Map<string, Station>();
  /**
   * The network namespace with which the container is a backend of its service; undefined while it is not a backend.
   */
  serving: Netns | undefined;
  readonly execs = new Map<string, Exec>();
  space: Space | undefined;
  main: Process | undefined;
  terminal: TerminalMaster | undefined;
  /** Standard input, which `docker attach` and `run -i` write. */
  stdin: Channel<string> | undefined;
  /** The container's output for attached clients; undefined marks its end. */
  readonly output = new Signal<LogFrame | undefined>();
  readonly attached = new Set<Channel<unknown>>();
  /** Emitted at every change of status or health. */
  readonly changed = new Signal<Container>();
  /** Timers that are cancelled when the container stops: health checks, a pending restart. */
  readonly timers = new Set<Cancel>();

  constructor(parts: {
    id: string;
    name: string;
    created: Micros;
    image: Image;
    config: ContainerConfig;
    hostConfig: HostConfig;
    mounts: readonly ContainerMount[];
    log: Log;
    task: ContainerTask | undefined;
    root: Tree;
  }) {
    this.id = parts.id;
    this.name = parts.name;
    this.created = parts.created;
    this.image = parts.image;
    this.config = parts.config;
    this.hostConfig = parts.hostConfig;
    this.mounts = parts.mounts;
    this.log = parts.log;
    this.task = parts.task;
    this.root = parts.root;
  }

  get running(): boolean {
    return this.status === 'running' || this.status === 'paused';
  }

  /** The engine's own files about the container. */
  get folder(): string {
    return `/var/lib/docker/containers/${this.id}`;
  }

  /** The command line: entrypoint and command. */
  get argv(): string[] {
    return [...(this.config.Entrypoint ?? []), ...(this.config.Cmd ?? [])];
  }

  /** Cancels all scheduled restarts, health checks and kills. */
  cancelTimers(): void {
    for (const cancel of this.timers) cancel();
    this.timers.clear();
  }

  setStatus(status: ContainerStatus): void {
    this.status = status;
    this.changed.emit(this);
  }

  /** The attributes of the container's events: its labels, image and name. */
  attributes(extra: Event['Actor']['Attributes'] = {}): Record<string, string> {
    return { ...this.config.Labels, image: this.config.Image, name: this.name, ...extra };
  }
}

/** The ID of a container's network namespace. */
export const sandboxId = ({ id }: Container): string => [...id].reverse().join('');
