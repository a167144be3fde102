import { batch, computed, signal, type Signal } from '@preact/signals';
import type { Micros } from '../../client/phase.ts';
import type { RecordedRun } from '../../client/player/recorded-run.ts';
import type { WhyQuestion } from '../../lab/why/types.ts';
import { Playback } from '../lab/diagrams/playback.ts';
import type { Stage } from '../lab/diagrams/stage.ts';
import { createPalette } from '../lab/map/model/services.ts';
import type { Locale, Messages } from '../words/index.ts';
import { commonWords } from '../words/sections/common.ts';

export interface PlayerOptions {
  readonly locale: Locale;
  /** The moment that it shows first, and from which it plays again. By default, the recording's start. */
  readonly startAt?: Micros;
  /** Microseconds of the recording for each real one. */
  readonly speed?: number;
  /** Answers a question about the moment that is shown. Without it, there are no Why? buttons. */
  readonly onWhy?: (question: WhyQuestion) => void;
}

/** Milliseconds between two pictures while it plays. Dots move by themselves. */
const drawEvery = 60;
/** A hidden tab gets no frames, and that time mustn't count. */
const longestFrame = 250;

/** Plays a recording. It needs no emulator. */
export class Player implements Stage {
  readonly isReady = true;
  readonly locale: Locale;
  readonly subject = signal<string | undefined>(undefined);
  readonly pointed: Stage['pointed'] = signal();
  readonly playback = new Playback();
  readonly palette = createPalette();
  readonly why: Stage['why'];
  readonly clock = computed(() => ({ now: this.at, rate: this.isPlaying && !this.isWaiting ? this.#speed.value : 0 }));
  readonly #run: Signal<RecordedRun>;
  readonly #at: Signal<Micros>;
  /** From the recording's start to where playing begins. */
  readonly #leadIn: Micros;
  readonly #speed: Signal<number>;
  /** The request for the next frame, while it plays. */
  #frame: number | undefined;
  readonly #isPlaying = signal(false);
  readonly #jumps = signal(0);
  /** While a moment of History is shown as the cluster: the moment that History showed. */
  readonly #leftHistoryAt = signal<Micros | undefined>(undefined);

  constructor(run: RecordedRun, { locale, startAt = run.from, speed = 1, onWhy }: PlayerOptions) {
    this.locale = locale;
    this.why = onWhy && { ask: onWhy };
    this.#run = signal(run);
    this.#at = signal(startAt);
    this.#leadIn = startAt - run.from;
    this.#speed = signal(speed);
    this.load(run);
  }

  get t(): Messages {
    return commonWords[this.locale];
  }

  get run(): RecordedRun {
    return this.#run.value;
  }

  get at(): Micros {
    return this.#at.value;
  }

  get isPlaying(): boolean {
    return this.#isPlaying.value;
  }

  get isAtEnd(): boolean {
    return this.run.isComplete && this.at >= this.run.until;
  }

  /** Whether it was sent to a moment that its recording has yet to reach. */
  get isWaiting(): boolean {
    return this.at > this.run.recordedUntil;
  }

  setSpeed(speed: number): void {
    this.#speed.value = speed;
  }

  /** The number of seeks so far. A picture may be rearranged whenever it changes. */
  get layoutKey(): number {
    return this.#jumps.value;
  }

  /** Whether the viewer has pressed a moment of History, to see the cluster then. */
  get isShowingMoment(): boolean {
    return this.#leftHistoryAt.value !== undefined;
  }

  /** Shows another recording, as far from its end as it was from that of the present one. */
  load(run: RecordedRun): void {
    const shift = run.until - this.run.until;
    for (const view of run.views) this.palette.learn(view);
    batch(() => {
      this.#run.value = run;
      if (this.#leftHistoryAt.value !== undefined) this.#leftHistoryAt.value += shift;
      this.seek(this.at + shift);
    });
  }

  /** Goes on with more of the same recording. */
  extend(run: RecordedRun): void {
    const { recordedUntil } = this.#run.peek();
    for (const view of run.views) if (view.clock.now >= recordedUntil) this.palette.learn(view);
    this.#run.value = run;
  }

  seek(at: Micros): void {
    this.#jumpTo(Math.max(at, this.run.from));
  }

  #jumpTo(at: Micros): void {
    const { since, until } = this.run;
    batch(() => {
      this.playback.stop();
      this.#at.value = Math.min(Math.max(at, since), until);
      this.#jumps.value++;
    });
  }

  /** At the end, it starts over. */
  play(): void {
    if (this.isPlaying) return;
    if (this.isAtEnd || this.at < this.run.from) this.seek(this.run.from + this.#leadIn);
    this.#isPlaying.value = true;
    let drawnAt: number | undefined;
    const onFrame = (time: number): void => {
      this.#frame = requestAnimationFrame(onFrame);
      const passed = time - (drawnAt ??= time);
      if (passed < drawEvery) return;
      drawnAt = time;
      const step = Math.round(1000 * this.#speed.value * Math.min(passed, longestFrame));
      if (!this.isWaiting) this.#at.value = Math.min(this.at + step, this.run.recordedUntil);
      if (this.isAtEnd) this.pause();
    };
    this.#frame = requestAnimationFrame(onFrame);
  }

  pause(): void {
    if (this.#frame !== undefined) cancelAnimationFrame(this.#frame);
    this.#frame = undefined;
    this.#isPlaying.value = false;
  }

  showMoment(at: Micros, service: string): void {
    batch(() => {
      this.pause();
      this.#leftHistoryAt.value = this.at;
      this.subject.value = service;
      this.#jumpTo(at);
    });
  }

  backToHistory(): void {
    batch(() => {
      this.pause();
      this.seek(this.#leftHistoryAt.value ?? this.at);
      this.#leftHistoryAt.value = undefined;
    });
  }
}
