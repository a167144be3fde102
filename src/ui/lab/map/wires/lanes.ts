import type { Link } from '../model/picture.ts';
import type { Point } from '../visitors/routes.ts';
import type { Box, Measures } from './geometry.ts';

/* Links that keep clear of all text: they run beside the shapes at their ends, and along the lower edge of a tier. */

/** Pixels from a shape to the line beside it, and from a tier's lower edge to its lane. */
const [gutter, inset] = [6, 6];

/** From a shape to a lane. An end that is the tier itself is just a point on its lane. */
function ramp(shape: Box, tier: Box): Point[] {
  const lane = tier.bottom - inset;
  if (shape === tier) return [{ x: (tier.left + tier.right) / 2, y: lane }];
  const [x, y] = [shape.left - gutter, (shape.top + shape.bottom) / 2];
  return [
    { x: shape.left + 2, y },
    { x, y },
    { x, y: lane },
  ];
}

/** Undefined if one of its ends isn't drawn. */
export function laneLine({ from, to, lanes, leg, stops }: Link, { anchors }: Measures): Point[] | undefined {
  const [start, end, first, last] = [from, to, ...lanes!].map((id) => anchors.get(id));
  if (!start || !end || !first || !last) return undefined;
  const [out, back] = [ramp(start, first), ramp(end, last).reverse()];
  const [a, b] = [out.at(-1)!, back[0]!];
  // Hosts that are below each other are passed on the left.
  const x = a.y === b.y ? (a.x + b.x) / 2 : first.left - 3;
  const half = [a, { x, y: a.y }, { x, y: (a.y + b.y) / 2 }];
  const along = stops === 'midway' ? half : [...half, { x, y: b.y }, b];
  return leg ? { out, along, in: back }[leg] : [...out, ...along, ...back];
}
