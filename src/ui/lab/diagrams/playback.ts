import { signal } from '@preact/signals';
import type { FastEvent } from '../map/model/picture.ts';

/** Milliseconds for each step: as an event happens, and when the learner asks to see it again. */
const [usualStep, slowStep] = [1400, 3600];

type Pace = 'usual' | 'slow';

/** Shows an event that took an instant one step at a time. The lab goes on meanwhile. */
export class Playback {
  stepTime = usualStep;
  readonly #now = signal<{ readonly id: string; readonly step: number; readonly pace: Pace } | undefined>(undefined);
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Whether the learner has asked for the event that is being played. */
  get isRepeating(): boolean {
    return this.#now.value?.pace === 'slow';
  }

  /** The step that is shown, counted from 1. Undefined unless this event is being played. */
  stepOf(event: FastEvent | undefined): number | undefined {
    const now = this.#now.value;
    return now && now.id === event?.id && now.step <= event.steps.length ? now.step : undefined;
  }

  play({ id, steps }: FastEvent, pace: Pace): void {
    this.stop();
    this.stepTime = pace === 'slow' ? slowStep : usualStep;
    const show = (step: number): void => {
      this.#now.value = step <= steps.length ? { id, step, pace } : undefined;
      if (step <= steps.length) this.#timer = setTimeout(() => show(step + 1), this.stepTime);
    };
    show(1);
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#now.value = undefined;
  }
}
