import { setImmediate, setTimeout } from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { workerCount } from '../../../src/threads/browser.ts';
import { Pool } from '../../../src/threads/pool.ts';

const double = (job: number): Promise<number> => Promise.resolve(2 * job);

test('every job gets its result, whichever threads fail and in whatever order they finish', async () => {
  /** For each thread, the number of jobs after which it fails. One with -1 can't be started. */
  const lifetimes = fc.array(fc.integer({ min: -1, max: 8 }), { maxLength: 4 });
  await fc.assert(
    fc.property(fc.scheduler(), lifetimes, fc.array(fc.nat()), async (scheduler, lives, jobs) => {
      const busy = new Set<number | 'here'>();
      const work = async (thread: number | 'here', job: number): Promise<number> => {
        expect(busy).not.toContain(thread);
        busy.add(thread);
        return scheduler.schedule(double(job)).finally(() => busy.delete(thread));
      };
      const running = new Set<number>();
      let started = 0;
      const start = () => {
        const id = started++;
        let left = lives[id]!;
        if (left < 0) throw new Error('no thread');
        running.add(id);
        return {
          run: (job: number) => (left-- > 0 ? work(id, job) : Promise.reject(new Error('out of memory'))),
          stop: () => void running.delete(id),
        };
      };
      const pool = new Pool((job: number) => work('here', job), { count: lives.length, start });
      const results = await scheduler.waitFor(Promise.all(jobs.map((job) => pool.run(job))));
      pool.close();
      expect(results).toEqual(jobs.map((job) => 2 * job));
      expect(started).toBe(Math.min(lives.length, jobs.length));
      expect(running).toEqual(new Set());
    }),
  );
});

test('a job that fails everywhere rejects with its own error, and the others go on', async () => {
  const run = (job: number): Promise<number> => (job < 0 ? Promise.reject(new Error('negative')) : double(job));
  const pool = new Pool(run, { count: 1, start: () => ({ run, stop: vi.fn() }) });
  const [bad, good] = [pool.run(-1), pool.run(2)];
  await expect(bad).rejects.toThrow('negative');
  expect(await good).toBe(4);
});

test("a closed pool doesn't take over the jobs of the threads that it has stopped", async () => {
  const stopped = new AbortController();
  const runHere = vi.fn(double);
  const start = () => ({ run: () => setTimeout(60_000, 0, { signal: stopped.signal }), stop: () => stopped.abort() });
  const pool = new Pool(runHere, { count: 1, start });
  void Promise.all([pool.run(1), pool.run(2)]);
  pool.close();
  await setImmediate();
  expect(runHere).not.toHaveBeenCalled();
});

test.each([
  [{ hardwareConcurrency: 16, deviceMemory: 8 }, 4],
  [{ hardwareConcurrency: 2, deviceMemory: 8 }, 2],
  [{ hardwareConcurrency: 8, deviceMemory: 4 }, 2],
  [{ hardwareConcurrency: 8, deviceMemory: 1 }, 1],
  [{ hardwareConcurrency: 6 }, 2],
])('a device with %j gets %i workers', (device, count) => {
  expect(workerCount(device)).toBe(count);
});
