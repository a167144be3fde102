import { expect, test } from 'vitest';
import { dailyIncident, isDailyIncident, scheduleStart } from '../../../../src/features/on-call/model/daily.ts';
import { formatIncidentId, parseIncidentId } from '../../../../src/features/on-call/model/id.ts';
import { planIncident } from '../../../../src/features/on-call/model/plan.ts';
import type { IncidentResult } from '../../../../src/features/on-call/model/result.ts';
import { countedDay, streakOf } from '../../../../src/features/on-call/model/streak.ts';

const dayOf = (date: string): number => Date.parse(date) / 86_400_000;
const today = dayOf('2027-01-13');

test('the incidents of past dates never change', () => {
  const week = Array.from({ length: 7 }, (_, i) => formatIncidentId(dailyIncident(dayOf('2026-12-21') + i)));
  expect(week).toMatchInlineSnapshot(`
    [
      "1-easy-1909",
      "1-easy-619940",
      "1-medium-237972",
      "1-medium-856003",
      "1-hard-474035",
      "1-hard-92067",
      "1-medium-710098",
    ]
  `);
});

test('every date has a valid incident of its own, even if the clock is decades off', () => {
  const ids = Array.from({ length: 50_000 }, (_, i) => dailyIncident(i - 1_000));
  expect(new Set(ids.map(({ version, seed }) => `${version} ${seed}`)).size).toBe(ids.length);
  expect(ids.filter((id) => typeof parseIncidentId(formatIncidentId(id)) === 'string')).toEqual([]);
});

test("a day's incident is recognized whichever version generated it", () => {
  expect(isDailyIncident(dailyIncident(today), today)).toBe(true);
  expect(isDailyIncident({ version: 1, difficulty: 'medium', seed: 216636 }, today)).toBe(true);
  expect(isDailyIncident({ ...dailyIncident(today), version: 1 }, today)).toBe(false);
  expect(isDailyIncident({ ...dailyIncident(today), difficulty: 'hard' }, today)).toBe(false);
});

test('no cause comes back within three weeks, even where the schedule begins or starts over', () => {
  const days = Array.from({ length: 800 }, (_, i) => planIncident(dailyIncident(scheduleStart - 21 + i)).causes);
  const repeated = days.slice(21).flatMap((causes, i) =>
    causes.filter((cause) =>
      days
        .slice(i, i + 21)
        .flat()
        .includes(cause),
    ),
  );
  expect(repeated.map(({ id }) => id)).toEqual([]);
});

function resolvedOn(day: number, changes: Partial<IncidentResult> = {}): IncidentResult {
  const outcome = { resolved: true, took: 1, hints: 0 };
  return { id: dailyIncident(day), isFirstTry: true, began: day, ended: day, at: 0, ...outcome, ...changes };
}

test.each([
  ['on its day', {}, today],
  ['with hints', { hints: 3 }, today],
  ['past midnight', { ended: today + 1 }, today],
  ['from a link sent from a time zone ahead', { began: today - 1, ended: today - 1 }, today],
  ['two days later', { ended: today + 2 }, undefined],
  ['starting the next day', { began: today + 1, ended: today + 1 }, undefined],
  ['after seeing the debrief', { isFirstTry: false }, undefined],
  ['by giving up', { resolved: false }, undefined],
])('the day that counts for an incident finished %s', (_, changes, day) => {
  expect(countedDay(resolvedOn(today, changes))).toBe(day);
});

test.each([
  ['nothing resolved', [], 0, false],
  ['three days in a row', [0, -1, -2], 3, false],
  ["today's still open", [-1, -2], 2, false],
  ['a missed day', [0, -2, -3], 3, false],
  ['yesterday missed', [-2, -3], 2, true],
  ['two missed days', [-3, -4], 0, false],
  ['a new start after two missed days', [0, -3, -4], 1, false],
  ['the same day twice', [0, 0], 1, false],
  ['a flight west across the date line', [1, 0], 2, false],
  ['a result from a clock that was a year ahead', [365, -1], 1, false],
])('the streak with %s', (_, offsets, days, isAtRisk) => {
  const results = offsets.map((offset) => resolvedOn(today + offset));
  expect(streakOf(results, today)).toEqual({ days, isAtRisk });
});
