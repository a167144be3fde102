import { second, type Micros } from '../../../emulator/sim/index.ts';
import type { ContainerView, Lab, Patch } from '../../../lab/index.ts';
import { apply } from '../../../lab/view/patch.ts';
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
  readonly id: string;
  ready: number;
  /** When one of its containers last started, stopped or changed its health. */
  changedAt: Micros;
  /** When each task stopped being ready. */
  readonly ends: Map<string, Micros>;
  /** The number at the start, and after each change. */
  readonly steps: { readonly at: Micros; readonly ready: number }[];
}

function readinessOf({ ready, ends, steps }: Tally, now: Micros): Readiness {
  const first = steps[0]!;
  const lowest = steps.reduce((a, b) => (b.ready < a.ready ? b : a));
  const gaps = steps.map((step, i) => (step.ready === 0 ? (steps[i + 1]?.at ?? now) - step.at : 0));
  return {
    before: first.ready,
    fewest: lowest.ready,
    worst: lowest.at,
    gone: [...ends].flatMap(([taskId, at]) => (at <= lowest.at ? taskId : [])),
    counts: steps.slice(1).map((step) => [(step.at - first.at) / second, step.ready]),
    without: gaps.reduce((a, b) => a + b) / second,
    isDown: ready === 0,
    isComplete: ready >= first.ready,
  };
}

/** Follows at every event how many containers of each service work. An event costs only as much as it changes. */
export class Watch {
  readonly #lab: Lab;
  readonly #containers: Map<string, ContainerView>;
  /** By the service's name, with which the names of its containers begin. */
  readonly #tallies = new Map<string, Tally>();
  readonly #unsubscribe: () => void;

  constructor(lab: Lab) {
    this.#lab = lab;
    lab.publish();
    const view = lab.view();
    const counts = readyContainers(view);
    this.#containers = new Map(Object.entries(view.containers));
    for (const { id, name } of Object.values(view.swarm?.services ?? {})) {
      const ready = counts.get(id) ?? 0;
      this.#tallies.set(name, { id, ready, changedAt: -Infinity, ends: new Map(), steps: [{ at: lab.now, ready }] });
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
      if (tally.ready !== tally.steps.at(-1)?.ready) tally.steps.push({ at: now, ready: tally.ready });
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
    return new Map([...this.#tallies.values()].map((tally) => [tally.id, readinessOf(tally, this.#lab.now)]));
  }
}
