/** Wrong codes that an address may try at once, and how many it gets back a second. */
const [free, regained] = [20, 0.2];
/** Milliseconds between two attempts of an address that has used them up. */
const interval = 500;
const forgetAfter = 600_000;

interface Attempts {
  left: number;
  at: number;
  /** When its next attempt may be answered. */
  next: number;
}

/**
 * Keeps codes from being guessed. A whole school may share one address, so none is locked out: after many wrong codes
 * it is only slowed down, and a class of thirty can still join within 15 seconds. Addresses are never stored.
 */
export class AttemptLimiter {
  readonly #guessers = new Map<string, Attempts>();
  readonly #now: () => number;

  /** @param now milliseconds on a clock that never goes back */
  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  /** Milliseconds that this address has to wait until its next code is checked. */
  delayFor(address: string): number {
    const guesser = this.#guessers.get(address);
    const now = this.#now();
    if (!guesser || this.#leftOf(guesser, now) >= 1) return 0;
    guesser.next = Math.max(now, guesser.next) + interval;
    return guesser.next - now;
  }

  noteWrong(address: string): void {
    const now = this.#now();
    for (const [known, { at }] of this.#guessers) if (now - at > forgetAfter) this.#guessers.delete(known);
    const guesser = this.#guessers.get(address) ?? { left: free, at: now, next: 0 };
    this.#guessers.set(address, { ...guesser, left: Math.max(0, this.#leftOf(guesser, now) - 1), at: now });
  }

  #leftOf({ left, at }: Attempts, now: number): number {
    return Math.min(free, left + ((now - at) / 1000) * regained);
  }
}
