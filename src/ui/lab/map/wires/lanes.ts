import type { Link } from '../model/picture.ts';
import type { Point } from '../visitors/routes.ts';
import type { Box, Measures } from './geometry.ts';

/*
 * Links through a network. They follow a lane at the far edge of a tier: its lower one, or where hosts are rows,
 * its right one.
 */

/** Pixels from a tier's edge to its lane. */
const inset = 6;

/** From a shape straight to a lane. An end that is the tier itself is just a point on its lane. */
function ramp(shape: Box, tier: Box, isStacked: boolean): Point[] {
  const [x, y] = [(shape.left + shape.right) / 2, (shape.top + shape.bottom) / 2];
  const lane = isStacked ? { x: tier.right - inset, y } : { x, y: tier.bottom - inset };
  const edge = isStacked
    ? { x: lane.x < x ? shape.left : shape.right, y }
    : { x, y: lane.y < y ? shape.top : shape.bottom };
  return shape === tier ? [lane] : [edge, lane];
}

/** Undefined if one of its ends isn't drawn. */
export function laneLine({ from, to, lanes, leg, stops }: Link, { anchors, isStacked }: Measures): Point[] | undefined {
  const [start, end, first, last] = [from, to, ...lanes!].map((id) => anchors.get(id));
  if (!start || !end || !first || !last) return undefined;
  const [out, back] = [ramp(start, first, isStacked), ramp(end, last, isStacked).reverse()];
  const [a, b] = [out.at(-1)!, back[0]!];
  const half = [a, { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 }];
  const along = stops === 'midway' ? half : [...half, b];
  return leg ? { out, along, in: back }[leg] : [...out, ...along, ...back];
}
