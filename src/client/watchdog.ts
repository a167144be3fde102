import { signal } from '@preact/signals-core';
import type { Micros } from './phase.ts';

/** Seconds without an answer until the learner is told, and until a learner who has chosen to wait is told again. */
const [patience, longerPatience] = [5, 30];
/** Milliseconds between two checks. After a longer gap, the page itself was asleep or too busy to receive messages. */
const [interval, longGap] = [1000, 2500];

/** What the watchdog learns at each check. */
export interface Pulse {
  /** The number of messages from the emulator so far; 0 while it is being downloaded. */
  readonly messageCount: number;
  readonly now: Micros;
  /** Whether a replay or a preparation is under way, so that the lab's clock must advance. */
  readonly isBusy: boolean;
  /** Whether silence means nothing at the moment, because the tab is hidden or the lab has failed. */
  readonly isExcused: boolean;
}

/**
 * Notices an emulator that no longer answers or makes progress. A command can keep it so busy that it does not even
 * react to Ctrl-C. The watchdog counts checks instead of reading a clock, because a sleeping tab makes no checks.
 */
export class Watchdog {
  /** The emulator has not answered for a while. */
  readonly isSilent = signal(false);
  /** The emulator answers, but a replay or a preparation makes no progress. */
  readonly isStuck = signal(false);
  readonly #ping: () => Pulse;
  readonly #recover: () => boolean;
  #timer: ReturnType<typeof setInterval> | undefined;
  #last = { messageCount: 0, now: 0, checkedAt: 0 };
  #silentChecks = 0;
  #stuckChecks = 0;

  /**
   * @param ping asks the emulator for a message, and reports the state so far
   * @param recover called on silence; returns whether the problem could be solved without asking the learner
   */
  constructor(ping: () => Pulse, recover: () => boolean) {
    this.#ping = ping;
    this.#recover = recover;
  }

  start(): void {
    this.#last.checkedAt = performance.now();
    this.#timer = setInterval(() => this.#check(), interval);
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  /** The learner has chosen to wait for the emulator. */
  keepWaiting(): void {
    this.isSilent.value = false;
    this.#silentChecks = patience - longerPatience;
  }

  /** Gives a new run a fresh chance. */
  clear(): void {
    this.isSilent.value = this.isStuck.value = false;
    this.#silentChecks = this.#stuckChecks = 0;
  }

  #check(): void {
    const { messageCount, now, isBusy, isExcused } = this.#ping();
    const checkedAt = performance.now();
    const last = this.#last;
    this.#last = { messageCount, now, checkedAt };
    const hasAnswered = messageCount !== last.messageCount;
    if (hasAnswered) this.isSilent.value = false;
    if (hasAnswered || messageCount === 0 || isExcused || checkedAt - last.checkedAt > longGap) this.#silentChecks = 0;
    else if (++this.#silentChecks === patience) {
      if (this.#recover()) this.#silentChecks = 0;
      else this.isSilent.value = true;
    }
    this.#stuckChecks = isBusy && hasAnswered && !isExcused && now === last.now ? this.#stuckChecks + 1 : 0;
    this.isStuck.value = this.#stuckChecks >= patience;
  }
}
