import { beforeEach, expect, test, vi } from 'vitest';
import type { LearnerRow } from '../../../../src/features/classroom/model/protocol.ts';
import type { ClassConnection } from '../../../../src/features/classroom/model/server-connection.ts';
import { inBoardOrder, isAway } from '../../../../src/features/classroom/ui/state/board-order.ts';
import { BoardState } from '../../../../src/features/classroom/ui/state/board.ts';
import { memoryStorage } from '../../ui/memory-storage.ts';

const minute = 60_000;
const now = 100 * minute;
const teacher = { code: 'calm-otter-47', key: 'k' };

beforeEach(() => {
  vi.stubGlobal('localStorage', memoryStorage());
  vi.stubGlobal('sessionStorage', memoryStorage());
  return () => {
    vi.unstubAllGlobals();
    vi.useRealTimers();
  };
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
  const order = inBoardOrder(
    [
      row('works'),
      row('closed', { ...held(60), seen: now - 10 * minute }),
      row('held', held(6)),
      row('held longer', held(20)),
      row('asks', { hand: true, handSince: now - minute }),
      row('asked before', { hand: true, handSince: now - 2 * minute }),
      row('Teacher', { teacher: true }),
      row('works too', held(1)),
    ],
    now,
  );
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

test('a page that was closed before the server’s clock was set back counts as closed', () => {
  const setBack = now - 60 * minute;
  expect(isAway(row('closed'), setBack)).toBe(true);
  expect(isAway(row('open', { seen: setBack + 500 }), setBack)).toBe(false);
});

test('the board’s times do not jump when the teacher’s clock is set back, and heartbeats count as news', () => {
  vi.useFakeTimers();
  const follow = vi.fn<ClassConnection['follow']>(() => () => undefined);
  vi.stubGlobal('document', {
    documentElement: { dataset: {} },
    querySelector: () => ({ href: 'http://127.0.0.1/en/' }),
  });
  const board = new BoardState(teacher, { follow } as unknown as ClassConnection);
  const stop = board.follow();
  const [{ onNews, onHeartbeat }] = follow.mock.calls[0]!;
  onNews({ now, whole: true, rows: [], gone: [], doorOpen: true, lasting: [] });
  vi.setSystemTime(Date.now() - 60 * minute);
  vi.advanceTimersByTime(5_000);
  expect([board.serverTime.value, board.secondsWithoutNews.value]).toEqual([now + 5_000, 5]);
  onHeartbeat!();
  vi.advanceTimersByTime(1_000);
  stop();
  expect([board.serverTime.value, board.secondsWithoutNews.value]).toEqual([now + 6_000, 1]);
});

test('keys that wait for a slow request reach the learner and the terminal that they were typed for', async () => {
  const post = vi.fn<(name: string, body: object) => Promise<object>>().mockResolvedValue({});
  const board = new BoardState(teacher, { post } as unknown as ClassConnection);
  await Promise.all([
    board.typeAlong('ana', 'manager', 'l'),
    board.typeAlong('ana', 'manager', 's'),
    board.typeAlong('ana', 'manager', '\r'),
    board.typeAlong('ana', 'worker', 'w'),
    board.typeAlong('bo', 'worker', 'id'),
  ]);
  expect(post.mock.calls.map(([, body]) => body)).toMatchObject([
    { to: ['ana'], deed: { input: { terminal: 'manager', data: 'l' } } },
    { to: ['ana'], deed: { input: { terminal: 'manager', data: 's\r' } } },
    { to: ['ana'], deed: { input: { terminal: 'worker', data: 'w' } } },
    { to: ['bo'], deed: { input: { terminal: 'worker', data: 'id' } } },
  ]);
});
