import type { Link } from '../model/picture.ts';
import type { Point } from '../visitors/routes.ts';

/* The lines of a picture's links, in pixels from the top left corner of the map. */

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** Where the browser has put everything. */
export interface Measures {
  readonly anchors: ReadonlyMap<string, Box>;
  /** The tasks and containers, which a link goes around. */
  readonly workloads: readonly Box[];
  /** The hosts' names, in order. */
  readonly hosts: readonly string[];
  /** Whether the hosts, or the columns that take their place, are below each other. */
  readonly isStacked: boolean;
  /** The room that is kept for arcs: above the hosts, or to their left if they're stacked. */
  readonly lane: number;
}

const segments = 24;
/** Boxes that are closer than this have no room for a line between them. */
const leastGap = 10;

const middleX = ({ left, right }: Box): number => (left + right) / 2;
const middleY = ({ top, bottom }: Box): number => (top + bottom) / 2;

function bezier(a: Point, b: Point, c: Point, d: Point): Point[] {
  return Array.from({ length: segments + 1 }, (_, i) => {
    const [s, r] = [i / segments, 1 - i / segments];
    const along = (key: 'x' | 'y'): number =>
      r ** 3 * a[key] + 3 * r * r * s * b[key] + 3 * r * s * s * c[key] + s ** 3 * d[key];
    return { x: along('x'), y: along('y') };
  });
}

/** A curve that bulges out to `x` or `y`. Its control points lie further out, because a curve never reaches them. */
const bulgeUp = (a: Point, d: Point, y: number): Point[] =>
  bezier(a, { x: a.x, y: a.y - (a.y - y) / 0.75 }, { x: d.x, y: d.y - (d.y - y) / 0.75 }, d);
const bulgeLeft = (a: Point, d: Point, x: number): Point[] =>
  bezier(a, { x: a.x - (a.x - x) / 0.75, y: a.y }, { x: d.x - (d.x - x) / 0.75, y: d.y }, d);

/** From one host to another. A longer arc is higher and starts further out, so that those of one host don't cross. */
function arc(from: Box, to: Box, span: number, { hosts, isStacked, lane }: Measures): Point[] {
  const [distance, direction] = [Math.abs(span), Math.sign(span)];
  const height = (lane - 8) * (1 - (isStacked ? 0.45 : 0.7) / distance ** 1.6);
  const shift = (size: number): number =>
    direction * size * (0.3 - (0.28 * (distance - 1)) / Math.max(1, hosts.length - 2));
  if (isStacked) {
    const start = { x: from.left, y: middleY(from) + shift(from.bottom - from.top) };
    return bulgeLeft(start, { x: to.left, y: middleY(to) - shift(to.bottom - to.top) }, from.left - height);
  }
  const start = { x: middleX(from) + shift(from.right - from.left), y: from.top };
  return bulgeUp(start, { x: middleX(to) - shift(to.right - to.left), y: to.top }, from.top - height);
}

/** From the edge of one box to the edge of another that faces it. */
function curve(from: Box, to: Box, prefersSides: boolean): Point[] {
  const across = Math.max(to.left - from.right, from.left - to.right);
  const down = Math.max(to.top - from.bottom, from.top - to.bottom);
  if (across >= leastGap && (prefersSides || down < leastGap)) {
    const isRightward = to.left > from.left;
    const a = { x: isRightward ? from.right : from.left, y: middleY(from) };
    const d = { x: isRightward ? to.left : to.right, y: middleY(to) };
    const x = (a.x + d.x) / 2;
    return bezier(a, { x, y: a.y }, { x, y: d.y }, d);
  }
  const isDownward = to.top > from.top;
  // A line meets a much wider box, such as a banner, straight on.
  const meet = (box: Box, other: Box): number =>
    box.left <= other.left && other.right <= box.right ? middleX(other) : middleX(box);
  const a = { x: meet(from, to), y: isDownward ? from.bottom : from.top };
  const d = { x: meet(to, from), y: isDownward ? to.top : to.bottom };
  const y = (a.y + d.y) / 2;
  return Math.abs(d.x - a.x) > 2 * down ? elbow(a, d) : bezier(a, { x: a.x, y }, { x: d.x, y }, d);
}

/** Down or up, across, and on again, where a curve would be too flat to show its direction. */
function elbow(a: Point, d: Point): Point[] {
  const y = a.y + (d.y - a.y) * 0.4;
  const radius = Math.min(5, Math.abs(y - a.y), Math.abs(d.x - a.x) / 2);
  const [dx, dy] = [radius * Math.sign(d.x - a.x), radius * Math.sign(d.y - a.y)];
  const corner = (start: Point, x: number, end: Point): Point[] => bezier(start, { x, y }, { x, y }, end);
  return [
    a,
    ...corner({ x: a.x, y: y - dy }, a.x, { x: a.x + dx, y }),
    { x: (a.x + d.x) / 2, y },
    ...corner({ x: d.x - dx, y }, d.x, { x: d.x, y: y + dy }),
    d,
  ];
}

