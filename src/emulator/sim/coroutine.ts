import type { Account } from './budget.ts';
import type { Cancel, Clock } from './clock.ts';
import type { Micros } from './time.ts';

/* Programs that wait in virtual time. */

/** Ends a wait. Only the first call has an effect. */
export interface Resume<T> {
  value: (value: T) => void;
  error: (error: unknown) => void;
}

/**
 * What a coroutine yields when it must wait: a function that starts the wait and returns how to cancel it. The wait may
 * be cancelled after it has ended, until the coroutine continues: an item that it was given then returns to its queue.
 * `clock` is the one that the coroutine runs on.
 */
export type Wait<T> = (resume: Resume<T>, clock: Clock) => Cancel | undefined;

/**
 * A coroutine: a generator that yields waits and in the end returns a T. Compose with `yield*`.
 *
 * Don't declare a generator function for each request or process. V8 gives every one a prototype of its own, which is slow
 * to make and slows down all code that resumes coroutines.
 */
export type Co<T> = Generator<Wait<unknown>, T, unknown>;

/** Waits until `start`'s resume is called; its value is the result, its error is thrown. */
export function* wait<T>(start: Wait<T>): Co<T> {
  return (yield start) as T;
}

/** Waits for a span of virtual time. */
export function* sleep(clock: Clock, span: Micros): Co<void> {
  yield (resume) => clock.after(span, resume.value as () => void);
}

/** Runs a coroutine for at most `limit`. After that it is killed, and the result is what `late` returns or throws. */
export function* within<T, Late>(clock: Clock, co: Co<T>, limit: Micros, late: () => Late): Co<T | Late> {
  const ended = yield* wait<{ value: T } | undefined>((resume) => {
    const cancel = clock.after(limit, () => {
      routine.kill();
      resume.value(undefined);
    });
    const routine = run(clock, co, (outcome) => {
      cancel();
      if (outcome.ok) resume.value({ value: outcome.value });
      else resume.error(outcome.error);
    });
    return () => {
      cancel();
      routine.kill();
    };
  });
  return ended ? ended.value : late();
}

/** Runs a coroutine that continues even if whoever waits for it is dropped. */
export function* detached<T>(clock: Clock, co: Co<T>): Co<T> {
  return yield* wait<T>((resume) => {
    run(clock, co, (outcome) => (outcome.ok ? resume.value(outcome.value) : resume.error(outcome.error)));
    return undefined;
  });
}

/** Coroutines that wait for a condition. Each checks it again when woken, so waking too often does no harm. */
export class WaitQueue {
  #sleepers = new Set<Resume<void>>();

  get isEmpty(): boolean {
    return this.#sleepers.size === 0;
  }

  *sleep(): Co<void> {
    yield* wait<void>((resume) => {
      this.#sleepers.add(resume);
      return () => this.#sleepers.delete(resume);
    });
  }

