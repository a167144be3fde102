import type { View } from '../../lab/index.ts';
import type { Polling } from '../checks/predicate.ts';
import type { Step } from '../model/schema.ts';
import { createTracker, type Tracker } from './tracker.ts';

/** The caption that applies, by its ID. */
export interface CurrentCaption {
  readonly id: string;
  /** The lab's time at which its check first held. */
  readonly since: number;
}

/** What people have asked of a cluster or done to it. It stays the same while the swarm merely reacts. */
const circumstancesOf = ({ hosts, swarm, containers, faults }: View): string =>
  JSON.stringify([
    faults,
    Object.values(hosts).map((host) => [host.powered, host.engine, host.swarm.nodeId]),
    Object.values(containers).flatMap(({ id, state, taskId }) => (taskId ? [] : [id, state])),
    swarm && [
      [swarm.spec, swarm.workerToken, swarm.managerToken],
      Object.values(swarm.nodes).map((node) => [node.id, node.desiredRole, node.availability, node.labels]),
      Object.values(swarm.services).map(({ id, specVersion }) => [id, specVersion]),
      [swarm.networks, swarm.secrets, swarm.configs].map((each) => Object.keys(each)),
    ],
  ]);

/**
 * Follows a step's captions, like a `Tracker` its checks. A caption applies while its check holds, but only until the
 * cluster is next changed: its author wrote it about one moment, and a check such as `seen` holds for good.
 */
export class CaptionTracker {
  readonly #ids: readonly string[];
  readonly #tracker: Tracker;
  /** Those whose checks have held. */
  readonly #begun = new Map<string, CurrentCaption>();
  readonly #outdated = new Set<string>();
  #circumstances = '';

  constructor({ captions = [] }: Pick<Step, 'captions'>, start: View) {
    this.#ids = captions.map(({ id }) => id);
    this.#tracker = createTracker({ checks: captions.map(({ when }) => when) }, start);
    this.update(start);
  }

  /** See `Tracker.polling`. These probes only read the lab. Call `update` after their results. */
  get polling(): Polling | undefined {
    return this.#tracker.polling;
  }

  /** It's the same object for as long as the same caption applies. */
  get current(): CurrentCaption | undefined {
    const id = this.#holding().findLast((each) => !this.#outdated.has(each));
    return id === undefined ? undefined : this.#begun.get(id);
  }

  update(view: View): void {
    if (this.#ids.length === 0) return;
    const circumstances = circumstancesOf(view);
    if (circumstances !== this.#circumstances) for (const id of this.#begun.keys()) this.#outdated.add(id);
    this.#circumstances = circumstances;
    this.#tracker.update(view);
    for (const id of this.#holding()) if (!this.#begun.has(id)) this.#begun.set(id, { id, since: view.clock.now });
  }

  #holding(): string[] {
    return this.#ids.filter((_, i) => this.#tracker.standing.verdicts[i]!.met);
  }
}
