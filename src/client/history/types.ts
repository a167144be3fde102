import type { ServiceView, TaskView, VisitView } from '../../lab/index.ts';
import type { Micros } from '../phase.ts';

/**
 * `pending`: no node can take it. `delayed`: it waits for its restart delay. `checking`: its container is up, but has yet
 * to pass a health check. `abandoned`: it's up on a node that the manager has marked as down.
 */
export type TaskPhase =
  | 'pending'
  | 'delayed'
  | 'starting'
  | 'checking'
  | 'running'
  | 'unhealthy'
  | 'stopping'
  | 'abandoned';

/** The life of one task. */
export interface TaskHistory {
  /** The last that was seen of it, which the swarm may have forgotten since. */
  task: TaskView;
  /** Undefined until it has a node. */
  host: string | undefined;
  /** Whether another task in its slot was still up when it began. */
  readonly followsAnother: boolean;
  /** Each lasts until the next. */
  readonly phases: { readonly from: Micros; readonly is: TaskPhase }[];
  /** When the manager learned that it was running, or that it had ended before that. */
  settledAt?: Micros;
  /** Since when its spec isn't the service's. */
  outdatedAt?: Micros | undefined;
  /** When its container stopped, whatever the manager believed. */
  until?: Micros;
}

/** One state of a service's update. */
export interface UpdateHistory {
  readonly service: string;
  readonly state: NonNullable<ServiceView['update']>['state'];
  readonly from: Micros;
  /** The pause after each task's turn. */
  readonly delay: Micros;
  /** When no task was left to replace. */
  renewedAt?: Micros;
  until?: Micros;
}

/** A time in which a node's heartbeats didn't reach the leader. */
export interface Silence {
  readonly host: string;
  /** `unknown` is only noticed when the node is marked as down. */
  readonly cause: 'power' | 'engine' | 'link' | 'unknown';
  readonly from: Micros;
  downAt?: Micros;
  until?: Micros;
}

export interface VisitHistory extends Pick<VisitView, 'id' | 'failure'> {
  /** When it ended, or for one that timed out, when it was sent. */
  readonly at: Micros;
  /** The service that publishes the visitors' port, or did so last. */
  readonly front: string;
  /** The last task that it reached, or was on its way to. */
  readonly taskId: string | undefined;
}

/** What has happened in a lab. All lists are in the order in which their items began. */
export interface History {
  /** Whatever had ended by then may have been forgotten. */
  readonly since: Micros;
  readonly tasks: readonly Readonly<TaskHistory>[];
  readonly updates: readonly Readonly<UpdateHistory>[];
  readonly silences: readonly Readonly<Silence>[];
  /** The times in which the swarm had no leader. */
  readonly leaderless: readonly { readonly from: Micros; readonly until?: Micros }[];
  readonly visits: readonly VisitHistory[];
  /** Those that were entered in a terminal. */
  readonly commands: readonly { readonly at: Micros; readonly text: string }[];
}
