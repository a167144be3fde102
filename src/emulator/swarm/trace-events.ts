import type { Micros } from '../sim/index.ts';
import type { Network, Node, Task } from './objects.ts';
import type { RequirementName } from './scheduler/requirements.ts';
import type { StoreChange } from './store/tables.ts';

/** How the scheduler saw a node when it looked for a place for a task. */
export interface Assessment {
  readonly node: Node;
  /** All requirements that the node fails. Docker only reports the first. */
  readonly unmet: readonly RequirementName[];
  /** The criteria for the other nodes, in order: recent failures, tasks of the service, and all tasks. Fewer is better. */
  readonly ranking: readonly [failures: number, ofService: number, total: number];
}

export type StopReason = 'surplus' | 'node-lost' | 'node-paused' | 'unsuited' | 'outdated';

/** Those about a task. */
type TaskEvent =
  | {
      readonly kind: 'placement';
      readonly task: Task;
      readonly chosen: string | undefined;
      readonly nodes: readonly Assessment[];
    }
  /** The scheduler won't try the task again, because its service has changed since. */
  | { readonly kind: 'abandoned' }
  /** Also about a service or a node. */
  | { readonly kind: 'no-address'; readonly network: Network }
  | { readonly kind: 'stop'; readonly reason: StopReason }
  /** The task has ended or lost its node, and its restart policy was applied. */
  | { readonly kind: 'restart'; readonly task: Task; readonly isAllowed: boolean }
  | { readonly kind: 'successor'; readonly previous: Task; readonly by: 'restart' | 'update'; readonly delay: Micros }
  | { readonly kind: 'evicted'; readonly requirement: RequirementName }
  /** An activity: the agent runs or stops the task. */
  | { readonly kind: 'agent' };

/** Those about a node. */
type NodeEvent =
  | { readonly kind: 'silent'; readonly silence: Micros }
  /** A manager's view of its Raft group has changed. */
  | {
      readonly kind: 'raft';
      readonly store: object;
      readonly leader: string | undefined;
      readonly members: readonly string[];
    };

export type SwarmEvent =
  | ({ readonly about: string } & (TaskEvent | NodeEvent))
  /** About a service: this task was one failure too many. */
  | { readonly kind: 'update-failed'; readonly about: string; readonly taskId: string }
  /** About a host. */
  | {
      readonly kind: 'membership';
      readonly about: string;
      readonly state: 'member' | 'left' | 'locked' | 'expired' | 'damaged';
      readonly nodeId: string;
      readonly error: string;
    }
  /** The leader proposes a log entry, and each manager later applies it. */
  | { readonly kind: 'propose' | 'apply'; readonly store: object; readonly changes: readonly StoreChange[] }
  /** An activity: a request that only a leader with a quorum can answer. `log` has the last index of each known log. */
  | { readonly kind: 'control'; readonly nodeId: string; readonly log: ReadonlyMap<string, number> };
