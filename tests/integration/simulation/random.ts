import { mix } from '../../../src/emulator/sim/index.ts';

/** A sequence of random choices that depends only on its seed. */
export class Random {
  #state: number;

  constructor(seed: number) {
    this.#state = mix(String(seed), 0)[0] || 1;
  }

  /** An integer from 0 up to, but not including, `limit`. It comes from xorshift32. */
  below(limit: number): number {
    this.#state ^= this.#state << 13;
    this.#state ^= this.#state >>> 17;
    this.#state ^= this.#state << 5;
    return Math.floor(((this.#state >>> 0) / 2 ** 32) * limit);
  }

  percent(probability: number): boolean {
    return this.below(100) < probability;
  }

  pick<T>(options: readonly T[]): T {
    return options[this.below(options.length)]!;
  }
}
