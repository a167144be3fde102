import { second, type Micros } from '../../emulator/sim/index.ts';
import type { Kinds } from '../../emulator/swarm/control.ts';
import type { Task } from '../../emulator/swarm/objects.ts';
import type { Kind } from '../../emulator/swarm/store/tables.ts';
import type { Cluster } from '../cluster.ts';
import type { Input } from '../port.ts';
import type { Cause } from './cause.ts';
import type { Entry, EntryKind, Moment } from './entries.ts';
import type { Recording } from './recording.ts';
import type { ChainEvent, DecisionTable, EventKind, Facts } from './types.ts';

export type Version<K extends Kind> = Entry<'version'> & {
  readonly change: { readonly kind: K; readonly before: Kinds[K] | undefined; readonly after: Kinds[K] | undefined };
};
type InputEntry<T> = Entry<'input'> & { readonly line: { readonly input: Extract<Input, { type: T }> } };
type Details = Pick<ChainEvent, 'host' | 'taskId' | 'quote' | 'input'> & { readonly table?: DecisionTable | undefined };

export const seconds = (span: Micros): number => Math.round((10 * span) / second) / 10;

/** A recording up to one moment. */
export class Past {
  readonly recording: Recording;
  readonly machines: Cluster['machines'];
  readonly moment: Moment;
  readonly #known = new Map<Kind, readonly unknown[]>();

  constructor(recording: Recording, machines: Cluster['machines'], { at, order } = recording.now) {
    this.recording = recording;
    this.machines = machines;
    this.moment = { at, order };
  }

  at(moment: Moment): Past {
    return new Past(this.recording, this.machines, moment);
  }

  earlier(span: Micros): Past {
    return this.at({ ...this.moment, at: this.moment.at - span });
  }

  includes({ at, order }: Moment): boolean {
    return order <= this.moment.order && at <= this.moment.at;
  }

  all<K extends EntryKind>(kind: K, about: string): Entry<K>[] {
    return this.recording.entries(kind, about).filter((entry) => this.includes(entry));
  }

  last<K extends EntryKind>(kind: K, about: string): Entry<K> | undefined {
    return this.recording.entries(kind, about).findLast((entry) => this.includes(entry));
  }

  inputs<T extends Input['type']>(type: T): InputEntry<T>[] {
    return this.all('input', 'script').filter(({ line }) => line.input.type === type) as InputEntry<T>[];
  }

  versions<K extends Kind>(kind: K, id: string): Version<K>[] {
    return this.all('version', id).filter(({ change }) => change.kind === kind) as Version<K>[];
  }

  #latest<K extends Kind>(kind: K, id: string): Version<K> | undefined {
    const version = this.last('version', id);
    return version?.change.kind === kind ? (version as Version<K>) : undefined;
  }

  get<K extends Kind>(kind: K, id: string): Kinds[K] | undefined {
    return this.#latest(kind, id)?.change.after;
  }

  /** An object as it was last seen, even if it has been removed. */
  known<K extends Kind>(kind: K, id: string): Kinds[K] | undefined {
    const change = this.#latest(kind, id)?.change;
    return change?.after ?? change?.before;
  }

  /** Oldest first, including those that have been removed. */
  allKnown<K extends Kind>(kind: K): readonly Kinds[K][] {
    if (!this.#known.has(kind))
      this.#known.set(
        kind,
        [...(this.recording.objects.get(kind) ?? [])].flatMap<Kinds[K]>((id) => this.known(kind, id) ?? []),
      );
    return this.#known.get(kind) as Kinds[K][];
  }

  list<K extends Kind>(kind: K): Kinds[K][] {
    return this.allKnown(kind).filter(({ id }) => this.get(kind, id));
  }

  tasksOf(serviceId: string): Task[] {
    return this.allKnown('task').filter((task) => task.serviceId === serviceId);
  }

  /** The version in which a property of an object got its present value, which may be the first. */
  lastChange<K extends Kind>(kind: K, id: string, property: (object: Kinds[K]) => unknown): Version<K> | undefined {
    return this.versions(kind, id).findLast(
      ({ change: { before, after } }) => after && (!before || property(before) !== property(after)),
    );
  }

  /** The moment at which a task was created. */
  atCreationOf({ id }: Task): Past {
    return this.at(this.versions('task', id)[0] ?? this.moment);
  }

  hostOf(nodeId: string): string {
    return this.recording.hosts.get(nodeId) ?? this.known('node', nodeId)?.description?.Hostname ?? nodeId;
  }

  /** The host of the leader that last wrote an object. */
  leaderOf({ id }: { readonly id: string }): string | undefined {
    return this.last('version', id)?.leader;
  }

  nameOf({ serviceName, slot, nodeId }: Task): string {
    return `${serviceName}.${slot || !nodeId ? slot : this.hostOf(nodeId)}`;
  }

  /** The task of a container, or of a network namespace by its name. */
  taskIn(containerId: string): Task | undefined {
    return this.known('task', this.last('container', containerId)?.taskId ?? '');
  }

  /** The name of a container's task, or else its own. Other namespaces keep their names. */
  containerName(id: string): string {
    const task = this.taskIn(id);
    return task ? this.nameOf(task) : (this.last('container', id)?.name ?? id);
  }

  /** An event at this moment. By default, it happens on the `host` among its facts. */
  event(kind: EventKind, facts: Facts, causes: readonly Cause[] = [], { table, ...details }: Details = {}): Cause {
    const host = typeof facts['host'] === 'string' ? facts['host'] : undefined;
    return { event: { kind, facts, host, ...details, ...this.moment }, causes, table };
  }

  /** The causes, or else an admission that they're unknown. */
  orUnknown(causes: readonly Cause[]): readonly Cause[] {
    return causes.length > 0 ? causes : [this.event('unknown.cause', {})];
  }
}
