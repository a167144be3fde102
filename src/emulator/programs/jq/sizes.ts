import { limits, listLength, OverLimit, textLength, type Budget } from '../../sim/index.ts';
import type { Json } from './values.ts';

/** The bytes that a value counts for, besides its text. */
const VALUE = 16;

/**
 * Bounds the values of a program. A value may contain another one many times, so its size is that of its printed form, and
 * that in turn bounds the work of the functions that walk through it.
 */
export class Sizes {
  readonly #budget: Budget;
  /** Values never change. */
  readonly #known = new WeakMap<object, number>();

  constructor(budget: Budget) {
    this.#budget = budget;
  }

  /** Counts the work of making a value, and returns its size. Throws OverLimit. */
  count(value: Json): number {
    if (typeof value === 'string') return VALUE + textLength(value.length);
    if (typeof value !== 'object' || value === null) return VALUE;
    const known = this.#known.get(value);
    if (known !== undefined) return known;
    const items: readonly Json[] = Array.isArray(value) ? value : Object.values(value);
    this.#budget.spend(2 + (listLength(items.length) >> 4));
    const size = items.reduce<number>((sum, item) => sum + this.count(item), VALUE);
    if (size > limits.memory) throw new OverLimit('memory');
    this.#known.set(value, size);
    return size;
  }
}
