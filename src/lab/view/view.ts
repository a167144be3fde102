import type {
  ClusterSpec,
  MountPoint,
  NodeState,
  PortConfig,
  ServiceSpec,
  TaskState,
  UpdateState,
} from '../../emulator/api/index.ts';
import type { Micros } from '../../emulator/sim/index.ts';
import type { DrillView } from '../drill/types.ts';
import type { TrafficFailure } from '../traffic/failure.ts';

/*
 * The published view: one value with all data that the map and the lessons' checks use. It is sent once as a whole,
 * then as patches. Lessons and embedding pages rely on the names of fields: raise `version` to change one.
 */

export interface View {
  /** The version of this type. */
  readonly version: 1;
  readonly clock: {
    /** Microseconds since the Unix epoch. */
    readonly now: Micros;
    /** The time at which the lab began. */
    readonly start: Micros;
  };
  /** By host name, in the order of the topology. */
  readonly hosts: Readonly<Record<string, HostView>>;
  /**
   * The store of the swarm's leader. Without a leader, the store of the last one, with the nodes' states from their
   * hosts. Undefined: no swarm.
   */
  readonly swarm: SwarmView | undefined;
  /** Other swarms that hosts have formed, each from its leader's store; absent where there is none. */
  readonly otherSwarms?: readonly SwarmView[];
  /** Containers of every host that is on, by full ID. */
  readonly containers: Readonly<Record<string, ContainerView>>;
  /** Faults injected by the user, except power and engines. */
  readonly faults: FaultsView;
  /** Requests of programs, oldest first: the latest 200 at least. */
  readonly requests: readonly RequestView[];
  /** The same for those that their programs gave up on, which aren't among `requests`; absent until there is one. */
  readonly abandonedRequests?: readonly AbandonedRequestView[];
  /** What became of the simulated users' requests; absent until a `traffic` input has started them. */
  readonly traffic?: TrafficView;
  /** The visitors of a published port; absent unless a `visitors` input has sent some. */
  readonly visitors?: VisitorsView;
  /** Absent unless a `drill` input has started one. */
  readonly drill?: DrillView;
  /** By terminal ID. */
  readonly terminals: Readonly<Record<string, TerminalView>>;
}

export interface TerminalView {
  readonly host: string;
  /** The command in the foreground. */
  readonly running: string;
  /** Whether that is the terminal's own shell. */
  readonly idle: boolean;
  /** Whether a command is running, and nothing reads what is typed. */
  readonly ignoresInput: boolean;
}

export interface HostView {
  readonly name: string;
  readonly address: string;
  readonly powered: boolean;
  readonly engine: 'running' | 'stopped';
  /** The newest version of Docker that its package sources offer; absent where that is 28.2.2. */
  readonly latestEngine?: string;
  /** Peers (by host name) that this host cannot reach because a link is cut. */
  readonly cutFrom: readonly string[];
  /** This engine's membership in a swarm. */
  readonly swarm: {
    readonly state: 'inactive' | 'pending' | 'active' | 'error' | 'locked';
    readonly nodeId: string;
    readonly manager: boolean;
  };
  readonly volumes: readonly string[];
  /** `volume/path` → content, of the first small files in each volume. */
  readonly volumeFiles: Readonly<Record<string, string>>;
  readonly networks: readonly {
    readonly id: string;
    readonly name: string;
    readonly driver: string;
    readonly scope: string;
  }[];
}

export interface FaultsView {
  /** Directions between hosts that are cut, slow (latency in microseconds) or lossy (share of packets). */
  readonly links: readonly {
    readonly from: string;
    readonly to: string;
    readonly cut: boolean;
    readonly latency: Micros;
    readonly loss: number;
  }[];
  /** Hosts whose disk is full. */
  readonly fullDisks: readonly string[];
  /** Host name → microseconds that its clock is ahead, for wrong clocks only. */
  readonly clocks: Readonly<Record<string, Micros>>;
  readonly registry: { readonly reachable: boolean; readonly slowness: number };
}

