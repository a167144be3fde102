import { expect, test } from 'vitest';
import type { Wait } from '../../../../src/lessons/model/schema.ts';
import { timeUsedBy } from '../../../../src/ui/lab/time/step-time.ts';

const wait = { until: {} } as Wait;

test('a step uses the clock if it waits, and the timeline if it introduces it', () => {
  expect(timeUsedBy(undefined)).toBeUndefined();
  expect(timeUsedBy({ solution: ['docker ps'], introduces: ['power'] })).toBeUndefined();
  expect(timeUsedBy({ solution: ['docker ps', wait] })).toBe('clock');
  expect(timeUsedBy({ solution: [wait], introduces: ['timeline'] })).toBe('timeline');
});
