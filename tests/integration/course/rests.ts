import { vi } from 'vitest';
import { isChange, Quiet } from '../../../src/lab/run/quiet.ts';
import type { Step } from '../../../src/lessons/index.ts';
import type { LocalLab } from '../../../src/lessons/run/local-lab.ts';
import { timeNeedsOf } from '../../../src/lessons/run/time-needs.ts';

/**
 * Watches a step being solved. The function that it returns tells whether anything happened by itself at a time when a
 * page's clock would have been resting. A learner would have waited for that in vain.
 */
export function watchForStall(local: LocalLab, step: Step): () => boolean {
  const { lab } = local;
  const [quiet, needsTime] = [new Quiet(lab), timeNeedsOf(step.checks)];
  let [isResting, hasStalled] = [false, false];
  lab.output.subscribe((message) => {
    isResting &&= message.type !== 'script.line';
    hasStalled ||= isResting && isChange(message);
  });
  const advance = lab.advance.bind(lab);
  const spy = vi.spyOn(lab, 'advance').mockImplementation((until, stop) => {
    const came = advance(until, stop);
    spy.mockClear();
    if (came !== 'reached') return came;
    const isWaiting = needsTime(local.tracker.standing.verdicts, lab.now);
    if (quiet.isQuiet() && !isWaiting) isResting = true;
    return came;
  });
  return () => {
    spy.mockRestore();
    return hasStalled || isResting;
  };
}
