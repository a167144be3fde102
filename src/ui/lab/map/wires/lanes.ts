import type { Link } from '../model/picture.ts';
import type { Point } from '../visitors/routes.ts';
import type { Box, Measures } from './geometry.ts';

/*
 * Links through a network. They follow a lane at the far edge of a tier: its lower one, or where hosts are rows,
 * its right one.
 */

/** Pixels from a tier's edge to its lane. */
const inset = 6;

/** Pixels that a line keeps from a task that it passes. Neighbors are twice as far apart. */
const clearance = 2;
/** Pixels that a line keeps from the corners of its own shape. */
const corner = 14;

/** The place nearest to a shape's middle where a line can run up or down to a lane without crossing a task. */
function passage(shape: Box, lane: number, workloads: readonly Box[]): number {
  const middle = (shape.left + shape.right) / 2;
  const [top, bottom] = lane < shape.top ? [lane, shape.top] : [shape.bottom, lane];
  const between = workloads.filter((each) => top <= each.top && each.bottom <= bottom);
  const beside = between.flatMap(({ left, right }) => [left - clearance, right + clearance]);
  const meetsCorner = (x: number): boolean => [shape.left, shape.right].some((edge) => Math.abs(x - edge) < corner);
  const places = [middle, ...beside.filter((x) => !meetsCorner(x)), shape.left - corner, shape.right + corner];
  const free = places.filter((x) => between.every(({ left, right }) => x < left || right < x));
  return free.sort((a, b) => Math.abs(a - middle) - Math.abs(b - middle))[0] ?? middle;
}

/** From a shape to a lane, past other tasks. An end that is the tier itself is just a point on its lane. */
function ramp(shape: Box, tier: Box, { isStacked, workloads }: Measures): Point[] {
  const y = (shape.top + shape.bottom) / 2;
  // Among rows, each task has a line to itself.
  const lane = isStacked
    ? { x: tier.right - inset, y }
    : { x: passage(shape, tier.bottom - inset, workloads), y: tier.bottom - inset };
  if (shape === tier) return [lane];
  const side = { x: lane.x < (shape.left + shape.right) / 2 ? shape.left : shape.right, y };
  if (isStacked) return [side, lane];
  if (lane.x < shape.left || shape.right < lane.x) return [side, { x: lane.x, y }, lane];
  return [{ x: lane.x, y: lane.y < y ? shape.top : shape.bottom }, lane];
}

/** Undefined if one of its ends isn't drawn. */
export function laneLine({ from, to, lanes, leg, stops }: Link, measures: Measures): Point[] | undefined {
  const [start, end, first, last] = [from, to, ...lanes!].map((id) => measures.anchors.get(id));
  if (!start || !end || !first || !last) return undefined;
  const [out, back] = [ramp(start, first, measures), ramp(end, last, measures).reverse()];
  const [a, b] = [out.at(-1)!, back[0]!];
  const half = [a, { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }];
  const along = stops === 'midway' ? half : [...half, b];
  return leg ? { out, along, in: back }[leg] : [...out, ...along, ...back];
}
