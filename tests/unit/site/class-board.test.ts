import { beforeEach, expect, test, vi } from 'vitest';
import type { LearnerRow } from '../../../src/classroom/protocol.ts';
import { inBoardOrder, serverTime } from '../../../src/site/state/class/board.ts';
import { memoryStorage } from './memory-storage.ts';

const minute = 60_000;
const now = 100 * minute;

beforeEach(() => {
  vi.stubGlobal('localStorage', memoryStorage());
  return () => vi.unstubAllGlobals();
});

const held = (since: number): Partial<LearnerRow> => ({
  heldSince: now - since * minute,
  standing: {
    lesson: 'jobs',
    step: `step-${since}`,
    solved: [],
    hints: 0,
    unmet: { name: 'svc(a)', text: { ko: '없어요.', en: 'None.' } },
  },
});

const row = (name: string, more: Partial<LearnerRow> = {}): LearnerRow => ({
  id: name,
  name,
  teacher: false,
  joined: 0,
  seen: now,
  hand: false,
  agreed: false,
  records: [],
  lab: 1,
  inputs: 0,
  ...more,
});

test('who needs help is on top: hands by the time they were raised, then who has been held longest', () => {
  serverTime.value = now;
  const order = inBoardOrder([
    row('works'),
    row('closed', { ...held(60), seen: now - 10 * minute }),
    row('held', held(6)),
    row('held longer', held(20)),
    row('asks', { hand: true, handSince: now - minute }),
    row('asked before', { hand: true, handSince: now - 2 * minute }),
    row('Teacher', { teacher: true }),
    row('works too', held(1)),
  ]);
  expect(order.map(({ name }) => name)).toEqual([
    'asked before',
    'asks',
    'held longer',
    'held',
    'works',
    'works too',
    'closed',
  ]);
});

test('a learner who joins again in the same browser is known, also after leaving', async () => {
  const { knownIn, leave, remember } = await import('../../../src/site/state/class/membership.ts');
  remember({ code: 'calm-otter-47', id: 'a', token: 't', name: 'Ann', heard: 0 });
  expect(knownIn('calm-otter-47', '')?.token).toBe('t');
  leave();
  expect(knownIn('calm-otter-47', 'Ann')?.token).toBe('t');
  expect(knownIn('calm-otter-47', 'Ben')).toBeUndefined();
  expect(knownIn('bold-owl-11', 'Ann')).toBeUndefined();
});
