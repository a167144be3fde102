/* The lines along which visitors travel over the map, in pixels from the top left corner of its entrance. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Where a route ends: at a task's hexagon, or at the side of its host if no task is drawn. */
export interface Target extends Point {
  /** The x of the line that leads down from the mesh, beside the target's host. */
  readonly trunk: number;
  /** The y at which the way from a port to the trunk runs: that of the mesh, if there is one. */
  readonly level: number;
}

/** The places on the map that all routes share. */
export interface Entrance {
  readonly source: Point;
  /** The middle of the top edge of each host's port, by the host's name. */
  readonly ports: ReadonlyMap<string, Point>;
}

const curveSegments = 12;

/** An S-shaped curve from the source down to a port. */
export function toPort(source: Point, port: Point): Point[] {
  return Array.from({ length: curveSegments + 1 }, (_, i) => {
    const s = i / curveSegments;
    // A cubic Bézier curve that leaves and arrives vertically.
    const [across, down] = [s * s * (3 - 2 * s), s * (1.8 - 2.4 * s + 1.6 * s * s)];
    return { x: source.x + (port.x - source.x) * across, y: source.y + (port.y - source.y) * down };
  });
}

/** From the mesh down to a target. */
export const toTarget = ({ x, y, trunk, level }: Target): Point[] => [
  { x: trunk, y: level },
  { x: trunk, y },
  { x, y },
];

/**
 * The whole way of a request. Without targets it ends at the port. A second target is reached directly, because a proxy
 * doesn't use the routing mesh.
 */
export function routeOf({ source, ports }: Entrance, entry: string, targets: readonly Target[]): Point[] {
  const port = ports.get(entry);
  if (!port) return [];
  const [first, ...further] = targets;
  return [...toPort(source, port), ...(first ? [{ x: port.x, y: first.level }, ...toTarget(first), ...further] : [])];
}

/** The share of a route's length at which each of its points is reached, from 0 to 1. */
export function sharesOf(route: readonly Point[]): number[] {
  let length = 0;
  const reached = route.map(({ x, y }, i) => (length += i && Math.hypot(x - route[i - 1]!.x, y - route[i - 1]!.y)));
  return reached.map((each) => each / (length || 1));
}

/** Lines as the `d` of an SVG path. */
export const pathData = (lines: readonly (readonly Point[])[]): string =>
  lines.map((line) => `M${line.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`).join('');
