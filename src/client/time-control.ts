import { signal } from '@preact/signals-core';

const fastForwardRate = 100;

/** How fast the learner wants time to pass in the lab. */
export class TimeControl {
  readonly #speed = signal(1);
  readonly #isPaused = signal(false);
  readonly #isFastForwarding = signal(false);
  #isHidden = false;
  readonly #onChange: () => void;

  constructor(onChange: () => void) {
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

  /** Sets the speed, and lets time run. */
  setSpeed(speed: number): void {
    this.#speed.value = speed;
    this.setPaused(false);
  }

  /** Returns to normal speed. A paused lab stays paused. */
  resetSpeed(): void {
    this.#speed.value = 1;
    this.setFastForwarding(false);
  }

  setPaused(isPaused: boolean): void {
    this.#isPaused.value = isPaused;
    if (isPaused) this.#isFastForwarding.value = false;
    this.#onChange();
  }

  setFastForwarding(isOn: boolean): void {
    this.#isFastForwarding.value = isOn;
    if (isOn) this.#isPaused.value = false;
    this.#onChange();
  }

  setHidden(isHidden: boolean): void {
    this.#isHidden = isHidden;
    this.#onChange();
  }
}
