import { expect, test } from 'vitest';
import { tallyOf } from '../../../../src/ui/lab/map/visitors/DrillStrip.tsx';
import { commonWords } from '../../../../src/ui/words/sections.ts';

test("orders aren't called lost while a restore can still bring them back", () => {
  const running = { customers: 40, noticed: 0, orders: 10, lost: 3 };
  expect(tallyOf(running, commonWords.en)[1]!.text).toBe('3 of 10 orders missing');
  expect(tallyOf({ ...running, end: { at: 1 } }, commonWords.en)[1]!.text).toBe('3 of 10 orders lost');
});
