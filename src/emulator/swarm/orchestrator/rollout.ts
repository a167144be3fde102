import type { TaskState } from '../../api/index.ts';
import { second, sleep, wait, type Co, type Micros } from '../../sim/index.ts';
import type { Service, Task, UpdateStatus } from '../objects.ts';
import { before, terminal, wanted } from '../states.ts';
import { watch, type Leader } from '../store/store.ts';
import type { Transaction } from '../store/transaction.ts';
import type { Slot } from './plans.ts';
import type { Starts } from './starts.ts';
import { createTask, isOutdated, placeOf } from './task.ts';
import { Trial } from './trial.ts';
import { updatingOf, type Updating } from './updating.ts';
import type { SwarmEvent } from '../trace-events.ts';

/** What a slot's turn leads to. */
interface Turn {
  /** The task that stays. */
  readonly id: string;
  readonly isNew: boolean;
  /** It has yet to be started, after the previous task has stopped. */
  readonly starts: boolean;
  readonly previous: Task | undefined;
  readonly others: Slot;
}

const begun = (now: Micros): UpdateStatus => ({
  state: 'updating',
  message: 'update in progress',
  startedAt: now,
  completedAt: undefined,
});

const completed = (status: UpdateStatus, now: Micros): UpdateStatus =>
  status.state === 'rollback_started'
    ? { ...status, state: 'rollback_completed', message: 'rollback completed', completedAt: now }
    : { ...status, state: 'completed', message: 'update completed', completedAt: now };

/** Shuts tasks down that are to run; returns the last of them. */
function shutDown(tx: Transaction, tasks: Slot): Task | undefined {
  const live = tasks.flatMap(({ id }) => tx.get('task', id) ?? []).filter(wanted);
  for (const { id } of live) tx.trace?.record<SwarmEvent>({ kind: 'stop', about: id, reason: 'outdated' });
  return live.map((task) => tx.update('task', { ...task, desiredState: 'shutdown' })).at(-1);
}

/**
 * One rolling update: slots take turns, then their new tasks are watched for a while. Times and texts are those of moby/swarmkit
 * manager/orchestrator/update.
 */
export class Rollout {
  readonly #leader: Leader;
  readonly #starts: Starts;
  readonly #service: Service;
  readonly #config: Updating;
  /** The slots that wait for their turn. */
  #queue: Slot[] = [];
  #trial: Trial | undefined;
  /** How long a new task must run to count as a success. */
  #probation: Micros;
  /** Ends the watch over the new tasks; undefined before it begins. */
  #endWatch: (() => void) | undefined;
  #failed = false;

  constructor(leader: Leader, starts: Starts, service: Service) {
    this.#leader = leader;
    this.#starts = starts;
    this.#service = service;
    const { RollbackConfig, UpdateConfig } = service.spec;
    this.#config = updatingOf(this.#isRollback ? RollbackConfig : UpdateConfig);
    this.#probation = this.#config.monitor;
  }

