import type { Service, Task } from '../objects.ts';
import { restartOf } from '../service.ts';
import { before, wanted } from '../states.ts';
import type { Leader } from '../store/store.ts';
import type { Transaction } from '../store/transaction.ts';
import type { Attempts } from './attempts.ts';
import type { OrchestratorStep } from './plans.ts';
import type { Starts } from './starts.ts';
import { createTask, placeOf } from './task.ts';
import type { SwarmEvent } from '../trace-events.ts';

/** Carries out the steps of plans. */
export class Changes {
  readonly #leader: Leader;
  readonly #attempts: Attempts;
  readonly #starts: Starts;

  constructor(leader: Leader, attempts: Attempts, starts: Starts) {
    this.#leader = leader;
    this.#attempts = attempts;
    this.#starts = starts;
  }

  make(tx: Transaction, service: Service, steps: readonly OrchestratorStep[]): void {
    for (const step of steps) {
      if (step.do === 'create') createTask(tx, this.#leader.chance, service, step.place);
      else if (step.do === 'delete') tx.remove('task', step.task.id);
      else if (step.do === 'replace') this.#replace(tx, service, step.task);
      else if ('reason' in step && before(step.task.desiredState, step.do)) {
        tx.trace?.record<SwarmEvent>({ kind: 'stop', about: step.task.id, reason: step.reason });
        tx.update('task', { ...step.task, desiredState: step.do });
      }
    }
  }

  /** Shuts a task down for good and, if its restart policy allows, puts a successor in its place. */
  #replace(tx: Transaction, service: Service, task: Task): void {
    // A task that ended before its own start is replaced when that would have come: so each attempt takes the delay.
    if (this.#starts.whenOver(task.id, () => this.#replaceLater(task.id))) return;
    if (before('complete', task.desiredState)) return;
    const old = tx.update('task', { ...task, desiredState: 'shutdown' });
    const isAllowed = this.#attempts.allow(service, old);
    tx.trace?.record<SwarmEvent>({ kind: 'restart', about: task.id, task, isAllowed });
    if (!isAllowed) return;
    const successor = createTask(tx, this.#leader.chance, service, placeOf(service, task), true);
    this.#attempts.add(service, successor, tx.now);
    const node = tx.get('node', task.nodeId);
    const delay = node?.spec.Availability === 'drain' ? 0 : restartOf(task).delay;
    tx.trace?.record<SwarmEvent>({ kind: 'successor', about: successor.id, previous: task, by: 'restart', delay });
    this.#starts.plan(successor.id, node?.status.state === 'down' ? undefined : old, delay);
  }

  #replaceLater(id: string): void {
    this.#leader.store.update((tx) => {
      const task = tx.get('task', id);
      const service = task && tx.get('service', task.serviceId);
      // A job's next plan replaces its task, unless the task belongs to an earlier run (recording 75).
      if (service && wanted(task)) this.#replace(tx, service, task);
    });
  }
}
