import { run, type Cancel, type Clock, type Co, type Micros, type Settled } from '../sim/index.ts';
import { SwarmError } from './control.ts';
import type { Logger } from './logger.ts';

/**
 * Handles the result of work for which no code waits: emulated failures are ignored, programming errors are rethrown.
 */
export function rethrowBugs(outcome: Settled<unknown>): void {
  if (!outcome.ok && (outcome.error instanceof TypeError || outcome.error instanceof RangeError)) throw outcome.error;
}

/**
 * The lifetime of, for example, a leadership, a session or a running daemon. Its timers, coroutines and subscriptions
 * end with it.
 */
export class Scope {
  readonly clock: Clock;
  readonly log: Logger;
  #ends = new Set<Cancel>();
  #ended = false;

  constructor(clock: Clock, log: Logger = () => undefined) {
    this.log = log;
    this.clock = clock;
  }

  get ended(): boolean {
    return this.#ended;
  }

  /** Runs `work` after a delay, unless the scope has ended by then. */
  after(delay: Micros, work: () => void): Cancel {
    const fire = (): void => {
      release();
      work();
    };
    const release = this.adopt(this.clock.after(delay, fire));
    return release;
  }

  /** Runs a coroutine that is cancelled when the scope ends. */
  run<T>(co: Co<T>, onEnd: (outcome: Settled<T>) => void = rethrowBugs): Cancel {
    const held: Cancel[] = [];
    const routine = run(this.clock, co, (outcome) => {
      for (const release of held) release();
      onEnd(outcome);
    });
    const release = routine.done ? (): void => undefined : this.adopt(() => routine.kill());
    held.push(release);
    return release;
  }

  /** Calls `cancel` when the scope ends. The returned function calls it earlier. */
  adopt(cancel: Cancel): Cancel {
    if (this.#ended) {
      cancel();
      return cancel;
    }
    const once = (): void => {
      if (this.#ends.delete(once)) cancel();
    };
    this.#ends.add(once);
    return once;
  }

  /** A scope that ends with this one at the latest. */
  child(): Scope {
    const child = new Scope(this.clock, this.log);
    const release = this.adopt(() => child.end());
    child.adopt(release);
    return child;
  }

  end(): void {
    this.#ended = true;
    for (const cancel of [...this.#ends]) cancel();
  }
}

/** Throws gRPC's error for an answer that came too late. */
export function tooLate(): never {
  throw new SwarmError('DeadlineExceeded', 'context deadline exceeded');
}
