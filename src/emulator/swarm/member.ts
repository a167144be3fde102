import type { ClusterSpec } from '../api/index.ts';
import { second, type Co } from '../sim/index.ts';
import type { Control } from './control.ts';
import type { Backup } from './node/disk.ts';
import type { Internals } from './node/internals.ts';
import type { Cluster } from './objects.ts';

export type MembershipState = 'inactive' | 'pending' | 'active' | 'error' | 'locked';

/** How long a client waits for a join. After that, the join continues in the background. */
export const JOIN_TIMEOUT = 20 * second;

export interface InitOptions {
  /** `IP[:port]`. The name of an interface has already been replaced by its address. */
  listenAddress: string;
  advertiseAddress: string;
  dataPathPort: number;
  defaultAddressPool: readonly string[];
  subnetSize: number;
  forceNewCluster: boolean;
  availability: 'active' | 'pause' | 'drain';
  spec: ClusterSpec;
}

export interface JoinOptions {
  listenAddress: string;
  advertiseAddress: string;
  /** The user gave no valid address to advertise. */
  isDetected?: boolean;
  token: string;
  remoteAddresses: readonly string[];
  /** The first of them before its name was resolved. */
  remoteName?: string;
  availability: 'active' | 'pause' | 'drain';
}

/**
 * This machine as a node of a swarm: an agent, and a manager if that is its role (models moby/swarmkit node, moby
 * daemon/cluster). Its state on disk is kept while the daemon is stopped. Errors are SwarmErrors with SwarmKit's texts;
 * the engine adds the daemon's own errors, such as that the node is already part of a swarm.
 */
export interface Member {
  readonly state: MembershipState;
  readonly error: string;
  readonly nodeId: string;
  readonly address: string;
  readonly isManager: boolean;
  /** Whether its control API answers from its own store, without asking another manager. */
  readonly isLeader: boolean;
  /** The control API; undefined unless this node is a manager that can answer requests. */
  readonly control: Control | undefined;
  /** The cluster object that this manager last received; undefined on workers. */
  readonly cluster: Cluster | undefined;
  /** Managers that this node knows: node ID and `IP:port`. */
  readonly managers: readonly { nodeId: string; addr: string }[];
  readonly internals: Internals;

  /** Creates a swarm with one manager; returns the node's ID. */
  init: (options: InitOptions) => Co<string>;
  /** Joins a swarm; ends when the node is ready in its role. Wrong tokens are refused after about 10 s. */
  join: (options: JoinOptions) => Co<'worker' | 'manager'>;
  /** Leaves the swarm: removes the tasks and deletes the state. The caller has checked that this is allowed. */
  leave: () => Co<void>;
  unlock: (key: string) => Co<void>;
  /**
   * Asks the managers to attach a container to an attachable network, given by ID or name. Returns the ID of the task
   * that represents the attachment and is then assigned to this node. Throws SwarmError (NotFound, PermissionDenied …)
   * or NetError.
   */
  attachNetwork: (containerId: string, target: string, addresses: readonly string[]) => Co<string>;
  /** Removes an attachment. */
  detachNetwork: (taskId: string) => Co<void>;
  /** A copy of the state on disk; undefined when this machine is in no swarm. */
  backup: () => Backup | undefined;
  /** Restores a copy of the state; without a copy, deletes the state. The daemon must be stopped. */
  restore: (backup: Backup | undefined) => void;
  /** Called when the daemon starts: the node continues with its state on disk, unless `damage` says why it can't. */
  start: (damage?: string) => void;
  /** Called before the daemon stops: stops and removes the node's tasks while this node can still act as a manager. */
  finish: () => Co<void>;
  /** Called when the daemon stops: a leader does not hand over its leadership. Tasks that are left end in the background. */
  stop: () => void;
  /** Called when the machine loses power: everything in memory is lost at once, and no other node is notified. */
  powerLost: () => void;
}
