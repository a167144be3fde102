import type { GenericResource } from '../../api/index.ts';
import type { Task } from '../objects.ts';
import { active, terminal } from '../states.ts';
import type { StoreChange } from '../store/tables.ts';

/** What a task has on its node for itself alone. */
interface Claim {
  readonly memory: number;
  readonly cpus: number;
  /** Ports that it publishes on the node's own address, such as `udp/53`. */
  readonly ports: readonly string[];
  readonly devices: readonly Amount[];
}

type Amount = readonly [kind: string, units: number];

/** Generic resources such as GPUs. Each named one is a unit of its kind. */
export const amountsOf = (resources: readonly GenericResource[] = []): Amount[] =>
  resources.map(({ DiscreteResourceSpec: discrete, NamedResourceSpec: named }) => [
    (discrete ?? named)?.Kind ?? '',
    discrete?.Value ?? 1,
  ]);

export function claimOf({ spec, endpoint }: Pick<Task, 'spec' | 'endpoint'>): Claim {
  const { MemoryBytes = 0, NanoCPUs = 0, GenericResources } = spec.Resources?.Reservations ?? {};
  const ports = (endpoint?.spec.Ports ?? []).flatMap(({ PublishMode, PublishedPort, Protocol = 'tcp' }) =>
    PublishMode === 'host' && PublishedPort ? [`${Protocol}/${String(PublishedPort)}`] : [],
  );
  return { memory: MemoryBytes, cpus: NanoCPUs, ports, devices: amountsOf(GenericResources) };
}

/** Counts by name; names that are down to zero are dropped. */
function count(counts: Map<string, number>, name: string, by: number): void {
  const sum = (counts.get(name) ?? 0) + by;
  if (sum === 0) counts.delete(name);
  else counts.set(name, sum);
}

/** The sum of what the tasks of one node claim. */
export class Load {
  memory = 0;
  cpus = 0;
  /** Tasks that are not to stop. */
  tasks = 0;
  #services = new Map<string, number>();
  #ports = new Map<string, number>();
  #devices = new Map<string, number>();

  copy(): Load {
    const copy = new Load();
    copy.memory = this.memory;
    copy.cpus = this.cpus;
    copy.tasks = this.tasks;
    copy.#services = new Map(this.#services);
    copy.#ports = new Map(this.#ports);
    copy.#devices = new Map(this.#devices);
    return copy;
  }

  /** Tasks of one service that are not to stop. */
  tasksOf(serviceId: string): number {
    return this.#services.get(serviceId) ?? 0;
  }

  /** The reserved units of a generic resource. */
  devicesOf(kind: string): number {
    return this.#devices.get(kind) ?? 0;
  }

  uses(port: string): boolean {
    return this.#ports.has(port);
  }

  /** Adds a task (1) or takes it away (-1). One that is to stop keeps its claim until it has stopped. */
  book(task: Task, by: 1 | -1): void {
    const { memory, cpus, ports, devices } = claimOf(task);
    this.memory += by * memory;
    this.cpus += by * cpus;
    for (const port of ports) count(this.#ports, port, by);
    for (const [kind, units] of devices) count(this.#devices, kind, by * units);
    if (!active(task)) return;
    this.tasks += by;
    count(this.#services, task.serviceId, by);
  }
}

/** A task claims something from when it is assigned until it has ended. */
export const claims = (task: Task): boolean =>
  task.status.state !== 'new' && task.status.state !== 'pending' && !terminal(task);

/** The load of every node, kept up to date with each commit so that no round has to add up all tasks. */
export class Loads {
  readonly #byNode = new Map<string, Load>();

  constructor(tasks: readonly Task[]) {
    for (const task of tasks) this.#book(task, 1);
  }

  follow(change: StoreChange): void {
    if (change.kind !== 'task') return;
    this.#book(change.before, -1);
    this.#book(change.after, 1);
  }

  /** A copy, for plans. */
  of(nodeId: string): Load {
    return this.#byNode.get(nodeId)?.copy() ?? new Load();
  }

  #book(task: Task | undefined, by: 1 | -1): void {
    if (!task || !claims(task)) return;
    const load = this.#byNode.get(task.nodeId) ?? new Load();
    load.book(task, by);
    this.#byNode.set(task.nodeId, load);
  }
}
