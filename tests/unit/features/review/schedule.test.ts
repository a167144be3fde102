import { afterEach, describe, expect, test, vi } from 'vitest';
import { scheduleOf, withAttempt } from '../../../../src/features/review/model/schedule.ts';
import { hintLevels } from '../../../../src/lessons/model/hints.ts';
import {
  dayOf,
  mergeHistories,
  parseHistory,
  type Attempt,
  type History,
} from '../../../../src/client/storage/review-history.ts';

afterEach(() => vi.unstubAllEnvs());

/** The date of the nth day of 2026. */
const day = (n: number): string => new Date(Date.UTC(2026, 0, n)).toISOString().slice(0, 10);
const solved = (hints = 0): Attempt => ({ hints, solved: true });

/** The intervals of a learner who solves a task whenever it is due, with these numbers of hints. */
function intervals(...hints: number[]): number[] {
  let history: History = { days: {} };
  let now = 1;
  return hints.map((each) => {
    history = withAttempt(history, day(now), solved(each));
    const { dueIn } = scheduleOf(history, day(now));
    now += dueIn;
    return dueIn;
  });
}

describe('intervals', () => {
  /** Due on day 15, after an interval of eight days. */
  const known: History = { days: { [day(1)]: solved(), [day(3)]: solved(), [day(7)]: solved() } };

  test('double without help, up to a limit', () => {
    expect(intervals(0, 0, 0, 0, 0, 0, 0)).toEqual([2, 4, 8, 16, 32, 64, 64]);
  });

  test('are halved by a hint, and start over after the solution', () => {
    expect(intervals(1, 0, 0, 0, 2, 0, hintLevels, 0)).toEqual([1, 2, 4, 8, 4, 8, 1, 2]);
  });

  test('early practice can bring a task closer, but never postpones it', () => {
    const dueAfter = (n: number, hints: number): number =>
      n + scheduleOf(withAttempt(known, day(n), solved(hints)), day(n)).dueIn;
    expect([dueAfter(8, 0), dueAfter(8, 1), dueAfter(8, hintLevels), dueAfter(14, 1)]).toEqual([15, 12, 9, 15]);
  });

  test('a task that the learner gave up on stays due', () => {
    const history = withAttempt(known, day(15), { hints: hintLevels, solved: false });
    expect(scheduleOf(history, day(16))).toEqual({ dueIn: -1, hints: hintLevels, isReviewedToday: false });
    expect(scheduleOf(withAttempt(history, day(16), solved()), day(16)).dueIn).toBe(2);
  });

  test('hints count until the task is solved, also across a reload', () => {
    const hinted = withAttempt({ days: {} }, day(1), { hints: 1, solved: false });
    const done = withAttempt(hinted, day(1), solved());
    expect(done.days).toEqual({ [day(1)]: solved(1) });
    expect(withAttempt(done, day(1), solved(hintLevels))).toEqual(done);
  });
});

describe('days', () => {
  test.each([
    ['Asia/Seoul', '2026-03-08T15:00Z', '2026-03-09'],
    ['Asia/Seoul', '2026-03-08T14:59Z', '2026-03-08'],
    ['America/Los_Angeles', '2026-03-09T06:59Z', '2026-03-08'],
    ['America/Los_Angeles', '2026-11-02T07:59Z', '2026-11-01'],
  ])('in %s, %s is on %s', (zone, time, expected) => {
    vi.stubEnv('TZ', zone);
    expect(dayOf(new Date(time))).toBe(expected);
  });

  test.each([
    ['2026-03-07', '2026-03-09'],
    ['2026-10-31', '2026-11-02'],
  ])('daylight saving time between %s and %s changes nothing', (from, to) => {
    vi.stubEnv('TZ', 'America/Los_Angeles');
    expect(scheduleOf({ days: { [from]: solved() } }, to).dueIn).toBe(0);
  });

  test('a review still counts after travelling back into yesterday', () => {
    expect(scheduleOf({ days: { [day(2)]: solved() } }, day(1))).toMatchObject({ dueIn: 3, isReviewedToday: true });
  });

  test('a review under a clock that was far ahead does not hide the task', () => {
    const history = { days: { [day(1)]: solved(), [day(900)]: solved() } };
    expect(scheduleOf(history, day(3))).toMatchObject({ dueIn: 0, isReviewedToday: false });
  });

  test('solving a task in its lesson is not one of the day’s reviews', () => {
    expect(scheduleOf({ learned: day(1), days: { [day(1)]: solved() } }, day(1)).isReviewedToday).toBe(false);
  });
});

test.each([undefined, '', '{"days":', 'null', '7', '[]', '{"days":"abc","learned":3}'])('%s is no history', (text) => {
  expect(parseHistory(text)).toEqual({ days: {} });
});

test('the valid days of a damaged history are kept', () => {
  const damaged = { '2026-13-45': solved(), [day(2)]: null, [day(3)]: solved(9), [day(4)]: { hints: 1 } };
  const days = { [day(1)]: solved() };
  expect(parseHistory(JSON.stringify({ days: { ...days, ...damaged } }))).toEqual({ days });
});

test('histories merge in any order, and merging again changes nothing', () => {
  const one = { learned: day(2), days: { [day(2)]: solved(), [day(4)]: { hints: 2, solved: false } } };
  const other = { learned: day(1), days: { [day(1)]: solved(1), [day(4)]: solved() } };
  const both = { learned: day(1), days: { [day(1)]: solved(1), [day(2)]: solved(), [day(4)]: solved(2) } };
  expect([mergeHistories(one, other), mergeHistories(other, one), mergeHistories(both, one)]).toEqual([
    both,
    both,
    both,
  ]);
});
