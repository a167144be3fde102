import { Budget, type Account } from './budget.ts';
import type { Micros } from './time.ts';
import type { Trace } from './trace.ts';

/*
 * Virtual time, and everything that waits in it: the clock with its queue of events, coroutines that run on it, and
 * lists of listeners.
 */

/** Cancels something scheduled or subscribed. Has no effect when that is already over. */
export type Cancel = () => void;

interface Timer {
  at: Micros;
  readonly setAt: Micros;
  readonly isCountdown: boolean;
  seq: number;
  run: (() => void) | undefined;
}

interface Ready {
  readonly run: () => void;
  next: Ready | undefined;
}

/** A real import that virtual time waits for (see `load`). It stays open until an attempt has succeeded. */
export interface Hold {
  start: () => PromiseLike<unknown>;
  resolve: (value: unknown) => void;
}

/**
 * The only source of time below the site. Work is ordered by (time, sequence); `soon` work runs before any timer, first
 * come, first served, and takes no time. Nothing runs by itself: a driver calls `step` or `advance`.
 */
export class Clock {
  readonly trace: Trace | undefined;
  /** A value that belongs to the running coroutine. The coroutines that it starts inherit it, but timers don't. */
  readonly context: {
    current: object | undefined;
    /** Called before a coroutine continues, with its value. It must not affect the lab. */
    onResume?: (value: object | undefined) => void;
  };
  readonly budget: Budget;
  #now: Micros;
  #seq = 0;
  /** The ends of the queue of `soon` work. */
  #firstReady: Ready | undefined;
  #lastReady: Ready | undefined;
  #timers: Timer[] = [];
  #holds: Hold[] = [];
  #steps = 0;
  #skipped: Micros = 0;

  /** @param start the first instant, microseconds since the Unix epoch */
  constructor(start: Micros, trace?: Trace, context: Clock['context'] = { current: undefined }, budget = new Budget()) {
    this.budget = budget;
    this.context = context;
    this.trace = trace;
    this.#now = start;
  }

  /** The present instant, microseconds since the Unix epoch. */
  get now(): Micros {
    return this.#now;
  }

  /** The same instant on a clock that is never set: for measuring spans (CLOCK_MONOTONIC). */
  get steady(): Micros {
    return this.now - this.#skipped;
  }

  /** The number of pieces of work that have run, which measures the cost of replaying a script. */
  get steps(): number {
    return this.#steps;
  }

