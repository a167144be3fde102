/* The lines along which visitors travel over the map, in pixels from the top left corner of its entrance. */

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The way from the mesh to a task, or to its host's header if no task is drawn. */
export type Branch = readonly Point[];

/** The places on the map that all routes share. */
export interface Entrance {
  readonly source: Point;
  /** The middle of the edge of each host's port that faces the source, by the host's name. */
  readonly ports: ReadonlyMap<string, Point>;
  /** Whether hosts are rows, so that visitors come from the right rather than from above. */
  readonly isSideways: boolean;
}

const curveSegments = 12;

/** An S-shaped curve from the source to a port. */
export function toPort({ source, isSideways }: Entrance, port: Point): Point[] {
  return Array.from({ length: curveSegments + 1 }, (_, i) => {
    const s = i / curveSegments;
    // A cubic Bézier curve that leaves and arrives straight.
    const [across, along] = [s * s * (3 - 2 * s), s * (1.8 - 2.4 * s + 1.6 * s * s)];
    const [x, y] = isSideways ? [along, across] : [across, along];
    return { x: source.x + (port.x - source.x) * x, y: source.y + (port.y - source.y) * y };
  });
}

/** From a port straight on, until it's level with the start of a branch. */
export const throughPort = ({ isSideways }: Entrance, port: Point, { x, y }: Point): Point[] => [
  port,
  isSideways ? { x, y: port.y } : { x: port.x, y },
];

/**
 * The whole way of a request. Without branches it ends at the port. A second task is reached directly, because a proxy
 * doesn't use the routing mesh.
 */
export function routeOf(entrance: Entrance, entry: string, [first, ...further]: readonly Branch[]): Point[] {
  const port = entrance.ports.get(entry);
  if (!port) return [];
  const inside = first ? [...throughPort(entrance, port, first[0]!), ...first] : [];
  return [...toPort(entrance, port), ...inside, ...further.map((branch) => branch.at(-1)!)];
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
