import { second, type Micros } from '../../../emulator/sim/index.ts';
import type { ContainerView, Lab, Patch } from '../../../lab/index.ts';
import { apply } from '../../../lab/patch.ts';
import { isReady, readyContainers } from './stack-view.ts';
import type { Availability } from './types.ts';

/** How many containers of a service were ready for work over a time. */
export interface Readiness extends Omit<Availability, 'service' | 'ports'> {
  /** The IDs of the tasks that had stopped being ready by the worst moment. */
  readonly gone: readonly string[];
}

/** A task's container is called SERVICE.SLOT.TASK, and a service's name has no dots. */
const serviceNameOf = ({ name }: ContainerView): string => name.split('.', 1)[0] ?? '';

/** A service's ready containers, and what has happened to their number so far. */
interface Tally {
  readonly before: number;
  ready: number;
  fewest: number;
  worst: Micros;
  /** Since when there is none. */
  since: Micros | undefined;
  without: Micros;
  /** When one of its containers last started, stopped or changed its health. */
  changedAt: Micros;
  /** When each task stopped being ready. */
  readonly ends: Map<string, Micros>;
  readonly counts: [seconds: number, ready: number][];
}

/** Follows at every event how many containers of each service work. An event costs only as much as it changes. */
export class Watch {
  readonly #lab: Lab;
  readonly #begin: Micros;
  readonly #containers: Map<string, ContainerView>;
  /** By the service's name, with which the names of its containers begin. */
  readonly #tallies = new Map<string, Tally & { readonly id: string }>();
  readonly #unsubscribe: () => void;

  constructor(lab: Lab) {
    this.#lab = lab;
    this.#begin = lab.now;
    lab.publish();
    const view = lab.view();
    const counts = readyContainers(view);
    this.#containers = new Map(Object.entries(view.containers));
    for (const { id, name } of Object.values(view.swarm?.services ?? {})) {
      const ready = counts.get(id) ?? 0;
      const since = ready === 0 ? lab.now : undefined;
      const start = { before: ready, ready, fewest: ready, worst: lab.now, since, without: 0 };
      this.#tallies.set(name, { id, ...start, changedAt: -Infinity, ends: new Map(), counts: [] });
    }
    this.#unsubscribe = lab.output.subscribe((message) => {
      if (message.type === 'patch') this.#receive(message.patches);
    });
  }

  #receive(patches: readonly Patch[]): void {
    const changed = new Set<Tally>();
    const count = (container: ContainerView | undefined, by: number): void => {
      const tally = container && isReady(container) && this.#tallies.get(serviceNameOf(container));
      if (!tally) return;
      tally.ready += by;
      tally.ends.set(container.taskId ?? '', by < 0 ? this.#lab.now : Infinity);
      changed.add(tally);
    };
    for (const { path, value } of patches) {
      const [part, id, ...inside] = path;
      if (part !== 'containers' || typeof id !== 'string') continue;
      const before = this.#containers.get(id);
      const after = apply(before, [{ path: inside, value }]);
      if (after) this.#containers.set(id, after);
      else this.#containers.delete(id);
      count(before, -1);
      count(after, 1);
    }
    const { now } = this.#lab;
    for (const tally of changed) {
      tally.changedAt = now;
      if (tally.ready !== (tally.counts.at(-1)?.[1] ?? tally.before))
        tally.counts.push([(now - this.#begin) / second, tally.ready]);
      if (tally.ready < tally.fewest) Object.assign(tally, { fewest: tally.ready, worst: now });
      if (tally.ready === 0) tally.since ??= now;
      else if (tally.since !== undefined) {
        tally.without += now - tally.since;
        tally.since = undefined;
      }
    }
  }

  /** When the ready containers of a service last changed, by its full name. */
  changedAt(service: string): Micros {
    return this.#tallies.get(service)?.changedAt ?? -Infinity;
  }

  /** What happened, by the ID of the service. */
  end(): ReadonlyMap<string, Readiness> {
    this.#lab.publish();
    this.#unsubscribe();
    return new Map(
      [...this.#tallies.values()].map(({ id, before, ready, fewest, worst, since, without, ends, counts }) => [
        id,
        {
          before,
          fewest,
          worst,
          gone: [...ends].flatMap(([taskId, at]) => (at <= worst ? taskId : [])),
          counts,
          without: (without + (since === undefined ? 0 : this.#lab.now - since)) / second,
          isDown: since !== undefined,
          isComplete: ready >= before,
        },
      ]),
    );
  }
}
