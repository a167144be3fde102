import type { NodeDescription, TlsInfo } from '../../api/index.ts';
import type { Micros } from '../../sim/index.ts';
import type { Dependencies, LogQuery, TaskLogLine } from '../executor.ts';
import type { Network, Node, Task, TaskStatus } from '../objects.ts';
import type { Peer } from '../raft/messages.ts';

/** A task for a node, with its secrets and configs. */
export interface Assignment {
  readonly task: Task;
  readonly dependencies: Dependencies;
}

/** The message with which an agent opens its session. */
export interface Registration {
  readonly description: NodeDescription;
  readonly machine?: string;
  /** The agent's address, filled in by a manager that forwards the session to the leader. */
  readonly addr?: string;
}

export type FromAgent =
  | { readonly type: 'heartbeat' }
  | { readonly type: 'status'; readonly statuses: readonly (readonly [taskId: string, status: TaskStatus])[] }
  | { readonly type: 'log'; readonly id: number; readonly line: TaskLogLine }
  | { readonly type: 'logEnd'; readonly id: number };

export type ToAgent =
  /**
   * The node object, its networks, and the addresses of managers. This message is sent first, and after each change.
   */
  | {
      readonly type: 'session';
      readonly node: Node;
      readonly networks: readonly Network[];
      /** The root CA to trust, and the present issuer of certificates. */
      readonly tls: TlsInfo;
      readonly managers: readonly Peer[];
      /** How long new certificates are valid. */
      readonly expiry: Micros;
    }
  /** When the next heartbeat is due. */
  | { readonly type: 'period'; readonly period: Micros }
  /** `complete`: `assigned` is the full list, and everything else is unassigned. */
  | {
      readonly type: 'assignments';
      readonly complete: boolean;
      readonly assigned: readonly Assignment[];
      readonly removed: readonly string[];
    }
  | { readonly type: 'logs'; readonly id: number; readonly task: Task; readonly query: LogQuery }
  | { readonly type: 'logsCancel'; readonly id: number };
