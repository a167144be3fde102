import type { Change, Kinds, StoreObject } from '../../../src/emulator/swarm/index.ts';

type Kind = keyof Kinds;
type Tables = { [K in Kind]: Map<string, Kinds[K]> };

const blank = (): Tables => ({
  cluster: new Map(),
  node: new Map(),
  service: new Map(),
  task: new Map(),
  network: new Map(),
  secret: new Map(),
  config: new Map(),
});

const startsFirst = ({ spec }: Kinds['service']): boolean =>
  spec.UpdateConfig?.Order === 'start-first' || spec.RollbackConfig?.Order === 'start-first';

export const alwaysRestarts = ({ RestartPolicy }: Kinds['task']['spec']): boolean =>
  (RestartPolicy?.Condition ?? 'any') === 'any' && !RestartPolicy?.MaxAttempts;

/** A copy of one manager's store, built from its change events. */
export class StoreCopy {
  readonly tables = blank();

  /** Applies a change; false when the copy had it already. */
  apply({ kind, before, after }: Change): boolean {
    const table = this.tables[kind] as Map<string, StoreObject>;
    const id = (after ?? before)?.id ?? '';
    const old = table.get(id);
    if (after) table.set(id, after);
    else table.delete(id);
    return old !== after;
  }
}

/**
 * Everything that the swarm has committed: the changes of all managers' stores, each counted once, when the first manager
 * reports it. Throws when two managers committed different changes with the same index.
 */
export class Ledger {
  readonly tables = blank();
  /** Number of changes. */
  commits = 0;
  /** Number of changes with which a node asked for a new certificate, or got it. */
  renewals = 0;
  readonly #onChange: (change: Change) => void;
  #versions = new Map<string, StoreObject>();
  #removed = new Set<string>();
  readonly #deletedTasks = new Map<string, Kinds['task'][]>();
  readonly #startFirst = new Set<string>();
  readonly #limitedRestarts = new Set<string>();
  readonly #updates = new Map<string, number>();
  readonly #superseded = new Set<string>();

  constructor(onChange: (change: Change) => void) {
    this.#onChange = onChange;
  }

  apply({ kind, before, after }: Change): void {
    const table = this.tables[kind] as Map<string, StoreObject>;
    const id = (after ?? before)?.id ?? '';
    const old = table.get(id);
    if (after) {
      const key = `${kind}/${id}@${String(after.meta.version)}`;
      const known = this.#versions.get(key);
      if (known && known !== after) throw new Error(`raft: ${key} was committed twice, differently`);
      this.#versions.set(key, after);
      if (this.#removed.has(`${kind}/${id}`) || (old && old.meta.version >= after.meta.version)) return;
      table.set(id, after);
    } else {
      if (!old) return;
      this.#removed.add(`${kind}/${id}`);
      table.delete(id);
    }
    if (kind === 'service' && after) this.#noteSpec(after as Kinds['service'], old as Kinds['service'] | undefined);
    if (kind === 'service') this.#deletedTasks.delete(id);
    else if (kind === 'task' && !after) {
      const task = old as Kinds['task'];
      this.#deletedTasks.set(task.serviceId, [...this.deletedTasksOf(task.serviceId), task]);
    }
    this.commits++;
    if ([old, after].some((object) => object && 'certificate' in object && object.certificate === 'renew'))
      this.renewals++;
    this.#onChange({ kind, before: old, after });
  }

  #noteSpec(service: Kinds['service'], old: Kinds['service'] | undefined): void {
    const { id, spec, specVersion } = service;
    if (startsFirst(service)) this.#startFirst.add(id);
    if (!alwaysRestarts(spec.TaskTemplate)) this.#limitedRestarts.add(id);
    if (old && old.specVersion !== specVersion) this.#updates.set(id, this.updatesOf(id) + 1);
    for (const task of this.tasksOf(id)) if (task.specVersion < specVersion) this.#superseded.add(task.id);
  }

  get nodes(): Kinds['node'][] {
    return [...this.tables.node.values()];
  }

  get services(): Kinds['service'][] {
    return [...this.tables.service.values()];
  }

  get tasks(): Kinds['task'][] {
    return [...this.tables.task.values()];
  }

  tasksOf(serviceId: string): Kinds['task'][] {
    return this.tasks.filter((task) => task.serviceId === serviceId);
  }

  /** Whether any spec of a service, current or past, has used start-first for updates or rollbacks. */
  hasUsedStartFirst(serviceId: string): boolean {
    return this.#startFirst.has(serviceId);
  }

  /** Whether any spec of a service, current or past, has left some tasks without a successor. */
  hasLimitedRestarts(serviceId: string): boolean {
    return this.#limitedRestarts.has(serviceId);
  }

  /** How often a service has got another spec. */
  updatesOf(serviceId: string): number {
    return this.#updates.get(serviceId) ?? 0;
  }

  /** Whether a task's service has ever had a newer spec than the task. */
  wasSuperseded({ id }: Kinds['task']): boolean {
    return this.#superseded.has(id);
  }

  /** The tasks of a service that have been deleted since it last changed. */
  deletedTasksOf(serviceId: string): Kinds['task'][] {
    return this.#deletedTasks.get(serviceId) ?? [];
  }
}

/** The first object in which two copies of the store differ; undefined when they are equal. */
export function difference(a: Tables, b: Tables): string | undefined {
  for (const kind of Object.keys(a) as Kind[]) {
    for (const [id, object] of a[kind]) if (b[kind].get(id) !== object) return `${kind} ${id}`;
    for (const id of b[kind].keys()) if (!a[kind].has(id)) return `${kind} ${id}`;
  }
  return undefined;
}
