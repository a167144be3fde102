import { effect, signal } from '@preact/signals-core';
import type { LabController } from './controller.ts';

/** Nobody is misled by a rest of fewer milliseconds. */
const shortest = 3000;

/** Remembers how long a lab's clock rested, since that time is missing from the output of the next command. */
export class LastRest {
  /** In real milliseconds. Undefined once the learner has gone on to a second command, or to another run. */
  readonly length = signal<number | undefined>(undefined);

  constructor(lab: Pick<LabController, 'clock' | 'eachRun'>) {
    let began: number | undefined;
    let commands = 0;
    effect(() => {
      const clock = lab.clock.value;
      // The date also counts the time for which the computer was asleep.
      if (clock?.isResting) began ??= Date.now();
      if (began === undefined || !clock?.rate) return;
      const length = Date.now() - began;
      began = undefined;
      if (length < shortest) return;
      commands = 0;
      this.length.value = length;
    });
    lab.eachRun((run) => {
      began = undefined;
      this.dismiss();
      run.on('message', ({ type }) => type === 'command' && ++commands > 1 && this.dismiss());
    });
  }

  dismiss(): void {
    this.length.value = undefined;
  }
}
