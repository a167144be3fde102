import type { Cancel } from './clock.ts';

interface Subscription<T> {
  /** Undefined once it's cancelled. */
  listener: ((value: T) => void) | undefined;
}

/**
 * A list of listeners. `emit` calls them at once, in the order in which they subscribed, except those that were
 * cancelled in the meantime.
 */
export class Signal<T> {
  readonly #subscriptions = new Set<Subscription<T>>();
  /** A copy that `emit` can go through while listeners come and go. Undefined after they did. */
  #listed: readonly Subscription<T>[] | undefined;

  subscribe(listener: (value: T) => void): Cancel {
    const subscription: Subscription<T> = { listener };
    this.#subscriptions.add(subscription);
    this.#listed = undefined;
    return () => {
      this.#subscriptions.delete(subscription);
      subscription.listener = this.#listed = undefined;
    };
  }

  emit(value: T): void {
    this.#listed ??= [...this.#subscriptions];
    for (const { listener } of this.#listed) listener?.(value);
  }
}
