import type { TlsInfo } from '../../api/index.ts';
import type { Clock, Micros } from '../../sim/index.ts';
import type { TaskDisk } from '../agent/node-tasks.ts';
import { DEFAULT_EXPIRY } from '../ca/expiry.ts';
import type { Node } from '../objects.ts';
import { RaftLog } from '../raft/log.ts';
import type { Peer, Voter } from '../raft/messages.ts';
import type { Identity } from '../rpc.ts';
import { Store } from '../store/store.ts';

/** A manager's state on disk: the raft log, and the store after all entries that were applied. */
export interface ManagerDisk {
  readonly log: RaftLog;
  readonly members: Map<string, Voter>;
  readonly store: Store;
}

type Origin = { readonly listenAddress: string; readonly advertiseAddress: string } & (
  | { readonly remoteAddresses: readonly string[]; readonly remoteName?: string; readonly isDetected?: boolean }
  | { readonly defaultAddressPool: readonly string[]; readonly subnetSize: number; readonly dataPathPort: number }
);

/** A node's state on disk (/var/lib/docker/swarm). It is kept when the daemon restarts or the machine loses power. */
export interface NodeDisk {
  readonly identity: Identity;
  /** The role in the node's certificate. */
  role: Node['role'];
  /** The root CA that the node trusts, and the issuer of its certificate. */
  tls: TlsInfo;
  /** When the node got its certificate, and how long that is valid. */
  issued: Micros;
  expiry: Micros;
  readonly tasks: TaskDisk;
  /** `IP:port` at which other nodes reach this one. */
  readonly address: string;
  /** The port on which the node listens while it is a manager. */
  readonly port: number;
  /** The request with which the node created or joined the swarm. */
  readonly origin?: Origin;
  /** The last known managers. */
  managers: readonly Peer[];
  /** Undefined on a worker, and until a manager has joined the raft group. */
  manager: ManagerDisk | undefined;
}

const NO_TLS: TlsInfo = { TrustRoot: '', CertIssuerSubject: '', CertIssuerPublicKey: '' };

/** The disk of a node that has just been admitted. Only a member of the raft group has `members`. */
export function blankDisk(
  clock: Clock,
  identity: NodeDisk['identity'],
  role: NodeDisk['role'],
  address: string,
  port: number,
  members: readonly Voter[] | undefined,
): NodeDisk {
  const manager = members && {
    log: new RaftLog(),
    members: new Map(members.map((peer) => [peer.id, peer])),
    store: new Store(clock),
  };
  const certificate = { role, tls: NO_TLS, issued: clock.now, expiry: DEFAULT_EXPIRY };
  return { identity, ...certificate, address, port, tasks: new Map(), managers: members ?? [], manager };
}

/** A copy of a node's state on disk; it does not change. */
export type Backup = Readonly<NodeDisk>;

function copyLog(log: RaftLog): RaftLog {
  const copy = new RaftLog();
  const term = log.termAt(log.applied) ?? log.term;
  copy.reset({ index: log.applied, term, removed: [...log.removed] });
  copy.merge(log.from(log.applied + 1));
  copy.term = log.term;
  copy.vote = log.vote;
  return copy;
}

/** Copies a disk, because a running node continues to write to its own. */
export function copyDisk(clock: Clock, disk: Backup): NodeDisk {
  const { manager } = disk;
  if (!manager) return { ...disk, tasks: new Map(disk.tasks), manager };
  const store = new Store(clock);
  store.restore(manager.store.snapshot());
  return {
    ...disk,
    tasks: new Map(disk.tasks),
    manager: { log: copyLog(manager.log), members: new Map(manager.members), store },
  };
}
