/** Computes a value from a list, and computes it again only when the list has other items. */
export class Cached<T, V> {
  readonly #make: (items: readonly T[]) => V;
  readonly #same: (a: T, b: T) => boolean;
  #last: { readonly items: readonly T[]; readonly value: V } | undefined;

  /** @param same whether two items count as equal; identity by default */
  constructor(make: (items: readonly T[]) => V, same: (a: T, b: T) => boolean = Object.is) {
    this.#make = make;
    this.#same = same;
  }

  of(items: readonly T[]): V {
    const last = this.#last;
    if (last && this.#areEqual(items, last.items)) return last.value;
    const value = this.#make(items);
    this.#last = { items, value };
    return value;
  }

  // A plain loop, because this runs dozens of times after every event.
  #areEqual(items: readonly T[], old: readonly T[]): boolean {
    if (items === old) return true;
    if (items.length !== old.length) return false;
    for (let i = 0; i < items.length; i++)
      if (items[i] !== old[i] && !this.#same(items[i] as T, old[i] as T)) return false;
    return true;
  }
}