export interface SwarmView {
  readonly clusterId: string;
  readonly spec: ClusterSpec;
  readonly workerToken: string;
  readonly managerToken: string;
  /** Node ID of the leader; undefined while there is none. */
  readonly leader: string | undefined;
  /** By node ID. */
  readonly nodes: Readonly<Record<string, NodeView>>;
  /** By service ID, in the order of creation. */
  readonly services: Readonly<Record<string, ServiceView>>;
  /** By task ID; history included as long as the swarm keeps it. */
  readonly tasks: Readonly<Record<string, TaskView>>;
  readonly networks: Readonly<Record<string, SwarmNetworkView>>;
  readonly secrets: Readonly<
    Record<
      string,
      {
        readonly id: string;
        readonly name: string;
        readonly labels: Readonly<Record<string, string>>;
        /** Of its value: see `fingerprintOf`. */
        readonly fingerprint: number;
      }
    >
  >;
  readonly configs: Readonly<
    Record<
      string,
      {
        readonly id: string;
        readonly name: string;
        readonly labels: Readonly<Record<string, string>>;
        /** Base64, as the Engine API has it. */
        readonly data: string;
      }
    >
  >;
}

export interface NodeView {
  readonly id: string;
  readonly hostname: string;
  readonly state: NodeState;
  readonly availability: 'active' | 'pause' | 'drain';
  /** Observed and desired role. */
  readonly role: 'worker' | 'manager';
  readonly desiredRole: 'worker' | 'manager';
  readonly leader: boolean;
  /** Managers only. */
  readonly reachability: 'unknown' | 'unreachable' | 'reachable' | undefined;
  readonly address: string;
  /** Where a manager tells other nodes to find it, if not at that address. */
  readonly advertisedAddress?: string;
  readonly labels: Readonly<Record<string, string>>;
  /** Labels from the engine's configuration; absent where there are none. */
  readonly engineLabels?: Readonly<Record<string, string>>;
  /** The version of its engine, as `docker node ls` shows it; absent where it is 28.2.2. */
  readonly engineVersion?: string;
  readonly createdAt: Micros;
}

export type ServiceModeName = 'replicated' | 'global' | 'replicated-job' | 'global-job';

export interface ServiceView {
  readonly id: string;
  readonly name: string;
  readonly mode: ServiceModeName;
  readonly spec: ServiceSpec;
  readonly previousSpec: ServiceSpec | undefined;
  readonly specVersion: number;
  readonly update:
    | {
        readonly state: UpdateState;
        readonly message: string;
        readonly startedAt: Micros | undefined;
        readonly completedAt: Micros | undefined;
      }
    | undefined;
  /** The REPLICAS column. */
  readonly running: number;
  readonly desired: number;
  readonly completed: number;
  readonly ports: readonly PortConfig[];
  readonly virtualIps: Readonly<Record<string, string>>;
  readonly jobIteration: number | undefined;
  readonly createdAt: Micros;
}

export interface TaskView {
  readonly id: string;
  readonly serviceId: string;
  readonly serviceName: string;
  readonly slot: number;
  readonly nodeId: string;
  readonly desiredState: TaskState;
  readonly state: TaskState;
  readonly message: string;
  readonly error: string;
  readonly image: string;
  readonly containerId: string | undefined;
  readonly exitCode: number | undefined;
  readonly specVersion: number;
  /** Whether its spec is the service's current one. */
  readonly upToDate: boolean;
  readonly jobIteration: number | undefined;
  readonly networks: readonly { readonly networkId: string; readonly addresses: readonly string[] }[];
  /**
   * The ports that its container holds on its host, each once for every address family, as `docker service ps` lists
   * them; absent where there are none.
   */
  readonly hostPorts?: readonly PortConfig[];
  readonly createdAt: Micros;
  /** When the state was reached. */
  readonly since: Micros;
}

export interface SwarmNetworkView {
  readonly id: string;
  readonly name: string;
  readonly driver: string;
  readonly subnet: string | undefined;
  readonly gateway: string | undefined;
  readonly attachable: boolean;
  readonly internal: boolean;
  readonly ingress: boolean;
  /** What `docker network create` was given. Absent for a stack's networks, and for `ingress`. */
  readonly createdWith?: { readonly options: Readonly<Record<string, string>>; readonly subnet: string | undefined };
}

