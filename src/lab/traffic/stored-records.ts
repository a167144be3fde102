import { mix, type Micros } from '../../emulator/sim/index.ts';
import type { TrafficView } from '../view/view.ts';

/** What simulated users know a site to have stored, so that they notice when it forgets something. */
export class Ledger {
  /** When each record was stored, oldest first. */
  readonly #stored = new Map<string, Micros>();
  /** The records in the first list that the site showed. */
  #original: readonly string[] | undefined;

  /** A reference that can't be guessed from the earlier ones. */
  static referenceAt(now: Micros): string {
    return `R-${mix('record', now)[0]!.toString(16).toUpperCase().padStart(8, '0')}`;
  }

  add(record: string, at: Micros): void {
    this.#stored.set(record, at);
  }

  /** Compares a list with what had been stored by the time it was requested. */
  audit(listed: ReadonlySet<string>, requestedAt: Micros): { lost: TrafficView['lost']; hasOriginal: boolean } {
    if (!this.#original) {
      this.#original = [...listed];
      for (const record of listed) this.add(record, requestedAt);
    }
    let [count, oldest] = [0, Infinity];
    for (const [record, at] of this.#stored)
      if (at <= requestedAt && !listed.has(record)) [count, oldest] = [count + 1, Math.min(oldest, at)];
    return {
      lost: count > 0 ? { count, oldest } : undefined,
      hasOriginal: this.#original.every((record) => listed.has(record)),
    };
  }
}