  get #isRollback(): boolean {
    return this.#service.updateStatus?.state === 'rollback_started';
  }

  /** Returns whether it has completed an update or a rollback. */
  *run(slots: readonly Slot[]): Co<boolean> {
    const state = this.#service.updateStatus?.state;
    if (state === 'paused' || state === 'rollback_paused') return false;
    this.#queue = slots.filter((slot) => slot.length > 1 || slot.some((task) => this.#isOutdated(task)));
    if (this.#queue.length > 0) {
      if (!state) yield* this.#report((status, now) => status ?? begun(now));
      if (this.#config.action !== 'continue') this.#observe();
      yield* this.#takeTurns();
      if (!this.#failed) yield* this.#watch();
    } else if (state !== 'updating' && state !== 'rollback_started') return false;
    if (this.#failed) return false;
    yield* this.#report((status, now) => status && completed(status, now));
    return true;
  }

  #isOutdated(task: Task): boolean {
    return isOutdated(this.#service, task, this.#leader.store.get('node', task.nodeId));
  }

  /** Renews as many slots at a time as the parallelism says. Ends when no slot waits and no turn is under way. */
  *#takeTurns(): Co<void> {
    const { scope } = this.#leader;
    const { parallelism, delay } = this.#config;
    const turn = function* (this: Rollout, slot: Slot): Co<void> {
      yield* this.#renew(slot);
      if (delay > 0) yield* sleep(scope.clock, delay);
    }.bind(this);
    let underWay = 0;
    yield* wait<void>((resume) => {
      const next = (): void => {
        while (underWay < (parallelism || Infinity)) {
          const slot = this.#queue.shift();
          if (!slot) break;
          underWay++;
          scope.run(turn(slot), () => {
            underWay--;
            next();
          });
        }
        if (underWay === 0) resume.value();
      };
      next();
      return undefined;
    });
  }

  /** Leaves one task in a slot that is as the spec wants it: one that is there, or a new one. */
  *#renew(slot: Slot): Co<void> {
    const { store, scope } = this.#leader;
    const startFirst = this.#config.order === 'start-first';
    const turn = yield* store.write((tx) => this.#choose(tx, slot, startFirst));
    if (!turn) return;
    const { id, isNew, starts, previous, others } = turn;
    if (starts) {
      this.#starts.plan(id, previous, 0);
      yield* this.#starts.over(id);
    }
    if (!isNew) return;
    const state = (): TaskState => store.get('task', id)?.status.state ?? 'remove';
    yield* store.until([id], () => !before(state(), 'running'));
    this.#trial?.cameUp(id, scope.clock.now);
    if (startFirst && state() === 'running') yield* store.write((tx) => shutDown(tx, others));
  }

  #choose(tx: Transaction, slot: Slot, startFirst: boolean): Turn | undefined {
    const [first] = slot as readonly [Task];
    if (!tx.get('service', this.#service.id)) return undefined;
    // Tasks may have ended and been replaced while the slot waited.
    const present = tx.tasksAt(first).filter(wanted);
    // A change of the node has stopped them all, and also decides what follows there.
    if (present.length === 0 && !startFirst && slot.some(wanted)) return undefined;
    const fitting = present.filter((task) => !this.#isOutdated(task));
    const kept = fitting.find(({ desiredState }) => desiredState === 'running') ?? fitting.at(-1);
    const task = kept ?? createTask(tx, this.#leader.chance, this.#service, placeOf(this.#service, first), true);
    if (!kept) {
      this.#trial?.made(task.id);
      tx.trace?.record<SwarmEvent>({ kind: 'successor', about: task.id, previous: first, by: 'update', delay: 0 });
    }
    const others = present.filter((one) => one !== kept);
    return {
      id: task.id,
      isNew: !kept,
      starts: task.desiredState !== 'running',
      previous: kept || !startFirst ? shutDown(tx, others) : undefined,
      others,
    };
  }

  /** Has failures judged while slots wait and during the watch, but not during the last turns, as in SwarmKit. */
  #observe(): void {
    this.#trial = new Trial(this.#queue.length, this.#config.ratio);
    watch(this.#leader, ({ kind, after }) => {
      if (kind !== 'task' || after?.serviceId !== this.#service.id || !terminal(after)) return;
      this.#trial?.ended(after.id);
      if (this.#queue.length > 0 || this.#endWatch) this.#judge();
    });
  }

  *#watch(): Co<void> {
    const { delay } = this.#config;
    if (delay >= this.#probation) this.#probation = delay + second;
    yield* wait<void>((resume) => {
      this.#endWatch = resume.value;
      const cancel = this.#leader.scope.after(this.#probation, resume.value);
      this.#judge();
      return cancel;
    });
  }

  #judge(): void {
    const id = this.#trial?.judge(this.#leader.scope.clock.now, this.#probation);
    if (id === undefined) return;
    this.#leader.scope.clock.trace?.record<SwarmEvent>({ kind: 'update-failed', about: this.#service.id, taskId: id });
    this.#queue = [];
    // A rollback cannot be rolled back: it pauses. SwarmKit completes it nevertheless.
    this.#failed = !(this.#isRollback && this.#config.action === 'rollback');
    this.#leader.store.update((tx) => this.#giveUp(tx, `due to failure or early termination of task ${id}`));
    // One verdict is enough: other tasks may have ended at the same time.
    this.#endWatch?.();
    this.#endWatch = undefined;
  }

  /** Pauses the update, or restores the previous spec. */
  #giveUp(tx: Transaction, because: string): void {
    const service = tx.get('service', this.#service.id);
    if (!service?.updateStatus) return;
    const { updateStatus, previousSpec, previousSpecVersion } = service;
    const { action } = this.#config;
    if (action === 'pause' || this.#isRollback) {
      const state = updateStatus.state === 'rollback_started' ? 'rollback_paused' : 'paused';
      const message = `${action === 'rollback' ? 'rollback' : 'update'} paused ${because}`;
      tx.update('service', { ...service, updateStatus: { ...updateStatus, state, message } });
    } else if (previousSpec)
      tx.update('service', {
        ...service,
        spec: previousSpec,
        specVersion: previousSpecVersion,
        previousSpec: undefined,
        previousSpecVersion: 0,
        updateStatus: { ...updateStatus, state: 'rollback_started', message: `update rolled back ${because}` },
      });
  }

  *#report(next: (status: UpdateStatus | undefined, now: Micros) => UpdateStatus | undefined): Co<void> {
    yield* this.#leader.store.write((tx) => {
      const service = tx.get('service', this.#service.id);
      const updateStatus = next(service?.updateStatus, tx.now);
      if (service && updateStatus !== service.updateStatus) tx.update('service', { ...service, updateStatus });
    });
  }
}
