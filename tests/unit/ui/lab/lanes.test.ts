import { expect, it } from 'vitest';
import type { Box } from '../../../../src/ui/lab/map/wires/geometry.ts';
import { laneLine } from '../../../../src/ui/lab/map/wires/lanes.ts';

const box = (left: number, top: number, width: number, height: number): Box => ({
  left,
  top,
  right: left + width,
  bottom: top + height,
});
const [band, target] = [box(0, 0, 300, 20), box(100, 70, 100, 30)];

/** The way from a band's lane down to a task in the second row, below some others. */
const wayPast = (...others: readonly Box[]): number[][] =>
  laneLine(
    { from: 'band', to: 'task', lanes: ['band', 'band'], leg: 'in' },
    {
      anchors: new Map(Object.entries({ band, task: target })),
      workloads: [target, ...others],
      hosts: [],
      isStacked: false,
      lane: 0,
    },
  )!.map(({ x, y }) => [x, y]);

it('leads straight to the middle of a task if nothing is in the way', () => {
  expect(wayPast(box(0, 30, 100, 30), box(100, 110, 100, 30))).toEqual([
    [150, 14],
    [150, 70],
  ]);
});

it('passes between the tasks that are in the way', () => {
  expect(wayPast(box(30, 30, 100, 30), box(134, 30, 100, 30))).toEqual([
    [132, 14],
    [132, 70],
  ]);
});

it('goes around a task that covers the whole target, and arrives from the side', () => {
  expect(wayPast(box(95, 30, 130, 30))).toEqual([
    [86, 14],
    [86, 85],
    [100, 85],
  ]);
});
