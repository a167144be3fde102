import type {
  ClusterSpec,
  ConfigSpec,
  EndpointSpec,
  NetworkCreate,
  NodeDescription,
  NodeSpec,
  NodeState,
  PortConfig,
  SecretSpec,
  ServiceSpec,
  TaskSpec,
  TaskState,
  UpdateState,
} from '../api/index.ts';
import type { Micros } from '../sim/index.ts';
import type { DefaultedField } from './defaults.ts';

/*
 * The objects of the cluster store. A spec is stored as the user sent it, in the API's format; the other fields are set
 * by the swarm. Every object is immutable and shared by reference: a change is a new object in a transaction.
 */

export interface Meta {
  /** Raft index of the transaction that last wrote the object. */
  readonly version: number;
  readonly createdAt: Micros;
  readonly updatedAt: Micros;
}

export interface StoreObject {
  readonly id: string;
  readonly meta: Meta;
}

/** A root CA: its certificate in PEM, its subject and public key in base64. */
export interface RootCa {
  readonly certificate: string;
  readonly subject: string;
  readonly publicKey: string;
}

export interface Cluster extends StoreObject {
  readonly spec: ClusterSpec;
  readonly joinTokens: { readonly worker: string; readonly manager: string };
  readonly unlockKey: string | undefined;
  readonly rootCa: RootCa;
  /** The root CA that is to replace `rootCa` once every node has a certificate of it. */
  readonly nextRootCa?: RootCa | undefined;
  /** The address pools given at init; empty if there were none, so that `docker info` does not show any. */
  readonly defaultAddressPool: readonly string[];
  readonly subnetSize: number;
  readonly dataPathPort: number;
  /** How many gossip keys the networks have had. */
  readonly keys: number;
}

export interface Node extends StoreObject {
  readonly spec: NodeSpec;
  /** What the node reported about itself when it registered. */
  readonly description: NodeDescription | undefined;
  /** The lab's name for the node's host, which stays the same when the host is renamed. */
  readonly machine?: string | undefined;
  readonly status: { readonly state: NodeState; readonly message: string; readonly addr: string };
  /** Observed role, from the node's certificate; spec.Role is the desired one. */
  readonly role: 'worker' | 'manager';
  /** Set while the node waits for its first certificate or a new one. */
  readonly certificate?: 'pending' | 'renew' | undefined;
  readonly managerStatus:
    | {
        readonly leader: boolean;
        readonly reachability: 'unknown' | 'unreachable' | 'reachable';
        readonly addr: string;
      }
    | undefined;
  /** The node's load-balancer addresses with prefix length, by network ID. */
  readonly attachments: Readonly<Record<string, string>>;
}

export interface UpdateStatus {
  readonly state: UpdateState;
  readonly startedAt: Micros | undefined;
  readonly completedAt: Micros | undefined;
  readonly message: string;
}

export interface Endpoint {
  readonly spec: EndpointSpec;
  readonly ports: readonly PortConfig[];
  readonly virtualIps: readonly { readonly networkId: string; readonly addr: string }[];
}

export interface Service extends StoreObject {
  readonly spec: ServiceSpec;
  readonly previousSpec: ServiceSpec | undefined;
  /** Meta.version before the last update by a user; 0 at creation. Equal versions mean an up-to-date task. */
  readonly specVersion: number;
  readonly previousSpecVersion: number;
  readonly endpoint: Endpoint | undefined;
  readonly updateStatus: UpdateStatus | undefined;
  readonly jobStatus: { readonly iteration: number; readonly lastExecution: Micros } | undefined;
  /** Fields of an imported service for which it is unknown whether the original spells out their defaults. */
  readonly uncertain?: readonly DefaultedField[];
}

export interface NetworkAttachment {
  readonly network: Network;
  /** The addresses with prefix length: `10.0.1.3/24`. */
  readonly addresses: readonly string[];
  readonly aliases: readonly string[];
}

export interface TaskStatus {
  readonly timestamp: Micros;
  readonly state: TaskState;
  readonly message: string;
  readonly err: string;
  readonly container: { readonly id: string; readonly pid: number; readonly exitCode: number } | undefined;
  /** The ports that the container publishes in host mode. */
  readonly ports: readonly PortConfig[];
  /** When the leader stored the status; the tasks of a slot are ordered by it. */
  readonly appliedAt: Micros;
}

export interface Task extends StoreObject {
  readonly serviceId: string;
  readonly serviceName: string;
  /** The service's labels when the task was created; templates can refer to them. */
  readonly serviceLabels?: Readonly<Record<string, string>>;
  /** The number of the slot, from 1; 0 for tasks of global services, and for the first task of a job. */
  readonly slot: number;
  readonly nodeId: string;
  readonly spec: TaskSpec;
  readonly specVersion: number;
  readonly status: TaskStatus;
  readonly desiredState: TaskState;
  readonly networks: readonly NetworkAttachment[];
  readonly endpoint: Endpoint | undefined;
  readonly jobIteration: number | undefined;
  /** Set if the log driver in `spec` comes from the cluster's defaults, and not from the service. */
  readonly hasDefaultLogDriver?: true;
  /** Set if the task was already running on its node when the swarm was imported. */
  readonly imported?: true;
}

export interface Network extends StoreObject {
  readonly spec: NetworkCreate;
  /** Set by the allocator; undefined while the network waits for a subnet. */
  readonly ipam: { readonly subnet: string; readonly gateway: string; readonly range: string | undefined } | undefined;
  readonly vxlanId: number;
}

export interface Secret extends StoreObject {
  readonly spec: SecretSpec;
}

export interface Config extends StoreObject {
  readonly spec: ConfigSpec;
}
