import { vi } from 'vitest';
import { RestRule } from '../../../src/lab/run/rest-rule.ts';
import type { Step } from '../../../src/lessons/index.ts';
import type { LocalLab } from '../../../src/lessons/run/local-lab.ts';
import { timeNeedsOf } from '../../../src/lessons/run/time-needs.ts';

/**
 * Watches a step being solved. The function that it returns tells whether a page's clock would have come to rest on the
 * way, so that a learner would have waited in vain.
 */
export function watchForStall(local: LocalLab, step: Step): () => boolean {
  const { lab } = local;
  const [rule, needsTime] = [new RestRule(lab), timeNeedsOf(step.checks)];
  let hasRested = false;
  const advance = lab.advance.bind(lab);
  const spy = vi.spyOn(lab, 'advance').mockImplementation((until, stop) => {
    const came = advance(until, stop);
    spy.mockClear();
    if (came !== 'reached') return came;
    rule.isAwaited = needsTime(local.tracker.standing.verdicts);
    hasRested ||= rule.isDue();
    return came;
  });
  return () => {
    spy.mockRestore();
    return hasRested;
  };
}