  /** Runs `work` at the present instant, after the piece of work under way. */
  soon(work: () => void): void {
    const ready: Ready = { run: this.trace?.bind(work) ?? work, next: undefined };
    if (this.#lastReady) this.#lastReady.next = ready;
    else this.#firstReady = ready;
    this.#lastReady = ready;
  }

  /**
   * Runs `work` after `delay` microseconds (fractions are rounded up, negative counts as 0).
   * @param isCountdown marks a round of a loop that leads up to something, as when a health check is failing. A page's
   * clock doesn't rest meanwhile
   */
  after(delay: Micros, work: () => void, isCountdown = false): Cancel {
    return this.at(this.#now + Math.max(0, Math.ceil(delay)), work, isCountdown);
  }

  /** Runs `work` at an instant; one in the past counts as now. */
  at(time: Micros, work: () => void, isCountdown = false): Cancel {
    // Work scheduled at NaN would never run, and would block all work after it.
    if (Number.isNaN(time)) throw new RangeError('work scheduled at NaN');
    const setAt = this.#now;
    const timer: Timer = {
      at: Math.max(time, setAt),
      setAt,
      isCountdown,
      seq: this.#seq++,
      run: this.trace?.bind(work) ?? work,
    };
    push(this.#timers, timer);
    return () => {
      timer.run = undefined;
    };
  }

  /** The instant of the next piece of work; undefined when nothing is scheduled. */
  next(): Micros | undefined {
    if (this.#firstReady) return this.#now;
    while (this.#timers[0] && !this.#timers[0].run) pop(this.#timers);
    return this.#timers[0]?.at;
  }

  /** The timers that will fire up to an instant, unless they're cancelled. */
  timersDueBy(time: Micros): Pick<Timer, 'setAt' | 'isCountdown'>[] {
    return this.#timers.filter(({ at, run }) => run && at <= time);
  }

  /** Runs one piece of work due at or before `limit`. False: nothing is due, or a hold is open. */
  step(limit: Micros = Infinity): boolean {
    if (this.#holds.length > 0) return false;
    const next = this.next();
    if (next === undefined || next > limit) return false;
    this.#steps++;
    const ready = this.#firstReady;
    if (ready) {
      this.#firstReady = ready.next;
      if (!ready.next) this.#lastReady = undefined;
      ready.run();
      return true;
    }
    const timer = pop(this.#timers) as Timer;
    this.#now = timer.at;
    timer.run?.();
    return true;
  }

  /**
   * Runs everything due up to and including `until`, then sets the time to `until`. `stop` is called after each piece of work
   * and may end the run early, for example when a slice of real time is used up.
   */
  advance(until: Micros, stop?: () => boolean): 'reached' | 'held' | 'stopped' {
    while (this.step(until)) if (stop?.()) return 'stopped';
    if (this.#holds.length > 0) return 'held';
    this.#now = Math.max(this.#now, until);
    return 'reached';
  }

  /** Moves the date forward without running anything. Scheduled work is postponed by as much. */
  skip(span: Micros): void {
    this.#now += span;
    this.#skipped += span;
    for (const timer of this.#timers) timer.at += span;
  }

  /** Opens a hold: no work runs until it is released. */
  hold(hold: Hold): void {
    this.#holds.push(hold);
  }

  /** The open holds: the driver awaits each `start()`, resolves the hold, then calls `release`. */
  get holds(): readonly Hold[] {
    return this.#holds;
  }

  /** Ends the given holds, or all; call it after resolving them. Holds that were opened in the meantime stay open. */
  release(settled: readonly Hold[] = this.#holds): void {
    this.#holds = this.#holds.filter((hold) => !settled.includes(hold));
  }
}

const before = (a: Timer, b: Timer): boolean => a.at < b.at || (a.at === b.at && a.seq < b.seq);

function push(heap: Timer[], timer: Timer): void {
  let i = heap.length;
  heap.push(timer);
  while (i > 0) {
    const parent = (i - 1) >> 1;
    if (!before(timer, heap[parent] as Timer)) break;
    heap[i] = heap[parent] as Timer;
    i = parent;
  }
  heap[i] = timer;
}

function pop(heap: Timer[]): Timer | undefined {
  const top = heap[0];
  const last = heap.pop();
  if (!last || heap.length === 0) return top;
  let i = 0;
  for (;;) {
    let child = 2 * i + 1;
    if (child >= heap.length) break;
    if (child + 1 < heap.length && before(heap[child + 1] as Timer, heap[child] as Timer)) child++;
    if (!before(heap[child] as Timer, last)) break;
    heap[i] = heap[child] as Timer;
    i = child;
  }
  heap[i] = last;
  return top;
}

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
export function* sleep(clock: Clock, span: Micros, isCountdown = false): Co<void> {
  yield (resume) => clock.after(span, resume.value as () => void, isCountdown);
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

/** A part of the emulator that is loaded when it is first used: `() => import('./part.ts')`. */
export type Part<Module> = () => PromiseLike<Module>;

/** Loaded modules, by their part. */
const fetched = new WeakMap<Part<unknown>, { readonly module: unknown }>();

/** Marks a part as loaded, for tests and measurements that drive a clock without awaiting anything. */
export function provide<Module>(part: Part<Module>, module: Module): void {
  fetched.set(part, { module });
}

/**
 * Loads a part. Virtual time stops until the driver has the module, however long that takes, so a program never sees a
 * download fail. Whether the part was already loaded has no effect on the time and order of later events either. A script
 * therefore gives the same results in every process and on every network.
 */
export function* load<Module>(part: Part<Module>): Co<Module> {
  return yield* wait<Module>((resume, clock) => {
    if (!fetched.has(part)) clock.hold({ start: part, resolve: (module) => fetched.set(part, { module }) });
    clock.soon(() => resume.value(fetched.get(part)?.module as Module));
    return undefined;
  });
}

/** A coroutine function whose code is loaded when it is first called: the export `name` of a part. */
export function lazy<Module, Name extends keyof Module>(part: Part<Module>, name: Name): Module[Name] {
  return function* (...args: unknown[]): Co<unknown> {
    const module = yield* load(part);
    return yield* (module[name] as (...args: unknown[]) => Co<unknown>)(...args);
  } as Module[Name];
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
