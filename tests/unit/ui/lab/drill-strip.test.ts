import { expect, test } from 'vitest';
import type { DrillView } from '../../../../src/lab/index.ts';
import { headline, tallyOf } from '../../../../src/ui/lab/map/visitors/DrillStrip.tsx';
import { commonWords } from '../../../../src/ui/words/sections/common.ts';

test("orders aren't called lost while a restore can still bring them back", () => {
  const running = { customers: 40, noticed: 0, orders: 10, lost: 3 };
  expect(tallyOf(running, commonWords.en)[1]!.text).toBe('3 of 10 orders missing');
  expect(tallyOf({ ...running, end: { at: 1 } }, commonWords.en)[1]!.text).toBe('3 of 10 orders lost');
});

test("an expectation that isn't met doesn't read as if it were", () => {
  const event = { en: 'The blog answers', ko: '블로그가 응답해요' };
  const running = { customers: 40, noticed: 0, orders: 10, lost: 0, event };
  const headingOf = (drill: DrillView): string => headline(drill, 'en', commonWords.en);
  expect(headingOf(running)).toBe('The blog answers');
  expect(headingOf({ ...running, isRetrying: true })).toBe('Waiting for this: The blog answers');
  const failed = { title: event, lines: [] };
  expect(headingOf({ ...running, failed })).toBe('This part failed: The blog answers');
  expect(headingOf({ ...running, failed, end: { at: 1 } })).toBe('This part failed: The blog answers');
  expect(headingOf({ ...running, end: { at: 1 } })).toBe('The test is over');
});
