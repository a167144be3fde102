import { minute, sleep, wait, within, type Cancel, type Co, type Micros } from '../../sim/index.ts';
import type { Task } from '../objects.ts';
import { restartOf } from '../service.ts';
import { before, terminal } from '../states.ts';
import type { Leader } from '../store/store.ts';
import { waitOf, type Wait } from '../wait.ts';

/** How long a task waits for one that does not stop. */
const PATIENCE: Micros = minute;

interface Start {
  readonly cancel: Cancel;
  readonly delay: Wait;
  /** Called when the task no longer waits. */
  readonly over: (() => void)[];
}

/** The tasks with the desired state READY: decides when they may run. */
export class Starts {
  readonly #leader: Leader;
  readonly #pending = new Map<string, Start>();

  constructor(leader: Leader) {
    this.#leader = leader;
  }

  /** The delay of each task that may not run yet. */
  get delays(): ReadonlyMap<string, Wait> {
    return new Map([...this.#pending].map(([id, { delay }]) => [id, delay]));
  }

  /** Lets a task run after a delay, and once the one before it has stopped. Replaces what was planned for it. */
  plan(id: string, previous: Task | undefined, delay: Micros): void {
    this.cancel(id);
    const { store, scope } = this.#leader;
    const life = scope.child();
    const start: Start = { cancel: () => life.end(), delay: waitOf(scope.clock, delay), over: [] };
    this.#pending.set(id, start);
    const end = (): void => {
      if (this.#pending.get(id) === start) this.cancel(id);
    };
    life.run(this.#hold(previous, delay), () =>
      store.update((tx) => {
        const task = tx.get('task', id);
        if (!task || !before(task.desiredState, 'running')) return;
        tx.update('task', { ...task, desiredState: task.jobIteration === undefined ? 'running' : 'complete' });
      }, end),
    );
  }

  /** Lets a task run when its delay is over that began under an earlier leader. */
  resume(task: Task): void {
    const { delay } = restartOf(task);
    const since = this.#leader.scope.clock.now - (task.status.appliedAt || task.status.timestamp);
    this.plan(task.id, undefined, Math.max(0, Math.min(delay, delay - since)));
  }

  /** Calls back when a task's start is no longer pending; false if it is not pending now. */
  whenOver(id: string, callback: () => void): boolean {
    return (this.#pending.get(id)?.over.push(callback) ?? 0) > 0;
  }

  /** Waits until a task's start is no longer pending. */
  *over(id: string): Co<void> {
    yield* wait<void>((resume) => {
      if (!this.whenOver(id, resume.value)) resume.value();
      return undefined;
    });
  }

  cancel(id: string): void {
    const start = this.#pending.get(id);
    this.#pending.delete(id);
    start?.cancel();
    for (const callback of start?.over ?? []) callback();
  }

  *#hold(previous: Task | undefined, delay: Micros): Co<void> {
    const { store, scope } = this.#leader;
    const latest = scope.clock.now + PATIENCE;
    if (delay > 0) yield* sleep(scope.clock, delay);
    if (!previous) return;
    const stopped = (): boolean => {
      const task = store.get('task', previous.id);
      if (!task || terminal(task)) return true;
      // Without its node, the task's end is not reported.
      return task.nodeId !== '' && (store.get('node', task.nodeId)?.status.state ?? 'down') === 'down';
    };
    const stop = store.until([previous.id, previous.nodeId], stopped);
    yield* within(scope.clock, stop, latest - scope.clock.now, () => undefined);
  }
}
