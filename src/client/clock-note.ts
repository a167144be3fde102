import { effect, signal } from '@preact/signals-core';
import type { LabController } from './controller.ts';
import { isByLearner } from './script.ts';

/** Nobody is misled by a rest of fewer milliseconds. */
const shortestRest = 3000;

/** Tells of time that the lab has missed, or skipped without anything to show for it. */
export class ClockNote {
  /** The length is in milliseconds. Undefined once the learner has gone on to a second command or action. */
  readonly current = signal<{ readonly kind: 'rested' | 'skippedIdly'; readonly length: number } | undefined>(
    undefined,
  );
  #moves = 0;

  constructor(lab: Pick<LabController, 'clock' | 'eachRun' | 'time'>) {
    let began: number | undefined;
    effect(() => {
      const clock = lab.clock.value;
      // Whoever fast-forwards is making up for the rest.
      if (lab.time.isFastForwarding) {
        began = undefined;
        return this.dismiss();
      }
      // The date also counts the time for which the computer was asleep.
      if (clock?.isResting) began ??= Date.now();
      if (began === undefined || !clock?.rate) return;
      const length = Date.now() - began;
      began = undefined;
      if (length >= shortestRest) this.show('rested', length);
    });
    lab.eachRun((run) => {
      began = undefined;
      this.dismiss();
      const noteMove = (): void => void (++this.#moves > 1 && this.dismiss());
      run.on('message', ({ type }) => type === 'command' && noteMove());
      run.on('line', (line) => isByLearner(line) && line.input.type !== 'terminal.input' && noteMove());
    });
  }

  show(kind: 'rested' | 'skippedIdly', length: number): void {
    this.#moves = 0;
    this.current.value = { kind, length };
  }

  dismiss(): void {
    this.current.value = undefined;
  }
}
