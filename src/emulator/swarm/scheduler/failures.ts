import { minute, type Micros } from '../../sim/index.ts';
import type { Task } from '../objects.ts';
import type { StoreChange } from '../store/tables.ts';

/** A node is avoided after this many failures of one version of a service within this time. */
const LIMIT = 5;
const MEMORY: Micros = 5 * minute;

const keyOf = (nodeId: string, { serviceId, specVersion }: Task): string => `${nodeId} ${serviceId} ${specVersion}`;

/** Remembers which tasks failed where. */
export class Failures {
  /** When a version of a service failed on a node. */
  readonly #times = new Map<string, Micros[]>();

  follow(change: StoreChange, now: Micros): void {
    if (change.kind !== 'task' || !change.after) return;
    const { nodeId, status } = change.after;
    if (status.state !== 'failed' && status.state !== 'rejected') return;
    if (status.state === change.before?.status.state) return;
    const key = keyOf(nodeId, change.after);
    this.#times.set(key, [...this.#recent(key, now), now]);
  }

  /** How many failures speak against a node for a task: none until the limit is reached. */
  against(nodeId: string, task: Task, now: Micros): number {
    const length = this.#times.size === 0 ? 0 : this.#recent(keyOf(nodeId, task), now).length;
    return length < LIMIT ? 0 : length;
  }

  #recent(key: string, now: Micros): Micros[] {
    return this.#times.get(key)?.filter((at) => at > now - MEMORY) ?? [];
  }
}