/** A link's line, up to where it stops. Undefined if one of its ends isn't drawn. */
export function lineOf(link: Link, measures: Measures, breaks: readonly string[] = []): Point[] | undefined {
  const { anchors, hosts, isStacked } = measures;
  const [from, to] = [anchors.get(link.from), anchors.get(link.to)];
  if (!from || !to) return undefined;
  const [first, second] = [hosts.indexOf(link.from), hosts.indexOf(link.to)];
  const hostAt = (box: Box): string | undefined =>
    hosts.find((name) => anchors.get(name)!.top <= box.top && box.bottom <= anchors.get(name)!.bottom);
  const left = anchors.get(hosts[0] ?? '')?.left ?? 0;
  const line =
    first >= 0 && second >= 0
      ? arc(from, to, second - first, measures)
      : // Straight down, it would run through all the hosts in between.
        isStacked && hostAt(from) !== hostAt(to)
        ? bulgeLeft({ x: from.left, y: middleY(from) }, { x: to.left, y: middleY(to) }, left - 10)
        : curve(from, to, isStacked ? hosts.length > 0 : link.route === 'side');
  if (link.stops !== 'midway') return line;
  const axis = isStacked ? 'y' : 'x';
  const walls = breaks.flatMap((host) => gapAfter(host, measures) ?? []);
  const wallBefore = (point: Point) => walls.find((wall) => point[axis] < wall !== line[0]![axis] < wall);
  const met = line.findIndex((point) => wallBefore(point) !== undefined);
  if (met < 1) return line.slice(0, (line.length >> 1) + 1);
  return [...line.slice(0, met), { ...line[met]!, [axis]: wallBefore(line[met]!)! }];
}

/** The middle of the gap between a host and the next, along the line of hosts. */
function gapAfter(host: string, { anchors, hosts, isStacked }: Measures): number | undefined {
  const [one, next] = [anchors.get(host), anchors.get(hosts[hosts.indexOf(host) + 1] ?? '')];
  return one && next && (isStacked ? (one.bottom + next.top) / 2 : (one.right + next.left) / 2);
}

export function labelPointOf({ isLabelAtStart }: Link, line: readonly Point[], { isStacked }: Measures): Point {
  return isLabelAtStart && isStacked ? { x: line[0]!.x, y: line[0]!.y + 11 } : line[line.length >> 1]!;
}

/** A point just before the end of a line, where a mark doesn't cover what the line leads to. */
export function shortOf(line: readonly Point[]): Point {
  const tip = line.at(-1)!;
  return line.findLast(({ x, y }) => Math.hypot(tip.x - x, tip.y - y) >= 6) ?? line[0]!;
}

/** The two strokes of an arrowhead at the end of a line. */
export function arrowheadOf(line: readonly Point[]): Point[] {
  const [tip, from] = [line.at(-1)!, shortOf(line)];
  const angle = Math.atan2(from.y - tip.y, from.x - tip.x);
  const barb = (turn: number): Point => ({
    x: tip.x + 8 * Math.cos(angle + turn),
    y: tip.y + 8 * Math.sin(angle + turn),
  });
  return [barb(-0.5), tip, barb(0.5)];
}

/** A jagged line between a host and the next. */
export function breakAfter(host: string, measures: Measures): Point[] {
  const { anchors, isStacked, lane } = measures;
  const [one, at] = [anchors.get(host)!, gapAfter(host, measures)];
  if (at === undefined) return [];
  const [start, end] = isStacked ? [one.left - lane, one.right] : [one.top - lane, one.bottom];
  return Array.from({ length: Math.floor((end - start) / 10) + 1 }, (_, i) => {
    const [along, across] = [start + 10 * i, at + (i % 2 === 0 ? -3 : 3)];
    return isStacked ? { x: along, y: across } : { x: across, y: along };
  });
}

/** The end of a break that no link crosses. */
export function breakLabelAt(host: string, measures: Measures): Point {
  const { right = 0, bottom = 0 } = measures.anchors.get(host) ?? {};
  const at = gapAfter(host, measures) ?? 0;
  return measures.isStacked ? { x: right - 60, y: at } : { x: at, y: bottom + 5 };
}

/** An outline around each run of neighbors among some hosts, which includes the room for their arcs. */
export function outlinesOf(names: readonly string[], { anchors, hosts, isStacked, lane }: Measures): Box[] {
  const margin = 6;
  const runs: Box[][] = [];
  for (const [i, name] of hosts.entries()) {
    if (!names.includes(name)) continue;
    if (!names.includes(hosts[i - 1] ?? '')) runs.push([]);
    runs.at(-1)!.push(anchors.get(name)!);
  }
  return runs.map((boxes) => ({
    left: boxes[0]!.left - (isStacked ? Math.max(lane, margin) : margin),
    top: boxes[0]!.top - (isStacked ? 24 : Math.max(lane, 28)),
    right: boxes.at(-1)!.right + margin,
    bottom: boxes.at(-1)!.bottom + margin,
  }));
}
