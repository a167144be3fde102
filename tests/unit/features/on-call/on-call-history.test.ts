import { afterEach, expect, test, vi } from 'vitest';
import { StorageError } from '../../../../src/client/storage/backend.ts';
import { LabStore } from '../../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../src/client/storage/memory.ts';
import { exportWork, importWork } from '../../../../src/client/storage/work-file.ts';
import { dailyIncident } from '../../../../src/features/on-call/model/daily.ts';
import { formatIncidentId } from '../../../../src/features/on-call/model/id.ts';
import { streakOf } from '../../../../src/features/on-call/model/streak.ts';
import { calendarDay, OnCallHistory } from '../../../../src/features/on-call/ui/state/on-call-history.ts';

afterEach(() => vi.unstubAllEnvs());

const at = (hour: number): Date => new Date(2027, 0, 13, hour);
const today = calendarDay(at(12));
const id = dailyIncident(today);
const key = `swarmbox:on-call:${formatIncidentId(id)}`;
const resolved = { resolved: true, took: 395_000_000, hints: 1 };
const gaveUp = { resolved: false, took: 60_000_000, hints: 0 };

function browser(): { store: LabStore; history: OnCallHistory } {
  const store = new LabStore(new MemoryBackend());
  return { store, history: new OnCallHistory(store.values) };
}

const firstTries = (history: OnCallHistory): boolean[] => history.read()!.results.map(({ isFirstTry }) => isFirstTry);

test('the day follows the local calendar, also when the clocks change', () => {
  const dayIn = (zone: string, time: string): string => {
    vi.stubEnv('TZ', zone);
    return new Date(calendarDay(new Date(time)) * 86_400_000).toISOString();
  };
  expect(dayIn('Asia/Seoul', '2027-01-12T15:00Z')).toBe('2027-01-13T00:00:00.000Z');
  expect(dayIn('America/Los_Angeles', '2027-01-14T07:59Z')).toBe('2027-01-13T00:00:00.000Z');
  // The last half hour of a day with 25 hours, and the first after a day with 23.
  expect(dayIn('Europe/Berlin', '2027-10-31T22:30Z')).toBe('2027-10-31T00:00:00.000Z');
  expect(dayIn('Europe/Berlin', '2027-03-28T22:30Z')).toBe('2027-03-29T00:00:00.000Z');
});

test('a result gains its side effects once, and attempts with the same time stay apart', () => {
  const { history } = browser();
  const [first, second] = [400e6, 410e6].map((lasted) => ({ ...resolved, lasted }));
  history.end(id, first!, at(9));
  history.end(id, second!, at(10));
  for (const count of [4, 0]) history.addSideEffects(id, first!, count);
  history.end(id, first!, at(11));
  expect(history.read()!.results.map(({ took, sideEffects }) => [took, sideEffects])).toEqual([
    [resolved.took, undefined],
    [resolved.took, 4],
  ]);
});

test('an attempt is unfinished until it ends, and counts for the day on which it began', () => {
  const { history } = browser();
  history.begin(id, at(23));
  history.begin(id, at(24));
  expect(history.read()).toEqual({ results: [], unfinished: [{ id, at: at(23).getTime() }] });
  history.end(id, resolved, at(25));
  const { results, unfinished } = history.read()!;
  expect(unfinished).toEqual([]);
  expect(results).toMatchObject([{ id, ...resolved, isFirstTry: true, began: today, ended: today + 1 }]);
  expect(streakOf(results, today + 1).days).toBe(1);
});

test('opening a finished attempt again records nothing', () => {
  const { history } = browser();
  history.end(id, resolved, at(9));
  const before = history.read();
  history.end(id, resolved, at(60));
  expect(history.read()).toEqual(before);
});

test('after giving up in one tab, resolving the incident in another is not a first try, whatever the clock says', () => {
  const { store, history } = browser();
  const other = new OnCallHistory(store.values);
  history.begin(id, at(9));
  other.begin(id, at(9));
  history.end(id, gaveUp, at(10));
  other.end(id, resolved, at(8));
  expect(firstTries(history)).toEqual([true, false]);
  expect(streakOf(history.read()!.results, today).days).toBe(0);
});

test('damaged entries are left out, and the others are kept', () => {
  const { store, history } = browser();
  store.values.set(key, '{"attempt":');
  store.values.set(`${key}:5`, '{"attempt":1,"at":"noon"}');
  store.values.set('swarmbox:on-call:999-easy-1:5', 'null');
  store.values.set('swarmbox:on-call:', '[]');
  expect(history.read()).toEqual({ results: [], unfinished: [] });
  history.end(id, resolved, at(9));
  expect(firstTries(history)).toEqual([false]);
});

test('blocked storage is reported without an exception', () => {
  const refuse = (): never => {
    throw new StorageError('blocked');
  };
  const history = new OnCallHistory({ keys: refuse, get: refuse, set: refuse, delete: refuse });
  expect([history.read(), history.begin(id, at(9)), history.end(id, resolved, at(9))]).toEqual([
    undefined,
    false,
    false,
  ]);
});

test('a file with saved work adds its results, and only the earliest attempt stays a first try', async () => {
  const [home, work] = [browser(), browser()];
  home.history.end(dailyIncident(today - 1), resolved, at(-12));
  home.history.end(id, gaveUp, at(8));
  work.history.end(id, resolved, at(10));
  const { text } = await exportWork(home.store);
  await importWork(work.store, text);
  await importWork(work.store, text);
  expect(firstTries(work.history)).toEqual([false, true, true]);
});

test("an old backup doesn't reopen a finished attempt", async () => {
  const { store, history } = browser();
  history.begin(id, at(9));
  const { text } = await exportWork(store);
  history.end(id, resolved, at(10));
  await importWork(store, text);
  expect(history.read()!.unfinished).toEqual([]);
  history.begin(id, at(11));
  expect(history.read()!.unfinished).toEqual([{ id, at: at(11).getTime() }]);
});
