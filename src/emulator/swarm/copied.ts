import type {
  ConfigSpec,
  GenericResource,
  NetworkCreate,
  NodeSpec,
  Platform,
  PortConfig,
  SecretSpec,
  ServiceSpec,
  TaskState,
  UpdateState,
} from '../api/index.ts';
import type { DefaultedField } from './defaults.ts';

/* An imported swarm, as a lab's header stores it. Optional fields may be missing from headers that were stored earlier. */

interface Copied<Spec> {
  readonly ID: string;
  readonly Spec: Spec;
}

export interface CopiedNode extends Copied<NodeSpec> {
  readonly EngineLabels?: Readonly<Record<string, string>>;
  readonly Platform?: Platform;
  /** Drivers that the node has in addition to Docker's own. */
  readonly Plugins?: readonly { readonly Type: string; readonly Name: string }[];
  readonly GenericResources?: readonly GenericResource[];
}

/** What becomes of the tasks of one spec in the original swarm. */
export interface TaskOutcome {
  readonly State: 'running' | 'complete' | 'failed' | 'rejected';
  readonly Error?: string;
}

/** A service of an imported swarm. Its ports contain the numbers that the swarm chose. */
export interface CopiedService extends Copied<ServiceSpec> {
  readonly PreviousSpec?: ServiceSpec;
  readonly Ports?: readonly PortConfig[];
  readonly VirtualIPs?: readonly { readonly NetworkID: string; readonly Addr: string }[];
  readonly UpdateStatus?: { readonly State: UpdateState; readonly Message: string };
  /** Without an outcome, tasks run their image's emulated programs. */
  readonly Outcome?: TaskOutcome;
  readonly PreviousOutcome?: TaskOutcome;
  /** The exceptions to `Outcome`: nodes on which its tasks fail, by their IDs. */
  readonly FailsOn?: Readonly<Record<string, TaskOutcome>>;
  /** Fields in which the original may have spelled out a default that `Spec` omits, or the other way round. */
  readonly Uncertain?: readonly DefaultedField[];
}

export interface CopiedTask {
  readonly ID: string;
  readonly ServiceID: string;
  readonly NodeID: string;
  readonly Slot: number;
  /** Present if the task has ended, or was left behind on a node that is down. Other tasks start again in the lab. */
  readonly State?: TaskState;
  readonly Error?: string;
  /** Whether it still has the service's previous spec. */
  readonly Previous?: boolean;
}

/** The objects of another swarm. The IDs of its nodes are those of this one. */
export interface SwarmCopy {
  readonly nodes: readonly CopiedNode[];
  readonly networks: readonly Copied<NetworkCreate>[];
  readonly secrets: readonly Copied<SecretSpec>[];
  readonly configs: readonly Copied<ConfigSpec>[];
  readonly services: readonly CopiedService[];
  /** The latest task of each slot. */
  readonly tasks: readonly CopiedTask[];
}
