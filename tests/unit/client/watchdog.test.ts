import { afterEach, beforeEach, expect, it, vi, type Mock } from 'vitest';
import { LabController } from '../../../src/client/controller.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { Watchdog, type Pulse } from '../../../src/client/watchdog.ts';
import { headerOf } from '../../../src/lab/index.ts';
import { StubEmulator } from './stub-emulator.ts';

let pulse: { -readonly [K in keyof Pulse]: Pulse[K] };
let recover: Mock<() => boolean>;
let watchdog: Watchdog;

beforeEach(() => {
  vi.useFakeTimers();
  pulse = { messageCount: 1, now: 1, isBusy: false, isExcused: false };
  recover = vi.fn(() => false);
  watchdog = new Watchdog(() => pulse, recover);
  watchdog.start();
  vi.advanceTimersByTime(1000);
});
afterEach(() => {
  watchdog.stop();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

function isSilentAfter(seconds: number): boolean {
  vi.advanceTimersByTime(seconds * 1000);
  return watchdog.isSilent.value;
}

it('reports five seconds without an answer once, and again after the learner has waited half a minute', () => {
  expect([isSilentAfter(4), isSilentAfter(1), isSilentAfter(20)]).toEqual([false, true, true]);
  expect(recover).toHaveBeenCalledOnce();
  watchdog.keepWaiting();
  expect([isSilentAfter(29), isSilentAfter(1)]).toEqual([false, true]);
});

it('reports a silence that continues after a recovery', () => {
  recover.mockReturnValueOnce(true);
  expect([isSilentAfter(9), isSilentAfter(1)]).toEqual([false, true]);
});

it('counts no time in which the page is hidden or asleep, or the emulator is being fetched', () => {
  pulse.isExcused = true;
  expect(isSilentAfter(60)).toBe(false);
  pulse.isExcused = false;
  expect(isSilentAfter(4)).toBe(false);
  // The page was asleep for an hour, without any check.
  const now = performance.now.bind(performance);
  vi.spyOn(performance, 'now').mockImplementation(() => now() + 3_600_000);
  expect(isSilentAfter(4)).toBe(false);
  pulse.messageCount = 0;
  expect(isSilentAfter(60)).toBe(false);
});

it('reports after five seconds that a replay makes no progress, until it does', () => {
  const isStuckAfter = (seconds: number, advance = 0): boolean => {
    for (let i = 0; i < seconds; i++) {
      pulse.messageCount++;
      pulse.now += advance;
      vi.advanceTimersByTime(1000);
    }
    return watchdog.isStuck.value;
  };
  expect(isStuckAfter(20)).toBe(false);
  pulse.isBusy = true;
  expect([isStuckAfter(20, 1), isStuckAfter(5), isStuckAfter(1, 1)]).toEqual([false, true, false]);
});

it('watches a lab’s emulator only while its tab is visible', async () => {
  const emulator = new StubEmulator();
  const header = headerOf({ hosts: [{ name: 'a', address: '192.168.99.101' }] }, 'watchdog');
  const store = new LabStore(new MemoryBackend());
  const lab = new LabController({ header, name: 'watchdog', connect: emulator.connect, store });
  await lab.open();
  emulator.answer();
  lab.time.setHidden(true);
  vi.advanceTimersByTime(60_000);
  expect(lab.watchdog.isSilent.value).toBe(false);
  lab.time.setHidden(false);
  vi.advanceTimersByTime(5000);
  expect(lab.watchdog.isSilent.value).toBe(true);
  lab.close();
});

it('is not needed for a worker that failed before its first message: starting over replaces it', async () => {
  const emulator = new StubEmulator();
  const connect = vi.fn(emulator.connect);
  const header = headerOf({ hosts: [{ name: 'a', address: '192.168.99.101' }] }, 'watchdog');
  const lab = new LabController({ header, name: 'watchdog', connect, store: new LabStore(new MemoryBackend()) });
  await lab.open();
  emulator.tell({ type: 'failed', message: 'SyntaxError' });
  lab.restart();
  expect(connect).toHaveBeenCalledTimes(2);
  lab.close();
});
