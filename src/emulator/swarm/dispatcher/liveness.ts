import { fromNanoseconds, hour, millisecond, second, type Cancel, type Chance, type Micros } from '../../sim/index.ts';
import type { Node } from '../objects.ts';
import { before, moved, terminal } from '../states.ts';
import type { Leader } from '../store/store.ts';
import { waitOf, type Wait } from '../wait.ts';
import type { SwarmEvent } from '../trace-events.ts';

const DEFAULT_PERIOD = 5 * second;
const JITTER = 500 * millisecond;
/** After how many missed heartbeats a node counts as down. */
const GRACE = 3;
const ORPHAN_AFTER = 24 * hour;

/**
 * The time until a node's next heartbeat: the period, changed at random by at most epsilon (models
 * dispatcher/period.go).
 */
export const choosePeriod = (chance: Chance, nodeId: string, period: Micros, epsilon: Micros): Micros =>
  period + chance.between('heartbeat', nodeId, -epsilon, epsilon);

/** Watches the nodes' heartbeats (models moby/swarmkit manager/dispatcher nodes, heartbeat). */
export class Liveness {
  readonly #leader: Leader;
  readonly #onDown: (nodeId: string) => void;
  #timers = new Map<string, Cancel>();
  /** For each node that isn't down, the time from its last heartbeat until it will be. */
  readonly waits = new Map<string, Wait>();

  constructor(leader: Leader, onDown: (nodeId: string) => void) {
    this.#leader = leader;
    this.#onDown = onDown;
  }

  /**
   * After a change of leader, every node has the state "unknown" until it reports. If it does not report within twice
   * the grace period, it counts as down.
   */
  start(nodes: readonly Node[]): void {
    for (const node of nodes) {
      if (node.status.state === 'down') {
        this.#set(node.id, ORPHAN_AFTER, () => this.#orphan(node.id));
        continue;
      }
      this.#mark(node.id, 'unknown', 'Node moved to "unknown" state due to leadership change in cluster');
      const silence = 2 * GRACE * this.#choose(node.id);
      this.waits.set(node.id, waitOf(this.#leader.scope.clock, silence));
      this.#set(node.id, silence, () => {
        this.#leader.scope.log('info', `heartbeat expiration for node ${node.id} in state "unknown"`, {
          method: '(*Dispatcher).markNodesUnknown',
          module: 'dispatcher',
          node: node.id,
        });
        this.#down(node.id, silence, 'heartbeat failure for node in "unknown" state');
      });
    }
  }

  /** Called when a heartbeat has arrived; returns the time until the next one is due. */
  beat(nodeId: string): Micros {
    const period = this.#choose(nodeId);
    this.waits.set(nodeId, waitOf(this.#leader.scope.clock, GRACE * period));
    this.#set(nodeId, GRACE * period, () => this.#down(nodeId, GRACE * period, 'heartbeat failure'));
    return period;
  }

  forget(nodeId: string): void {
    this.#timers.get(nodeId)?.();
    this.#timers.delete(nodeId);
    this.waits.delete(nodeId);
  }

  /** The heartbeat period of the cluster, changed at random. */
  #choose(nodeId: string): Micros {
    const { chance, store } = this.#leader;
    const { HeartbeatPeriod } = store.cluster.spec.Dispatcher;
    const period = HeartbeatPeriod ? fromNanoseconds(HeartbeatPeriod) : DEFAULT_PERIOD;
    return choosePeriod(chance, nodeId, period, JITTER);
  }

  #set(nodeId: string, delay: Micros, work: () => void): void {
    this.#timers.get(nodeId)?.();
    this.#timers.set(nodeId, this.#leader.scope.after(delay, work));
  }

  #down(nodeId: string, silence: Micros, message: string): void {
    this.#leader.scope.clock.trace?.record<SwarmEvent>({ kind: 'silent', about: nodeId, silence });
    this.waits.delete(nodeId);
    this.#set(nodeId, ORPHAN_AFTER, () => this.#orphan(nodeId));
    const timer = this.#timers.get(nodeId);
    // While there is no quorum, the write waits. The node may report before it is done.
    this.#mark(nodeId, 'down', message, () => this.#timers.get(nodeId) === timer);
    this.#onDown(nodeId);
  }

  /** @param holds whether the node still has that state at the time of the write */
  #mark(nodeId: string, state: 'down' | 'unknown', message: string, holds = (): boolean => true): void {
    this.#leader.store.update((tx) => {
      const node = tx.get('node', nodeId);
      if (node && node.status.state !== 'down' && holds())
        tx.update('node', { ...node, status: { ...node.status, state, message } });
    });
  }

  #orphan(nodeId: string): void {
    this.#leader.store.update((tx) => {
      for (const task of tx.tasksOn(nodeId))
        if (!terminal(task) && !before(task.status.state, 'assigned'))
          tx.update('task', { ...task, status: moved(task.status, 'orphaned', task.status.message, tx.now) });
    });
  }
}
