import type { Micros } from '../../emulator/sim/index.ts';

/* Questions about a lab, and their answers as plain data. src/why puts the answers into words. */

export type WhyQuestion =
  /** By the IDs in the view. `update` takes a service's ID. */
  | { readonly about: 'task' | 'service' | 'update' | 'node'; readonly id: string }
  /** A service, task or node, as `docker` accepts it: `web`, `web.2`, a host name, or the beginning of an ID. */
  | { readonly about: 'name'; readonly name: string }
  /** One of the view's `requests`. */
  | { readonly about: 'request'; readonly id: number }
  /** A failed request of the view's `visitors`, by default the last. */
  | { readonly about: 'visit'; readonly id?: number }
  /** The last failed request of the view's `traffic`. */
  | { readonly about: 'traffic' }
  /** By the ID of a `command` message, or that of an `exec` input. */
  | { readonly about: 'command'; readonly id: number | string };

export type QuestionKind =
  | `task.${'placed' | 'waiting' | 'ended' | 'troubled'}`
  | `service.${'replicas' | 'restarting' | 'looping' | 'overcounted' | 'stale' | 'gone' | 'uneven'}`
  | `running.${'port' | 'request' | 'errors' | 'build' | 'data' | 'setting' | 'network'}`
  | `update.${'running' | 'paused' | 'rolled-back' | 'done'}`
  | `node.${'state' | 'tasks' | 'outside' | 'leaderless' | 'duplicate' | 'silent'}`
  | `request.${'failed' | 'answered' | 'unsent'}`
  | `command.${'failed' | 'waiting' | 'interrupted'}`
  | 'unknown';

export type EventKind =
  | `input.${'typed' | 'command' | 'cut' | 'lossy' | 'slow' | 'mtu' | 'nic' | 'registry' | 'skip' | 'clock' | 'image'}`
  | `host.${'off' | 'disk-full' | 'log-flood' | 'written' | 'access' | 'removed' | 'outside'}`
  | `engine.${'stopped' | 'disabled' | 'misconfigured' | 'damaged' | 'refused' | 'worker'}`
  | `node.${'left' | 'locked' | 'expired' | 'damaged' | 'joined' | 'rejoined' | 'removed' | 'availability' | 'role' | 'labeled' | 'unlabeled' | 'ready'}`
  | `dispatcher.${'down' | 'unknown' | 'unaware' | 'ready'}`
  | `raft.${'no-quorum' | 'electing' | 'unreachable' | 'no-manager'}`
  | `service.${'created' | 'changed' | 'forced' | 'scaled' | 'rolled-back' | 'removed' | 'steady' | 'completed' | 'nowhere' | 'imported' | 'global' | 'working' | 'overcounted'}`
  | `orchestrator.${'created' | 'global' | 'replaced' | 'surplus' | 'node-lost' | 'unsuited' | 'no-restart' | 'gave-up' | 'no-rebalance'}`
  | `updater.${'replaced' | 'stopped' | 'paused' | 'rolled-back' | 'progress' | 'done' | 'none' | 'delay'}`
  | `allocator.${'exhausted' | 'waiting'}`
  | `scheduler.${'pending' | 'abandoned' | 'queued' | 'only' | 'spread' | 'failures' | 'fewest' | 'least-busy' | 'tie' | 'in-turn' | 'avoided' | 'passed-over'}`
  | `agent.${'preparing' | 'delay' | 'predecessor' | 'started' | 'no-image' | 'no-login' | 'no-path' | 'port-taken' | 'rejected' | 'refused' | 'lost' | 'imported'}`
  | `health.${'waiting' | 'failing' | 'unhealthy' | 'too-early' | 'wrong-port' | 'late' | 'none' | 'ignored'}`
  | `image.${'pinned' | 'kept' | 'unpushed'}`
  | `stack.${'unset' | 'immutable' | 'stored' | 'ungranted' | 'address'}`
  | `proxy.${'unrouted' | 'labels'}`
  | `container.${'started' | 'exited' | 'crashed' | 'finished' | 'signaled' | 'oom' | 'paused' | 'changed' | 'not-restarted' | 'other-volume'}`
  | `dns.${'unknown' | 'outside' | 'other-network' | 'pinned' | 'ambiguous'}`
  | `balancer.${'picked' | 'masked' | 'lag' | 'left-out' | 'no-tasks' | 'no-gossip' | 'expired'}`
  | `firewall.${'rule' | 'policy' | 'forwarding'}`
  | `net.${'sent' | 'visited' | 'tunnel' | 'lost' | 'too-large' | 'checksum' | 'no-route' | 'stale' | 'untrusted' | 'unreached' | 'partitioned' | 'unattachable' | 'bad-address' | 'own-machine'}`
  | `port.${'wrong' | 'mistargeted' | 'misdialed' | 'closed' | 'loopback' | 'unpublished' | 'no-manager' | 'host-mode' | 'no-mesh' | 'taken'}`
  | `program.${'answered' | 'unexpected' | 'error' | 'logged' | 'failing' | 'silent' | 'exited' | 'running' | 'waiting' | 'complained' | 'succeeded' | 'interrupted' | 'relayed'}`
  | `unknown.${'cause' | 'subject' | 'local'}`;

