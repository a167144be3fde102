import { signal } from '@preact/signals-core';
import type { Micros } from './phase.ts';

const fastForwardRate = 100;

/** Why the clock mustn't rest. `page`: it doesn't show rests, or times the learner; `learner`: they've asked for it. */
type ReasonToRun = 'page' | 'learner';

/** How fast the learner wants time to pass in the lab. */
export class TimeControl {
  readonly #speed = signal(1);
  readonly #isPaused = signal(false);
  readonly #isFastForwarding = signal(false);
  #skipEnd: Micros | undefined;
  #isHidden = false;
  #isAwaited = false;
  readonly #reasonsToRun = new Set<ReasonToRun>(['page']);
  readonly #onChange: () => void;
  readonly #onRestChange: () => void;

  constructor(onChange: () => void, onRestChange: () => void) {
    this.#onRestChange = onRestChange;
    this.#onChange = onChange;
  }

  /** The chosen speed. Pausing does not change it. */
  get speed(): number {
    return this.#speed.value;
  }

  get isPaused(): boolean {
    return this.#isPaused.value;
  }

  get isFastForwarding(): boolean {
    return this.#isFastForwarding.value;
  }

  get isHidden(): boolean {
    return this.#isHidden;
  }

  /** Virtual time per real time. Time stops in a hidden tab, so that the learner misses nothing. */
  get rate(): number {
    if (this.#isFastForwarding.peek()) return fastForwardRate;
    return this.#isPaused.peek() || this.#isHidden ? 0 : this.#speed.peek();
  }

  /** The time beyond which a fast-forward mustn't go, even if the page is too busy to end it. */
  get skipEnd(): Micros | undefined {
    return this.#isFastForwarding.peek() ? this.#skipEnd : undefined;
  }

  /** Whether time may stop while the learner does nothing. All time that passes has to be replayed, for every test and reload. */
  get mayRest(): boolean {
    return this.#reasonsToRun.size === 0;
  }

  keepRunning(reason: ReasonToRun, applies: boolean): void {
    const before = this.mayRest;
    this.#reasonsToRun[applies ? 'add' : 'delete'](reason);
    if (this.mayRest !== before) this.#onRestChange();
  }

  /** Whether a check is waiting for time to pass, which postpones a rest. */
  get isAwaited(): boolean {
    return this.#isAwaited;
  }

  setAwaited(isAwaited: boolean): void {
    if (isAwaited === this.#isAwaited) return;
    this.#isAwaited = isAwaited;
    this.#onRestChange();
  }

  /** Sets the speed, and lets time run. */
  setSpeed(speed: number): void {
    this.#speed.value = speed;
    this.setPaused(false);
  }

  /** Returns to normal speed, with its rests. A paused lab stays paused. */
  resetSpeed(): void {
    this.keepRunning('learner', false);
    this.#speed.value = 1;
    this.setFastForwarding(false);
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused.value = isPaused;
    if (isPaused) this.#isFastForwarding.value = false;
    this.#onChange();
  }

  setFastForwarding(isOn: boolean, until?: Micros): void {
    this.#skipEnd = until;
    this.#isFastForwarding.value = isOn;
    if (isOn) this.#isPaused.value = false;
    this.#onChange();
  }

  setHidden(isHidden: boolean): void {
    this.#isHidden = isHidden;
    this.#onChange();
  }
}
