import { expect, test } from 'vitest';
import { addedOutage } from '../../../../../src/features/on-call/model/debrief/added-outage.ts';
import type { ActivityEvent } from '../../../../../src/features/on-call/model/debrief/debrief.ts';

const second = 1_000_000;

/** With one command at 0:15. Each number is the failures among a period's ten requests. */
function outageOf(failures: number[], effect: 'looked' | 'changed' = 'changed') {
  const activity = { kind: 'command', at: 15 * second, effect, host: 'swarm-manager', text: '' } as const;
  const event: ActivityEvent = { kind: 'activity', at: activity.at, activity, impact: undefined, revealed: [] };
  const periods = failures.map((failed, i) => ({ from: i * 5 * second, requests: 10, failed }));
  return addedOutage({ events: [event], periods, pagedAt: 0 });
}

test('a repair that takes the site down first is reported, although the failures then stop', () => {
  expect(outageOf([3, 3, 3, 4, 10, 10, 10, 0, 0])).toEqual({
    kind: 'outage',
    from: 20 * second,
    length: 15 * second,
    before: 0.3,
    during: 1,
  });
});

test("noise, and a rise that follows no change, aren't held against the learner", () => {
  expect(outageOf([3, 3, 3, 7, 2, 7, 0])).toBeUndefined();
  expect(outageOf([3, 3, 3, 10, 10, 10], 'looked')).toBeUndefined();
});
