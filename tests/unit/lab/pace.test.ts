import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { advanceTo, createLab, Pace } from '../../../src/lab/index.ts';
import { headerOf } from '../../../src/lab/create.ts';
import { minute, second } from '../../../src/emulator/sim/index.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

it('schedules one slice at a time, however often it is woken', async () => {
  const lab = createLab(headerOf({ hosts: [{ name: 'alone', address: '192.168.99.101' }] }, 'pace'));
  let slices = 0;
  const pace = new Pace(
    lab,
    () => void slices++,
    (error) => expect(error).toBeUndefined(),
  );
  for (let input = 0; input < 50; input++) {
    pace.wake();
    await vi.advanceTimersByTimeAsync(20);
  }
  slices = 0;
  await vi.advanceTimersByTimeAsync(160);
  pace.dispose();
  // Two slices for the clock, and one for each due event. If each slice scheduled another one, there would be 80.
  expect(slices).toBeLessThan(40);
});

it('continues from the lab’s time after that was advanced elsewhere', async () => {
  const lab = createLab(headerOf({ hosts: [{ name: 'alone', address: '192.168.99.101' }] }, 'pace'));
  const pace = new Pace(
    lab,
    () => undefined,
    (error) => expect(error).toBeUndefined(),
  );
  await vi.advanceTimersByTimeAsync(100);
  await advanceTo(lab, lab.now + minute);
  const ahead = lab.now;
  await vi.advanceTimersByTimeAsync(1000);
  pace.dispose();
  expect((lab.now - ahead) / second).toBeCloseTo(1, 0);
});

it('pauses after an hour without input at high speed, and continues at that speed after the next input', async () => {
  const lab = createLab(headerOf({ hosts: [{ name: 'alone', address: '192.168.99.101' }] }, 'pace'));
  const pace = new Pace(
    lab,
    () => undefined,
    (error) => expect(error).toBeUndefined(),
  );
  pace.setRate(1000);
  await vi.advanceTimersByTimeAsync(6000);
  expect([lab.now - lab.header.start, pace.rate]).toEqual([60 * minute, 0]);
  pace.wake();
  expect(pace.rate).toBe(1000);
  await vi.advanceTimersByTimeAsync(600);
  pace.dispose();
  expect(lab.now - lab.header.start).toBeGreaterThan(65 * minute);
});

it.each([
  { rate: 10, minutes: 60, rateAfter: 0 },
  { rate: 1, minutes: 70, rateAfter: 1 },
])('runs $minutes of 70 idle minutes on a page at speed $rate', async ({ rate, minutes, rateAfter }) => {
  const lab = createLab(headerOf({ hosts: [{ name: 'alone', address: '192.168.99.101' }] }, 'pace'));
  const pace = new Pace(
    lab,
    () => undefined,
    (error) => expect(error).toBeUndefined(),
  );
  pace.setRate(rate);
  await vi.advanceTimersByTimeAsync((70 * 60_000) / rate);
  pace.dispose();
  expect((lab.now - lab.header.start) / minute).toBeCloseTo(minutes, 1);
  expect(pace.rate).toBe(rateAfter);
});

it('continues at high speed after a run of more than an hour, as when a saved lab is restored', async () => {
  const lab = createLab(headerOf({ hosts: [{ name: 'alone', address: '192.168.99.101' }] }, 'pace'));
  const pace = new Pace(
    lab,
    () => undefined,
    (error) => expect(error).toBeUndefined(),
  );
  pace.setRate(1000);
  const end = lab.now + 90 * minute;
  pace.runTo(end);
  await vi.advanceTimersByTimeAsync(2000);
  pace.dispose();
  expect(pace.rate).toBe(1000);
  expect(lab.now).toBeGreaterThan(end + 10 * minute);
});

it('keeps up with the machine’s clock where programs outside compare times', async () => {
  const lab = createLab({
    ...headerOf({ hosts: [{ name: 'alone', address: '192.168.99.101' }] }, 'pace'),
    start: Date.now() * 1000,
  });
  // The machine was busy while the lab was created, and is busy again later.
  vi.setSystemTime(Date.now() + 4000);
  const pace = new Pace(
    lab,
    () => undefined,
    (error) => expect(error).toBeUndefined(),
    lab.now / 1000,
  );
  const behind = (): number => Date.now() - lab.now / 1000;
  expect(behind()).toBe(4000);
  await vi.advanceTimersByTimeAsync(500);
  expect(behind()).toBeLessThan(150);
  vi.setSystemTime(Date.now() + 20_000);
  await vi.advanceTimersByTimeAsync(500);
  pace.dispose();
  expect(behind()).toBeLessThan(150);
});
