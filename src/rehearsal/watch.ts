import { second, type Micros } from '../emulator/sim/index.ts';
import type { ContainerView, Lab, View } from '../lab/index.ts';

/** How many containers of a service were ready for work over a time. */
export interface Readiness {
  readonly before: number;
  readonly fewest: number;
  /** Seconds without any. */
  readonly without: number;
  readonly isDown: boolean;
  /** Whether there were as many at the end as before. */
  readonly isComplete: boolean;
  /** When the fewest were first ready. */
  readonly worst: Micros;
  /** Each change in their number, with the seconds since the watching began. */
  readonly counts: readonly (readonly [seconds: number, ready: number])[];
}

/**
 * Containers that work, by service: they run on a host that is on, and are healthy if they have a check. The swarm's own
 * count would include the tasks of a dead node until the leader notices.
 *
 * @param which counts only these
 */
export function readyContainers(
  { containers, swarm }: View,
  which: (container: ContainerView) => boolean = () => true,
): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const container of Object.values(containers)) {
    const { state, health, taskId } = container;
    const service = taskId === undefined ? undefined : swarm?.tasks[taskId]?.serviceId;
    if (service !== undefined && state === 'running' && (health ?? 'healthy') === 'healthy' && which(container))
      counts.set(service, (counts.get(service) ?? 0) + 1);
  }
  return counts;
}

interface Record {
  readonly before: number;
  fewest: number;
  worst: Micros;
  /** Since when there is none. */
  since: Micros | undefined;
  without: Micros;
  readonly counts: [seconds: number, ready: number][];
}

/** Follows at every event how many containers of each service work. */
export class Watch {
  readonly #lab: Lab;
  readonly #begin: Micros;
  readonly #records = new Map<string, Record>();
  readonly #unsubscribe: () => void;

  constructor(lab: Lab) {
    this.#lab = lab;
    this.#begin = lab.now;
    const ready = readyContainers(lab.view());
    for (const id of Object.keys(lab.view().swarm?.services ?? {})) {
      const before = ready.get(id) ?? 0;
      const since = before === 0 ? lab.now : undefined;
      this.#records.set(id, { before, fewest: before, worst: lab.now, since, without: 0, counts: [] });
    }
    this.#unsubscribe = lab.output.subscribe((message) => {
      if (message.type === 'patch' && message.patches.some(({ path }) => path[0] === 'containers')) this.#look();
    });
  }

  #look(): void {
    const { now } = this.#lab;
    const ready = readyContainers(this.#lab.view());
    for (const [id, record] of this.#records) {
      const count = ready.get(id) ?? 0;
      if (count !== (record.counts.at(-1)?.[1] ?? record.before))
        record.counts.push([(now - this.#begin) / second, count]);
      if (count < record.fewest) Object.assign(record, { fewest: count, worst: now });
      if (count === 0) record.since ??= now;
      else if (record.since !== undefined) {
        record.without += now - record.since;
        record.since = undefined;
      }
    }
  }

  /** What happened, by the ID of the service. */
  end(): ReadonlyMap<string, Readiness> {
    this.#unsubscribe();
    const ready = readyContainers(this.#lab.view());
    return new Map(
      [...this.#records].map(([id, { before, fewest, worst, since, without, counts }]) => [
        id,
        {
          before,
          fewest,
          worst,
          counts,
          without: (without + (since === undefined ? 0 : this.#lab.now - since)) / second,
          isDown: since !== undefined,
          isComplete: (ready.get(id) ?? 0) >= before,
        },
      ]),
    );
  }
}
