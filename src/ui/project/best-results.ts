import * as z from 'zod/mini';
import { count, read } from '../../validation/read.ts';
import type { SafeStore } from '../storage/safe-store.ts';

/** The fewest customers who noticed or orders lost, by the name of the drill's check. */
export type Results = Readonly<Record<string, number>>;

const stored = z.object({ results: z.record(z.string(), count) });

/** A learner's best results in the tests of a step that they passed. */
export class BestResults {
  readonly #key: string;
  readonly #store: SafeStore;
  /** For a page without storage. */
  #latest: Results = {};

  constructor(lesson: string, step: string, store: SafeStore) {
    this.#key = `swarmbox:best:${lesson}/${step}`;
    this.#store = store;
  }

  get all(): Results {
    return read(stored, this.#store.readJson(this.#key))?.results ?? this.#latest;
  }

  /** Keeps those that are better, and returns the best. */
  add(results: Results): Results {
    const { all } = this;
    const better = Object.entries(results).filter(([check, n]) => n < (all[check] ?? Infinity));
    this.#latest = { ...all, ...Object.fromEntries(better) };
    if (better.length > 0) this.#store.writeJson(this.#key, { version: 1, results: this.#latest });
    return this.#latest;
  }
}
