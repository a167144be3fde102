import { second, type Micros } from '../../../../emulator/sim/time.ts';
import type { View } from '../../../../lab/index.ts';
import { stoppedNeighbors, type Neighbors } from '../neighbors.ts';

/** Restarting an engine stops them too, but only briefly. */
const tolerated: Micros = 30 * second;

/** Notices when the other team's programs stay down for a while. Give it every view from the report on. */
export class NeighborWatch {
  readonly interrupted = new Set<string>();
  readonly #neighbors: Neighbors;
  /** Infinity for those that the fault had already stopped. */
  #downSince: Map<string, Micros> | undefined;

  constructor(neighbors: Neighbors) {
    this.#neighbors = neighbors;
  }

  see(view: View): void {
    const [before, { now }] = [this.#downSince, view.clock];
    for (const [name, since] of before ?? []) if (now - since >= tolerated) this.interrupted.add(name);
    this.#downSince = new Map(
      stoppedNeighbors(this.#neighbors, view).map(({ name }) => [name, before ? (before.get(name) ?? now) : Infinity]),
    );
  }
}