  wake(): void {
    if (this.#sleepers.size === 0) return;
    const woken = [...this.#sleepers];
    this.#sleepers.clear();
    for (const sleeper of woken) sleeper.value();
  }
}

export type Settled<T> = { ok: true; value: T } | { ok: false; error: unknown };

/** A running coroutine. */
export interface Routine {
  readonly done: boolean;
  /** Whether the coroutine is waiting. */
  readonly waiting: boolean;
  readonly stopped: boolean;
  /**
   * Throws an error into the coroutine (SIGINT), which may catch it and continue. The error is thrown only where the
   * coroutine waits: if it is running, is stopped or has just received the result of a wait, it gets the error at its
   * next wait, so that no result is lost.
   */
  interrupt: (error: unknown) => void;
  /** Suspends the coroutine at its next wait, until `continue` (SIGSTOP, SIGCONT). */
  stop: () => void;
  continue: () => void;
  /** Kills the coroutine (SIGKILL): its wait is cancelled, none of its code runs again, and `onEnd` is not called. */
  kill: () => void;
}

/** Runs a coroutine: at once up to its first wait, then on the clock. `onEnd` is called once with its outcome. */
export function run<T>(clock: Clock, co: Co<T>, onEnd: (outcome: Settled<T>) => void): Routine {
  const running = new Running(clock, co, onEnd);
  running.go({ ok: true, value: undefined });
  return running;
}

/** The cost of a wait. Waits that end at the instant at which they begin can go on for ever too. */
const WAIT_STEPS = 3;

class Running<T> implements Routine {
  done = false;
  waiting = false;
  stopped = false;
  readonly #clock: Clock;
  readonly #co: Co<T>;
  readonly #onEnd: (outcome: Settled<T>) => void;
  /** The present wait; undefined when it has ended, even if the coroutine has not continued yet. */
  #wait: Resume<unknown> | undefined;
  #cancel: Cancel | undefined;
  /** Set while a wait starts: a wait that ends in that time needs no event. */
  #starting = false;
  #early: Settled<unknown> | undefined;
  /** The result of a wait that ended while the coroutine was stopped. */
  #held: Settled<unknown> | undefined;
  /** Errors that have not been thrown into the coroutine yet. */
  #pending: unknown[] = [];
  readonly #account: Account = { instant: -1, steps: 0 };
  /** A coroutine stays in its own activity, whoever wakes it up. */
  #activity: unknown;
  #context: object | undefined;

  constructor(clock: Clock, co: Co<T>, onEnd: (outcome: Settled<T>) => void) {
    this.#clock = clock;
    this.#co = co;
    this.#activity = clock.trace?.current;
    this.#context = clock.context.current;
    this.#onEnd = onEnd;
  }

  /** Continues with the result of the last wait, up to the next wait that does not end immediately. */
  go(resumed: Settled<unknown>): void {
    const { trace, context, budget, now } = this.#clock;
    const account = this.#account;
    const outerAccount = budget.account;
    if (account.instant !== now) account.steps = 0;
    account.instant = now;
    budget.account = account;
    const outerContext = context.current;
    const outerActivity = trace?.current;
    context.current = this.#context;
    context.onResume?.(this.#context);
    if (trace) trace.current = this.#activity;
    this.#go(resumed);
    this.#context = context.current;
    this.#activity = trace?.current;
    budget.account = outerAccount;
    context.current = outerContext;
    if (trace) trace.current = outerActivity;
  }

  #go(resumed: Settled<unknown>): void {
    let next: Settled<unknown> | undefined = resumed;
    while (next && !this.done) {
      this.#cancel = undefined;
      let result: IteratorResult<Wait<unknown>, T>;
      try {
        result = next.ok ? this.#co.next(next.value) : this.#co.throw(next.error);
      } catch (error) {
        this.#finish({ ok: false, error });
        return;
      }
      if (this.done) return; // the coroutine killed itself
      if (result.done) {
        this.#finish({ ok: true, value: result.value });
        return;
      }
      next = this.#takePending() ?? this.#checked() ?? this.#start(result.value);
    }
  }

  #checked(): Settled<unknown> | undefined {
    try {
      this.#clock.budget.spend(WAIT_STEPS);
      return undefined;
    } catch (error) {
      return { ok: false, error };
    }
  }

  #finish(outcome: Settled<T>): void {
    this.done = true;
    this.#onEnd(outcome);
  }

  #takePending(): Settled<unknown> | undefined {
    return this.#pending.length > 0 && !this.stopped ? { ok: false, error: this.#pending.shift() } : undefined;
  }

  /** Starts a wait; returns its outcome if it ends immediately. */
  #start(wait: Wait<unknown>): Settled<unknown> | undefined {
    const resume: Resume<unknown> = {
      value: (value) => this.#settle(resume, { ok: true, value }),
      error: (error) => this.#settle(resume, { ok: false, error }),
    };
    this.#wait = resume;
    this.waiting = this.#starting = true;
    this.#early = undefined;
    this.#cancel = wait(resume, this.#clock);
    this.#starting = false;
    // Starting the wait may have killed or interrupted this coroutine itself.
    if (this.done) this.#cancel?.();
    const error = this.#wait && this.#takePending();
    if (!error) return this.#early;
    this.#endWait();
    return error;
  }

  #settle(wait: Resume<unknown>, outcome: Settled<unknown>): void {
    if (this.#wait !== wait) return;
    this.#wait = undefined;
    if (this.stopped) this.#held = outcome;
    else this.#resume(outcome);
  }

  /** Continues at the present instant, after the present piece of work. */
  #resume(outcome: Settled<unknown>): void {
    this.waiting = false;
    if (this.#starting) this.#early = outcome;
    else this.#clock.soon(() => this.go(outcome));
  }

  #endWait(): void {
    this.#wait = undefined;
    this.waiting = false;
    this.#cancel?.();
  }

  interrupt(error: unknown): void {
    if (!this.#wait || this.#starting || this.stopped) {
      this.#pending.push(error);
      return;
    }
    this.#endWait();
    this.#resume({ ok: false, error });
  }

  stop(): void {
    this.stopped = true;
  }

  continue(): void {
    this.stopped = false;
    const held = this.#held;
    this.#held = undefined;
    if (held) this.#resume(held);
    else if (this.#wait && this.#pending.length > 0) this.interrupt(this.#pending.shift());
  }

  kill(): void {
    if (this.done) return;
    this.done = true;
    this.#wait = undefined;
    this.#cancel?.();
  }
}
