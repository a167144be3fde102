import type { Balanced, Station } from '../../net/index.ts';

/** The tasks of a service that have the same published ports. */
interface Generation {
  readonly service: Balanced;
  /** By station ID: whether the task was added to the load balancer. A stopping task counts until its container is gone. */
  readonly tasks: Map<string, boolean>;
  hasBalancer: boolean;
}

/** Two mappings of one port are counted separately. */
const mappingsOf = ({ published }: Balanced): string[] => [...published].map((mapping) => mapping.join(':'));

/**
 * A bug of the routing mesh on one node, before Engine 29.7 (recording 143; moby libnetwork/service_linux.go).
 *
 * Each list of ports that a service has had gets a load balancer of its own, but only one of them can take the service's
 * virtual IP. So a task with new ports is left out if it starts while an old one is there, and isn't tried again. If all
 * new tasks start before the last old one is gone, as with start-first, no port stays open.
 */
export class PortGenerations {
  readonly #generations = new Map<string, Generation>();
  /** The services whose virtual IP is taken. */
  readonly #taken = new Set<string>();
  /** How many load balancers have opened each mapping. */
  readonly #opened = new Map<string, number>();

  /** Takes note of the stations that the node sees now. Returns the services of those that it newly leaves out. */
  follow(seen: readonly Station[]): Balanced[] {
    const ids = new Set(seen.map(({ id }) => id));
    for (const [key, { service, tasks }] of this.#generations) {
      for (const id of tasks.keys()) if (!ids.has(id)) tasks.delete(id);
      if (tasks.size > 0) continue;
      // The engine undoes a generation's set-up even if that has failed, which takes it away from the one that has it.
      this.#generations.delete(key);
      this.#taken.delete(service.id);
      this.#count(service, -1);
    }
    return seen.flatMap(({ id, service }) => (service?.vip && !this.#admit(id, service) ? service : []));
  }

  /** The IDs of the stations that get no connections. */
  get leftOut(): Set<string> {
    const tasks = [...this.#generations.values()].flatMap((generation) => [...generation.tasks]);
    return new Set(tasks.filter(([, isAdded]) => !isAdded).map(([id]) => id));
  }

  /** Whether a mapping of this port is open. */
  opens(port: number, target: number): boolean {
    return this.#opened.has(`${port}:${target}`);
  }

  /** Returns false if the station is new, and is left out. */
  #admit(id: string, service: Balanced): boolean {
    const key = `${service.id} ${service.ports}`;
    const generation = this.#generations.get(key) ?? { service, tasks: new Map(), hasBalancer: false };
    this.#generations.set(key, generation);
    if (generation.tasks.has(id)) return true;
    if (!generation.hasBalancer && !this.#taken.has(service.id)) {
      generation.hasBalancer = true;
      this.#taken.add(service.id);
      this.#count(service, 1);
    }
    generation.tasks.set(id, generation.hasBalancer);
    return generation.hasBalancer;
  }

  #count(service: Balanced, change: 1 | -1): void {
    for (const mapping of mappingsOf(service)) {
      const count = (this.#opened.get(mapping) ?? 0) + change;
      if (count > 0) this.#opened.set(mapping, count);
      else this.#opened.delete(mapping);
    }
  }
}
