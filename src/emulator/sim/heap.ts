import { limits, listLength, OverLimit, textLength } from './budget.ts';
import type { Micros } from './time.ts';

/** Bytes of a reference, and of an object without its fields. */
const [REFERENCE, OBJECT] = [8, 32];
/** Making a smaller value takes no longer than any other step of a program. */
const LARGE = 16_384;
const BYTES_PER_MICROSECOND = 64;

/** The bytes of a value, without the values in it. Throws OverLimit if it's too long. */
function ownSize(value: unknown): number {
  if (typeof value === 'string') return OBJECT + textLength(value.length);
  if (Array.isArray(value)) return OBJECT + REFERENCE * listLength(value.length);
  return value instanceof Map ? OBJECT + 2 * REFERENCE * listLength(value.size) : OBJECT;
}

/** Whether the data that can be reached from `root` takes more than `limit` bytes. Private fields are out of reach. */
function exceeds(root: unknown, limit: number): boolean {
  const seen = new Set<object>();
  let size = 0;
  const visit = (value: unknown): void => {
    if (typeof value === 'string') size += value.length;
    else if (typeof value === 'object' && value !== null && !seen.has(value)) {
      seen.add(value);
      size += ownSize(value);
    }
  };
  visit(root);
  // The loop also reaches what is added to the set on the way.
  for (const each of seen) {
    if (each instanceof Map) for (const key of each.keys()) visit(key);
    for (const value of each instanceof Map || Array.isArray(each) ? each.values() : Object.values(each)) visit(value);
    if (size > limit) return true;
  }
  return false;
}

/**
 * Bounds the memory of an interpreter, such as the shell or awk. Like a garbage collector, it counts what the program makes,
 * and now and then measures how much of that is still in use.
 */
export class Heap {
  readonly #owner: { owe: (span: Micros) => void };
  readonly #roots: () => unknown;
  #made = 0;

  /**
   * @param owner the process, which spends virtual time on large values. So a loop that makes them can be interrupted.
   * @param roots the program's variables
   */
  constructor(owner: { owe: (span: Micros) => void }, roots: () => unknown) {
    this.#owner = owner;
    this.#roots = roots;
  }

  /** Counts a new value, and returns it. Throws OverLimit if it's too large, or if the program keeps too much. */
  count<T>(value: T): T {
    const size = ownSize(value);
    if (size > LARGE) this.#owner.owe(Math.floor(size / BYTES_PER_MICROSECOND));
    if ((this.#made += size) < limits.memory / 2) return value;
    this.#made = 0;
    if (exceeds(this.#roots(), limits.memory)) throw new OverLimit('memory');
    return value;
  }
}
