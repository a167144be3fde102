import { expect, test } from 'vitest';
import { clockTime, percent, recentShare, trafficChart } from '../../../../src/features/on-call/ui/traffic-graph.ts';

const second = 1_000_000;
const periodsOf = (failures: readonly number[]) =>
  failures.map((failed, i) => ({ from: 5 * i * second, requests: 10, failed }));

test('times are shown as on a stopwatch', () => {
  const times = [0, 59.9, 222, -60, -0.2, 3723].map((seconds) => clockTime(seconds * second));
  expect(times).toEqual(['0:00', '0:59', '3:42', '−1:00', '0:00', '1:02:03']);
});

test('a single failure is never rounded away', () => {
  expect([0, 0.001, 1 / 3, 0.999, 1].map(percent)).toEqual([0, 1, 33, 99, 100]);
});

test('the recent share covers 30 seconds', () => {
  expect(recentShare(periodsOf([10, 3, 0, 0, 0, 0, 0]))).toBe(0.05);
  expect(recentShare([])).toBeUndefined();
});

test('each period has a bar, and the scale grows when more than half fail', () => {
  const chart = trafficChart(periodsOf([0, 3, 5]), [], 10 * second);
  expect(chart.bars.map(({ at, share }) => [at / chart.until, share])).toEqual([
    [0, 0],
    [0.25, 0.3],
    [0.5, 0.5],
  ]);
  expect(chart).toMatchObject({ top: 0.5, ticks: [10 * second] });
  expect(trafficChart(periodsOf([0, 6]), [], 0).top).toBe(1);
});

test('two hours fit into the graph without hiding a failure', () => {
  const { bars, ticks } = trafficChart(periodsOf(Array.from({ length: 1440 }, (_, i) => Number(i === 700))), [], 0);
  expect(bars.length).toBeLessThanOrEqual(90);
  expect(bars.filter(({ share }) => share > 0)).toHaveLength(1);
  expect(ticks.length).toBeLessThanOrEqual(7);
});

test('of two markers that would overlap, the more important one is drawn', () => {
  const markers = [
    { at: 50 * second, kind: 'looked' },
    { at: 51 * second, kind: 'changed' },
    { at: 80 * second, kind: 'looked' },
  ] as const;
  const chart = trafficChart(periodsOf(Array<number>(19).fill(1)), markers, 0);
  expect(chart.markers).toEqual([
    { at: 51 * second, kind: 'changed' },
    { at: 80 * second, kind: 'looked' },
  ]);
});

test('a graph without requests has no bars', () => {
  expect(trafficChart([], [], 7 * second).bars).toEqual([]);
});
