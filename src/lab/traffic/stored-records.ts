import { mix, type Clock, type Co, type Micros } from '../../emulator/sim/index.ts';
import type { TrafficView } from '../view/view.ts';
import type { FailedReply, SiteClient } from './site-client.ts';

/** One in this many users stores a record. It's coprime with three, so they use each of the usual hosts. */
const storeEvery = 4;

/** The records of simulated users that a text mentions. */
export const recordsIn = (text: string): string[] => text.match(/R-[\dA-F]{8}/g) ?? [];

/** How a site's list compares with what it had stored by the time the list was requested. */
interface Audit {
  readonly lost: TrafficView['lost'];
  /** Whether it has none of the records in the first list. */
  readonly isOldestLost: boolean;
  /** How many lines repeat an earlier one. */
  readonly duplicates: number;
  /** Whether it has the newest record, and those of the first list. */
  readonly isPlausible: boolean;
}

/** What simulated users know a site to have stored, so that they notice when it forgets something. */
export class Ledger {
  readonly #clock: Clock;
  readonly #target: string;
  /** When each record was stored, oldest first. */
  readonly #stored = new Map<string, Micros>();
  /** The records in the first list that the site showed. */
  #original: readonly string[] | undefined;
  #turns = 0;

  /** @param target the path that takes a record and lists all of them */
  constructor(clock: Clock, target: string) {
    this.#clock = clock;
    this.#target = target;
  }

  get size(): number {
    return this.#stored.size;
  }

  /** Call this once for each user. Returns whether they store a record. */
  takeTurn(): boolean {
    return this.#turns++ % storeEvery === 0;
  }

  /** Stores a record, and looks for it and the earlier ones in the site's list. If a request fails, it returns that. */
  *storeAndRead(client: SiteClient, address: string, patience: Micros): Co<Audit | FailedReply> {
    const target = this.#target;
    // It can't be guessed from the earlier ones.
    const record = `R-${mix('record', this.#clock.now)[0].toString(16).toUpperCase().padStart(8, '0')}`;
    const stored = yield* client.get(address, patience, { target, body: record });
    if (stored.failure || stored.response?.status !== 201)
      return { ...stored, failure: stored.failure ?? 'wrong page' };
    const storedAt = this.#clock.now;
    this.#stored.set(record, storedAt);
    const listed = yield* client.get(address, patience, { target });
    const { failure, response } = listed;
    if (failure) return { ...listed, failure };
    const list = typeof response?.body === 'string' ? response.body.trim() : '';
    return this.#audit(list === '' ? [] : list.split('\n'), record, storedAt);
  }

  #audit(lines: readonly string[], newest: string, requestedAt: Micros): Audit {
    const listed = new Set(lines);
    if (!this.#original) {
      this.#original = [...listed];
      for (const record of listed) this.#stored.set(record, requestedAt);
    }
    let [count, oldest] = [0, Infinity];
    for (const [record, at] of this.#stored)
      if (at <= requestedAt && !listed.has(record)) [count, oldest] = [count + 1, Math.min(oldest, at)];
    return {
      lost: count > 0 ? { count, oldest } : undefined,
      isOldestLost: !this.#original.some((record) => listed.has(record)),
      duplicates: lines.length - listed.size,
      isPlausible: listed.has(newest) && this.#original.every((record) => listed.has(record)),
    };
  }
}
