import type { Lab } from '../../lab/index.ts';
import { runProbes } from '../../lab/run/probe.ts';
import type { Step } from '../model/schema.ts';
import { CaptionTracker } from './captions.ts';

export interface CaptionWatch {
  /** The IDs of the captions that haven't shown so far. */
  readonly unshown: () => string[];
  readonly stop: () => void;
}

/** Watches the captions of a step that has just begun in a lab of this thread. */
export function watchCaptions(lab: Lab, step: Step): CaptionWatch {
  const unshown = new Set(step.captions?.map(({ id }) => id));
  const tracker = new CaptionTracker(step, lab.view());
  const look = (): void => {
    if (unshown.size === 0) return;
    tracker.update(lab.view());
    for (const { probes, resolve } of tracker.polling?.due() ?? []) {
      // Probes that only read never pause.
      const { done, value } = runProbes(lab, probes).next();
      resolve(done ? value : undefined);
      tracker.update(lab.view());
    }
    if (tracker.current) unshown.delete(tracker.current.id);
  };
  look();
  const stop = lab.output.subscribe(({ type }) => {
    // A solution goes on at once, whereas a learner would leave time for the next probe.
    if (type === 'exec.done') tracker.polling?.noteInput();
    if (type === 'patch' || type === 'exec.done') look();
  });
  return {
    stop,
    unshown: () => {
      look();
      return [...unshown];
    },
  };
}
