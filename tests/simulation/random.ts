import { mix } from '../../src/emulator/sim/index.ts';

/** A sequence of random choices that depends only on its seed. */
export class Random {
  readonly #seed: string;
  #draws = 0;

  constructor(seed: number) {
    this.#seed = String(seed);
  }

  /** An integer from 0 up to, but not including, `limit`. */
  below(limit: number): number {
    return Math.floor((mix(this.#seed, this.#draws++)[0]! / 2 ** 32) * limit);
  }

  percent(probability: number): boolean {
    return this.below(100) < probability;
  }

  pick<T>(options: readonly T[]): T {
    return options[this.below(options.length)]!;
  }
}
