import type { Micros, Trace } from '../../sim/index.ts';
import type { Kinds } from '../control.ts';
import type { Cluster, Meta, StoreObject, Task } from '../objects.ts';
import { isUnder, placeOf, Tables, type Kind, type StoreChange, type TaskKey, type Waiting } from './tables.ts';

/** Read access to the store, either to the committed state or to the state within a transaction. */
export interface View {
  get: <K extends Kind>(kind: K, id: string) => Kinds[K] | undefined;
  all: <K extends Kind>(kind: K) => Kinds[K][];
  tasksOf: (serviceId: string) => Task[];
  tasksOn: (nodeId: string) => Task[];
  /** The tasks of a slot, or of a node if the service has no slots. */
  tasksAt: (place: Pick<Task, 'serviceId' | 'slot' | 'nodeId'>) => Task[];
  /** The tasks that wait for an action of the leader, by state. */
  tasksIn: (state: Waiting) => Task[];
  /** The one cluster object. */
  readonly cluster: Cluster;
}

export type Draft<T> = Omit<T, 'meta'> & { readonly meta?: Meta };

interface Write {
  readonly kind: Kind;
  readonly before: StoreObject | undefined;
  after: StoreObject | undefined;
}

/** Writes that become one log entry. The transaction sets the objects' versions and times. */
export class Transaction implements View {
  readonly now: Micros;
  /** Takes the reasons for the writes. */
  readonly trace: Trace | undefined;
  readonly #tables: Tables;
  readonly #index: number;
  /** The transaction's writes: in their order, by kind and ID, and in indexes. */
  readonly #writes: Write[] = [];
  readonly #written: Partial<Record<Kind, Map<string, Write>>> = {};
  readonly #own = new Tables();

  /** @param index number of the log entry that the transaction becomes */
  constructor(tables: Tables, index: number, now: Micros, trace?: Trace) {
    this.trace = trace;
    this.#tables = tables;
    this.#index = index;
    this.now = now;
  }

  get changes(): StoreChange[] {
    return this.#writes.filter(({ before, after }) => before ?? after) as unknown as StoreChange[];
  }

  get cluster(): Cluster {
    return (this.#own.first('cluster') ?? this.#tables.first('cluster')) as Cluster;
  }

  get<K extends Kind>(kind: K, id: string): Kinds[K] | undefined {
    const write = this.#written[kind]?.get(id);
    return write ? (write.after as Kinds[K] | undefined) : this.#tables.get(kind, id);
  }

  all<K extends Kind>(kind: K): Kinds[K][] {
    return this.#overlay(kind, this.#tables.all(kind), this.#own.all(kind), () => true);
  }

  tasksOf(serviceId: string): Task[] {
    return this.#tasks('service', serviceId);
  }

  tasksOn(nodeId: string): Task[] {
    return this.#tasks('node', nodeId);
  }

  tasksAt(place: Pick<Task, 'serviceId' | 'slot' | 'nodeId'>): Task[] {
    return this.#tasks('place', placeOf(place));
  }

  tasksIn(state: Waiting): Task[] {
    return this.#tasks('waiting', state);
  }

  create<K extends Kind>(kind: K, draft: Draft<Kinds[K]>): Kinds[K] {
    const meta: Meta = { version: this.#index, createdAt: this.now, updatedAt: this.now };
    return this.#write(kind, { ...draft, meta } as unknown as Kinds[K]);
  }

  /** Replaces a stored object by a changed one. */
  update<K extends Kind>(kind: K, object: Kinds[K]): Kinds[K] {
    return this.#write(kind, { ...object, meta: { ...object.meta, version: this.#index, updatedAt: this.now } });
  }

  remove(kind: Kind, id: string): void {
    this.#note(kind, id, undefined);
  }

  #write<K extends Kind>(kind: K, after: Kinds[K]): Kinds[K] {
    this.#note(kind, after.id, after);
    return after;
  }

  #note(kind: Kind, id: string, after: StoreObject | undefined): void {
    const written = (this.#written[kind] ??= new Map<string, Write>());
    const known = written.get(id);
    if (known) known.after = after;
    else {
      const write: Write = { kind, before: this.#tables.get(kind, id), after };
      written.set(id, write);
      this.#writes.push(write);
    }
    this.#own.set(kind, id, after);
  }

  #tasks(key: TaskKey, value: string): Task[] {
    const belongs = (task: Task): boolean => isUnder(key, value, task);
    return this.#overlay('task', this.#tables.tasks(key, value), this.#own.tasks(key, value), belongs);
  }

  /** The stored objects with the changes of this transaction, then the objects that match only since its changes. */
  #overlay<K extends Kind>(
    kind: K,
    stored: Iterable<Kinds[K]>,
    own: Iterable<Kinds[K]>,
    belongs: (object: Kinds[K]) => boolean,
  ): Kinds[K][] {
    const written = this.#written[kind];
    if (!written) return [...stored];
    const found: Kinds[K][] = [];
    for (const object of stored) {
      const write = written.get(object.id);
      const now = write ? (write.after as Kinds[K] | undefined) : object;
      if (now && (now === object || belongs(now))) found.push(now);
    }
    for (const object of own) {
      const before = this.#tables.get(kind, object.id);
      if (!before || !belongs(before)) found.push(object);
    }
    return found;
  }
}