export interface ContainerView {
  readonly id: string;
  readonly name: string;
  readonly host: string;
  readonly image: string;
  readonly state: 'created' | 'running' | 'paused' | 'restarting' | 'removing' | 'exited' | 'dead';
  readonly health: 'starting' | 'healthy' | 'unhealthy' | undefined;
  readonly exitCode: number | undefined;
  readonly taskId: string | undefined;
  readonly mounts: readonly MountPoint[];
  readonly networks: Readonly<Record<string, string>>;
}

/** A program's request over the network. The view has the latest 200 at least. */
export interface RequestView {
  /** Counted from 0. */
  readonly id: number;
  /** Time of the answer or the error. */
  readonly at: Micros;
  /** A host's name, or a container's ID. */
  readonly from: string;
  /** The address as the program gave it. */
  readonly to: string;
  readonly port: number;
  readonly outcome: 'answered' | 'refused' | 'timed out' | 'reset' | 'no such host';
  readonly status: number | undefined;
  /** The first line of the answer, 160 characters at most. */
  readonly answer: string | undefined;
  readonly taskId: string | undefined;
  readonly containerId: string | undefined;
  /** The names of hosts, and the addresses of load balancers and of the last container, in the order of the path. */
  readonly hops: readonly string[];
  /** The command that sent it (see `commandKey`). Absent for the browser pane, and for what apps ask by themselves. */
  readonly sentBy?: string;
  /** For a page of Prometheus that lists alerts in the browser pane, the names of those that were firing. */
  readonly firingAlerts?: readonly string[];
}

/**
 * A request whose program reached its own time limit, or was killed, before an answer or an error came. `at` is when
 * that happened. These have their own series of IDs.
 */
export type AbandonedRequestView = Pick<RequestView, 'id' | 'at' | 'from' | 'to' | 'port' | 'sentBy'>;

export type { TrafficFailure };

/** The requests that ended within five seconds. */
export interface TrafficPeriod {
  readonly from: Micros;
  readonly requests: number;
  readonly failed: number;
}

export interface TrafficView {
  /** When the users began. */
  readonly since: Micros;
  /** The periods that are over, oldest first: those of the last two hours at least. */
  readonly periods: readonly TrafficPeriod[];
  /** The latest request that failed. */
  readonly lastFailure?: { readonly at: Micros; readonly kind: TrafficFailure; readonly url: string };
  /** The records that the site had stored but left out of its latest list, and when it stored the oldest of them. */
  readonly lost?: { readonly count: number; readonly oldest: Micros };
  /** How many lines of that list repeated an earlier one, if any did. */
  readonly duplicates?: number;
}

/** A container that a visitor's request reached, or was on its way to when it failed. */
export interface VisitStop {
  readonly host: string;
  /** The container's address, if it didn't accept the connection. Nothing else is known of it then. */
  readonly address?: string;
  /** Without its digest. */
  readonly image?: string;
  /** Both are absent for a standalone container. */
  readonly taskId?: string;
  readonly service?: string;
}

/** One request of a visitor. */
export interface VisitView {
  /** Counted from 0. */
  readonly id: number;
  /** Time of the answer or the failure. */
  readonly at: Micros;
  /** The host that it was sent to. */
  readonly entry: string;
  /** The container behind the port and, if that is a proxy, the one that it passed the request on to. */
  readonly stops: readonly VisitStop[];
  readonly failure?: TrafficFailure;
}

export interface VisitorsView {
  readonly port: number;
  /** They're `waiting` until the port first opens, and `resting` while the lab has had no input for ten minutes. */
  readonly state: 'waiting' | 'arriving' | 'resting';
  /** The hosts that they take turns at. */
  readonly entries: readonly string[];
  /** In the order in which they ended: the latest 60 at least. */
  readonly recent: readonly VisitView[];
  /** How many have failed since these visitors were sent. */
  readonly failed: number;
}

/** A change of the view: the path from its root, and the new value there (absent: removed). */
export interface Patch {
  readonly path: readonly (string | number)[];
  readonly value?: unknown;
}
