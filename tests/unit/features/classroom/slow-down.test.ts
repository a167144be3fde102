import { afterEach, expect, test, vi } from 'vitest';
import { AttemptLimiter } from '../../../../src/features/classroom/server/slow-down.ts';

afterEach(() => vi.useRealTimers());

test('a clock that is set back does not make learners wait to join', () => {
  vi.useFakeTimers();
  const limiter = new AttemptLimiter();
  for (let i = 0; i < 20; i++) limiter.noteWrong('school');
  expect(limiter.delayFor('school')).toBe(500);
  vi.setSystemTime(Date.now() - 3_600_000);
  vi.advanceTimersByTime(10_000);
  expect(limiter.delayFor('school')).toBe(0);
});
