import { Signal, wait, type Chance, type Clock, type Co, type Settled } from '../../sim/index.ts';
import { SwarmError, type Kinds } from '../control.ts';
import type { Cluster, StoreObject, Task } from '../objects.ts';
import { rethrowBugs, type Scope } from '../scope.ts';
import { placeOf, Tables, type Kind, type StoreChange, type Waiting } from './tables.ts';
import { Transaction, type View } from './transaction.ts';
import type { SwarmEvent } from '../trace-events.ts';

/** Turns the writes of a store into log entries (raft). */
export interface Proposer {
  /** The number that the next entry will have. */
  readonly nextIndex: number;
  /**
   * `done` is called once: without an error when the entry has been applied through `Store.apply`, otherwise with the
   * error.
   */
  propose: (changes: readonly StoreChange[], done: (error?: SwarmError) => void) => void;
}

interface Pending {
  run: () => void;
  done: (outcome: Settled<never>) => void;
}

/**
 * The cluster's objects on one manager (models moby/swarmkit manager/state/store). A write starts from the result of
 * all earlier writes and is proposed as one log entry. Readers see it once the entry has been committed.
 */
export class Store implements View {
  /** Emitted after each commit, on every manager. */
  readonly changes = new Signal<readonly StoreChange[]>();
  readonly #clock: Clock;
  #tables = new Tables();
  #proposer: Proposer | undefined;
  #queue: Pending[] = [];
  #busy = false;
  /** Callbacks that wait for a change of an object, by the object's ID. */
  readonly #waiting = new Map<string, Set<() => void>>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get cluster(): Cluster {
    return this.#tables.first('cluster') as Cluster;
  }

  get<K extends Kind>(kind: K, id: string): Kinds[K] | undefined {
    return this.#tables.get(kind, id);
  }

  all<K extends Kind>(kind: K): Kinds[K][] {
    return [...this.#tables.all(kind)];
  }

  tasksOf(serviceId: string): Task[] {
    return [...this.#tables.tasks('service', serviceId)];
  }

  tasksOn(nodeId: string): Task[] {
    return [...this.#tables.tasks('node', nodeId)];
  }

  tasksAt(place: Pick<Task, 'serviceId' | 'slot' | 'nodeId'>): Task[] {
    return [...this.#tables.tasks('place', placeOf(place))];
  }

  tasksIn(state: Waiting): Task[] {
    return [...this.#tables.tasks('waiting', state)];
  }

  /** Sets the proposer, which only the leader has. Without one, waiting and later writes fail. */
  lead(proposer: Proposer | undefined): void {
    this.#proposer = proposer;
    if (proposer) return;
    for (const pending of this.#queue.splice(0)) pending.done({ ok: false, error: lostLeadership() });
  }

  /** Queues a write. `done` is called with its result, or with the error of `work` or of the commit. */
  update<T>(work: (tx: Transaction) => T, done: (outcome: Settled<T>) => void = rethrowBugs): void {
    const run = (): void => this.#run(work, done);
    this.#queue.push({ run: this.#clock.trace?.bind(run) ?? run, done });
    if (!this.#busy) this.#clock.soon(() => this.#next());
  }

  /** Writes and waits for the commit. Throws the errors of `work`. */
  *write<T>(work: (tx: Transaction) => T): Co<T> {
    return yield* wait<T>((resume) => {
      this.update(work, (outcome) => (outcome.ok ? resume.value(outcome.value) : resume.error(outcome.error)));
      return undefined;
    });
  }

  /** Runs queued writes until one has changes to commit. */
  #next(): void {
    while (!this.#busy) {
      const pending = this.#queue.shift();
      if (!pending) return;
      pending.run();
    }
  }

  #run<T>(work: (tx: Transaction) => T, done: (outcome: Settled<T>) => void): void {
    const proposer = this.#proposer;
    if (!proposer) {
      done({ ok: false, error: lostLeadership() });
      return;
    }
    const tx = new Transaction(this.#tables, proposer.nextIndex, this.#clock.now, this.#clock.trace);
    let value: T;
    try {
      value = work(tx);
    } catch (error) {
      done({ ok: false, error });
      return;
    }
    const { changes } = tx;
    if (changes.length === 0) {
      done({ ok: true, value });
      return;
    }
    this.#busy = true;
    tx.trace?.record<SwarmEvent>({ kind: 'propose', store: this, changes });
    proposer.propose(changes, (error) => {
      this.#busy = false;
      done(error ? { ok: false, error } : { ok: true, value });
      this.#next();
    });
  }

  /** Applies a committed entry. */
  apply(changes: readonly StoreChange[]): void {
    this.#clock.trace?.record<SwarmEvent>({ kind: 'apply', store: this, changes });
    for (const { kind, before, after } of changes) this.#tables.set(kind, (after ?? before)?.id ?? '', after);
    this.#notify(changes);
  }

  /** Waits until the committed state meets a condition that depends only on these objects. */
  *until(ids: readonly string[], met: () => boolean): Co<void> {
    if (met()) return;
    yield* wait<void>((resume) => {
      const forget = (): void => {
        for (const id of ids) {
          const waiting = this.#waiting.get(id);
          waiting?.delete(look);
          if (waiting?.size === 0) this.#waiting.delete(id);
        }
      };
      const look = (): void => {
        if (!met()) return;
        forget();
        resume.value();
      };
      for (const id of ids) this.#waiting.set(id, (this.#waiting.get(id) ?? new Set()).add(look));
      return forget;
    });
  }

  #notify(changes: readonly StoreChange[]): void {
    this.changes.emit(changes);
    if (this.#waiting.size === 0) return;
    const looks = new Set(
      changes.flatMap(({ before, after }) => [...(this.#waiting.get((after ?? before)?.id ?? '') ?? [])]),
    );
    for (const look of looks) look();
  }

  snapshot(): readonly (readonly [Kind, StoreObject])[] {
    return this.#tables.snapshot();
  }

  /** Replaces all objects by those of a snapshot. */
  restore(objects: readonly (readonly [Kind, StoreObject])[]): void {
    const old = this.#tables;
    this.#tables = new Tables();
    const changes: StoreChange[] = [];
    for (const [kind, object] of objects) {
      this.#tables.set(kind, object.id, object);
      const before = old.get(kind, object.id);
      if (before !== object) changes.push({ kind, before, after: object } as StoreChange);
    }
    for (const [kind, object] of old.snapshot())
      if (!this.#tables.get(kind, object.id)) changes.push({ kind, before: object, after: undefined } as StoreChange);
    this.#notify(changes);
  }
}

/** The error of a write whose manager no longer leads. The write may still be committed by the next leader. */
export const lostLeadership = (): SwarmError =>
  new SwarmError('Unknown', 'raft: failed to process the request: node lost leader status');

/** Those of host/older-rules.ts that concern a leader. */
type OlderSwarmRule = 'every commit starts a scheduling round' | 'a new ingress network reaches every node';

/** What the parts of the leader work with. The scope ends when this manager no longer leads. */
export interface Leader {
  readonly scope: Scope;
  readonly chance: Chance;
  readonly store: Store;
  /** Whether the lab replays a script that relies on a rule of an older emulator. */
  readonly follows?: ((rule: OlderSwarmRule) => boolean) | undefined;
}

/** Calls the listener with each committed change until the leadership ends. */
export function watch(leader: Leader, listener: (change: StoreChange) => void): void {
  leader.scope.adopt(
    leader.store.changes.subscribe((changes) => {
      for (const change of changes) if (!leader.scope.ended) listener(change);
    }),
  );
}

/** Collects keys and handles them together in one transaction. Returns the function that adds a key. */
export function worklist(leader: Leader, work: (tx: Transaction, keys: string[]) => void): (key: string) => void {
  let keys = new Set<string>();
  return (key) => {
    const queued = keys.size > 0;
    keys.add(key);
    if (queued) return;
    leader.store.update((tx) => {
      const taken = [...keys];
      keys = new Set();
      if (!leader.scope.ended) work(tx, taken);
    });
  };
}
