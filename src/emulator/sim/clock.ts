import { Budget } from './budget.ts';
import type { Micros } from './time.ts';
import type { Trace } from './trace.ts';

/** Cancels something scheduled or subscribed. Has no effect when that is already over. */
export type Cancel = () => void;

interface Timer {
  at: Micros;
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

  /** Runs `work` after `delay` microseconds (fractions are rounded up, negative counts as 0). */
  after(delay: Micros, work: () => void): Cancel {
    return this.at(this.#now + Math.max(0, Math.ceil(delay)), work);
  }

  /** Runs `work` at an instant; one in the past counts as now. */
  at(time: Micros, work: () => void): Cancel {
    // Work scheduled at NaN would never run, and would block all work after it.
    if (Number.isNaN(time)) throw new RangeError('work scheduled at NaN');
    const timer: Timer = { at: Math.max(time, this.#now), seq: this.#seq++, run: this.trace?.bind(work) ?? work };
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
