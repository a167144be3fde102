/** The limits keep what is remembered small, whatever texts a learner comes up with. */
const MOST = { texts: 128, characters: 16_000 };

/**
 * Returns a function that remembers the results of `read` for recent texts. Callers share a result, so they must not change
 * it. `read` has to depend on the text alone, and spend no budget.
 */
export function memoized<T>(read: (text: string) => T): (text: string) => T {
  const known = new Map<string, T>();
  return (text) => {
    let result = known.get(text);
    if (result !== undefined) return result;
    result = read(text);
    if (known.size === MOST.texts) known.clear();
    if (text.length <= MOST.characters) known.set(text, result);
    return result;
  };
}

/** Remembers results for many readers, on behalf of code that has no lasting object of its own, such as a program. */
export class Memos {
  readonly #readers = new Map<(text: string) => unknown, (text: string) => unknown>();

  /** @param reader as for `memoized`, and the same function in every call */
  read<T>(reader: (text: string) => T, text: string): T {
    let read = this.#readers.get(reader);
    if (!read) this.#readers.set(reader, (read = memoized(reader)));
    return read(text) as T;
  }
}

/** Returns a function that makes a value once for each object. The objects must be immutable, as those of a store are. */
export function onceEach<O extends object, V extends object>(make: (object: O) => V): (object: O) => V {
  const known = new WeakMap<O, V>();
  return (object) => {
    let value = known.get(object);
    if (!value) known.set(object, (value = make(object)));
    return value;
  };
}
