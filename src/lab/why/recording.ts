import type { Clock, Trace, TraceEvent } from '../../emulator/sim/index.ts';
import type { Task } from '../../emulator/swarm/objects.ts';
import type { Kind, StoreChange } from '../../emulator/swarm/store/tables.ts';
import { isProbe, originOf, type Entry, type EntryKind, type Moment, type Recorded } from './entries.ts';
import { errorLinesIn } from './error-lines.ts';

/** How many steps of an activity are kept, at least. Requests that nothing refers to any more are then freed. */
const keptSteps = 100;
/** The same for the entries that never stop coming, per subject. The view remembers fewer requests than this. */
const keptEntries: Readonly<Partial<Record<EntryKind, number>>> = {
  request: 400,
  call: 100,
  visited: 200,
  health: 20,
  'logged-error': 20,
  placement: 20,
  'no-address': 20,
  file: 1000,
};
/** The characters that are kept from the end of each container's log. */
const keptOutput = 2000;

/** How many deleted tasks are remembered, besides the first of each version of a service. Crash loops never stop adding some. */
const keptTasks = 1000;

function append<T>(list: T[], item: T, kept = Infinity): void {
  if (list.push(item) > 2 * kept) list.splice(0, kept);
}

/** The decisions of one lab, indexed by what they're about. */
export class Recording implements Trace {
  current: Entry | undefined;
  clock: Pick<Clock, 'now'> = { now: 0 };
  /** The IDs of all objects that a store has ever had. */
  readonly objects = new Map<Kind, Set<string>>();
  /** Hosts by node ID. */
  readonly hosts = new Map<string, string>();
  /** The host or container that each file system belongs to. */
  readonly owners = new WeakMap<object, string>();
  /** By container ID. */
  readonly logs = new Map<string, string>();
  readonly #entries = new Map<string, Partial<Record<EntryKind, Entry[]>>>();
  readonly #deletedTasks: string[] = [];
  readonly #sampledSpecs = new Set<string>();
  /** The nodes of stores, and the activities that proposed changes which haven't been committed yet. */
  readonly #managers = new WeakMap<object, string>();
  readonly #proposals = new WeakMap<readonly StoreChange[], { parent: Entry | undefined; leader: string }>();
  #count = 0;

  get now(): Moment {
    return { at: this.clock.now, order: this.#count };
  }

  entries<K extends EntryKind>(kind: K, about: string): readonly Entry<K>[] {
    return (this.#entries.get(about)?.[kind] ?? []) as Entry<K>[];
  }

  record(given: TraceEvent): void {
    const event = given as Recorded;
    switch (event.kind) {
      case 'propose': {
        const leader = this.hosts.get(this.#managers.get(event.store) ?? '') ?? '';
        return void this.#proposals.set(event.changes, { parent: this.current, leader });
      }
      case 'apply':
        return this.#commit(event.changes);
      case 'mounted':
        return void this.owners.set(event.files, (this.current as Entry<'container'>).about);
      case 'write': {
        const { files, path, change } = event;
        const about = this.owners.get(files);
        if (about && originOf(this.current)) this.add({ kind: 'file', about, path, change });
        return;
      }
      case 'output':
        this.logs.set(event.containerId, ((this.logs.get(event.containerId) ?? '') + event.text).slice(-keptOutput));
        if (this.current?.kind === 'call') break;
        for (const line of errorLinesIn(event.text.slice(-keptOutput)))
          this.add({ kind: 'logged-error', about: event.containerId, line });
        return;
      case 'raft':
        this.#managers.set(event.store, event.about);
        break;
      case 'membership':
        this.hosts.set(event.nodeId, event.about);
    }
    this.add(event);
  }

  begin(given: TraceEvent): void {
    const event = given as Recorded;
    if (event.kind === 'input' || event.kind === 'typed' || event.kind === 'agent') this.current = undefined;
    if (event.kind === 'input' && event.line.input.type.startsWith('terminal.')) return;
    const { current: parent } = this;
    const entry = (this.current = this.add(event));
    if (event.kind === 'call' && !isProbe(parent)) this.#index(entry, 'network');
    if (event.kind !== 'container') return;
    if (event.taskId) this.#index(entry, event.taskId);
    else parent?.steps.push(entry);
  }

  activity(event: TraceEvent): <Y, T>(co: Generator<Y, T>) => Generator<Y, T> {
    return (co) => this.#during(event, co);
  }

  *#during<Y, T>(event: TraceEvent, co: Generator<Y, T>): Generator<Y, T> {
    const outer = this.current;
    this.begin(event);
    const entry = this.current!;
    try {
      const value = yield* co;
      entry.result = { ok: true, value: undefined };
      return value;
    } catch (error) {
      entry.result = { ok: false, error };
      throw error;
    } finally {
      this.current = outer;
    }
  }

  bind<Args extends unknown[], T>(work: (...args: Args) => T): (...args: Args) => T {
    const activity = this.current;
    return (...args) => {
      const outer = this.current;
      this.current = activity;
      try {
        return work(...args);
      } finally {
        this.current = outer;
      }
    };
  }

  add(event: Recorded, parent = this.current): Entry {
    const entry: Entry = Object.assign(event, { at: this.clock.now, order: this.#count++, parent, steps: [] });
    if ('about' in event) this.#index(entry, event.about);
    else if (parent) append(parent.steps, entry, keptSteps);
    return entry;
  }

  #index(entry: Entry, about: string): void {
    let lists = this.#entries.get(about);
    if (!lists) this.#entries.set(about, (lists = {}));
    append((lists[entry.kind] ??= []), entry, keptEntries[entry.kind]);
  }

  #noteDeleted({ id, serviceId, specVersion }: Task): void {
    const spec = `${serviceId} ${specVersion}`;
    const endedUpdate = this.entries('update-failed', serviceId).some(({ taskId }) => taskId === id);
    if (this.#sampledSpecs.has(spec) && !endedUpdate) this.#deletedTasks.push(id);
    this.#sampledSpecs.add(spec);
    if (this.#deletedTasks.length <= keptTasks) return;
    const oldest = this.#deletedTasks.shift()!;
    for (const { about } of this.entries('container', oldest)) {
      this.#entries.delete(about);
      this.logs.delete(about);
    }
    this.#entries.delete(oldest);
    this.objects.get('task')!.delete(oldest);
  }

  /** Changes count from when the first manager applies them, which may be under a later leader. */
  #commit(changes: readonly StoreChange[]): void {
    const proposal = this.#proposals.get(changes);
    if (!proposal) return;
    this.#proposals.delete(changes);
    const outer = this.current;
    this.current = proposal.parent;
    for (const change of changes) {
      const { id } = (change.after ?? change.before)!;
      this.objects.set(change.kind, (this.objects.get(change.kind) ?? new Set<string>()).add(id));
      this.add({ kind: 'version', about: id, change, leader: proposal.leader });
      if (change.kind === 'task' && !change.after) this.#noteDeleted(change.before!);
    }
    this.current = outer;
  }
}