/** Parts of sentences, and cells of tables. */
export type TermKind =
  | `unmet.${'state' | 'availability' | 'both' | 'resources' | 'devices' | 'plugins' | 'constraints' | 'key' | 'platform' | 'ports' | 'max-replicas'}`
  | `would.${'differ' | 'be' | 'be-on' | 'be-absent' | 'loop' | 'end' | 'count' | 'run' | 'freeze' | 'lead' | 'not-pause' | 'not-roll-back' | 'not-restart'}`
  | 'on-hosts'
  | 'replacement'
  | `pull.${'missing' | 'failed'}`
  | 'actual'
  | 'printed'
  | 'silent'
  | 'yes'
  | 'no'
  | 'added'
  | 'dropped';

/** A string is a name or other literal text. Spans are in seconds. */
export type Fact = string | number | Phrase<TermKind> | readonly (string | Phrase<TermKind>)[];
export interface Facts {
  readonly [name: string]: Fact;
}

export interface Phrase<Kind> {
  readonly kind: Kind;
  readonly facts: Facts;
}

/**
 * A `cause` led to the outcome. A `suspect` is a recent change to a program, which may or may not explain what the
 * program did. `context` only helps to follow the rest.
 */
export type Role = 'cause' | 'suspect' | 'context';

export interface ChainEvent extends Phrase<EventKind> {
  readonly at: Micros;
  readonly role: Role;
  /** Where it happened, for a pin on the map. */
  readonly host?: string | undefined;
  readonly taskId?: string | undefined;
  /** A command line, an error, the end of a log, or the lines of a spec that changed. */
  readonly quote?: string | undefined;
  /** The `seq` of the script line, if the event is an input. For a typed command, that of its Enter key. */
  readonly input?: number | undefined;
  /** The name of the service that it's about. */
  readonly service?: string | undefined;
  /** The request that it explains, by its ID in the view. The view lists a request once it has ended, but not forever. */
  readonly request?: { readonly id: number; readonly endedAt: Micros; readonly isInView: boolean } | undefined;
}

/** The facts behind one decision. */
export interface DecisionTable {
  readonly kind: 'scheduler' | 'managers' | 'balancer';
  readonly rows: readonly { readonly cells: readonly Fact[]; readonly verdict?: 'chosen' | 'excluded' | undefined }[];
}

/** A task, service or node, in terms that also hold in a replay in which the IDs differ. */
export interface Subject {
  readonly about: 'task' | 'service' | 'update' | 'node';
  readonly name: string;
  /** Its place among all that have had this name, or -1 for the newest. */
  readonly index: number;
}

export interface Outcome {
  readonly summary: Phrase<TermKind>;
  /** How to say that the main thing about it didn't happen. */
  readonly opposite?: Phrase<TermKind>;
  /** What is compared. It's never shown. */
  readonly details: string;
}

/** What counterfactuals can test: that a subject would have had another outcome without any one of the blamed sets. */
export interface Claim extends Pick<Chain, 'blamed'> {
  readonly subject: Subject;
  readonly outcome: Outcome;
  /** The input that created the service. That nothing would run without it is true, but not worth telling. */
  readonly creation: number | undefined;
  /** When the question was asked, and the script lines and simulation events until then. */
  readonly at: Micros;
  readonly lineCount: number;
  readonly cost: number;
}

/** A replay without one blamed set. */
export interface Counterfactual {
  readonly without: readonly number[];
  /** An `overdetermined` outcome only changes if the `others` are left out too. */
  readonly result: 'different' | 'overdetermined' | 'same' | 'untested';
  readonly others: readonly ChainEvent[];
  /** The replay's outcome, if a few words can tell it from the real one. */
  readonly instead?: Phrase<TermKind>;
}

export interface Chain {
  /** `unknown` if the lab has no such thing, or no longer remembers the request. */
  readonly question: Phrase<QuestionKind>;
  /** In the order in which they happened. */
  readonly events: readonly ChainEvent[];
  /** The indexes of the events on the main line of reasoning, from the outcome back to its root. */
  readonly mainLine: readonly number[];
  /** The index of an event that matters as much as the main line's root, such as a second manager's power cut. */
  readonly secondRoot?: number | undefined;
  readonly table?: DecisionTable | undefined;
  /**
   * Sets of inputs, by their `seq`, without which the outcome would differ. A set has several if each is enough by itself.
   */
  readonly blamed: readonly (readonly number[])[];
  /** Absent if nothing is blamed, or if the question isn't about the swarm's state. */
  readonly claim?: Claim;
  readonly askedAt: Micros;
  /** When the swarm's objects, a host or a link last changed. Any later moment looks like the present. */
  readonly changedAt: Micros;
  /** The host on which to run commands that need a manager. */
  readonly manager: string;
  /** No manager can answer such commands now. */
  readonly isLeaderless?: boolean;
  /** What commands can't use any more: hosts that are off, and the names of removed services and IDs of removed nodes. */
  readonly gone?: readonly string[];
}
