import { expect, test } from 'vitest';
import type { LabPage } from '../../../../../src/ui/lab/lab-page.ts';
import { expectsRecall } from '../../../../../src/ui/lab/pointing/withheld.ts';

test.each([
  [{}, {}, false, false],
  [{ kind: 'guide' }, {}, false, false],
  [{}, { own: true }, false, true],
  [{}, { own: true }, true, false],
  [{}, { unaided: true }, false, true],
  [{ project: {} }, {}, false, true],
  [{ kind: 'challenge' }, {}, true, true],
  [{ kind: 'review' }, {}, false, true],
  [{ kind: 'incident' }, {}, false, true],
])('in a lesson %j at a step %j (solved: %j), recall is expected: %j', (lesson, step, isSolved, isExpected) => {
  const runner = {
    lesson: { ...lesson, steps: [{ id: 'a', ...step }] },
    progress: { isSolved: () => isSolved },
    shownStep: 'a',
  };
  expect(expectsRecall({ lesson: runner } as unknown as LabPage)).toBe(isExpected);
});
