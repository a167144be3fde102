import type { Entrance, Point, Target } from './routes.ts';

/** Pixels between a host and the line that runs down beside it. */
const trunkGap = 7;
/** Pixels over which separate lines to hosts below each other are spread. */
const lanesWidth = 10;

/** Measures where the map has put its ports, hosts and tasks. They wrap and grow, so only the browser knows. */
export class MapGeometry implements Entrance {
  readonly source: Point;
  readonly ports: ReadonlyMap<string, Point>;
  /** The y of the mesh's centre line. */
  readonly mesh: number;
  readonly hasMesh: boolean;
  readonly #map: Element;
  readonly #origin: DOMRect;
  /** Slides enlarge the map. */
  readonly #zoom: number;

  constructor(entrance: HTMLElement) {
    this.#map = entrance.parentElement!;
    this.#origin = entrance.getBoundingClientRect();
    this.#zoom = this.#origin.width / entrance.offsetWidth;
    this.source = this.#pointOf(entrance.querySelector('.source')!, 0.5, 0.5);
    this.mesh = this.#pointOf(entrance.querySelector('.mesh')!, 0, 0.5).y;
    this.hasMesh = !entrance.querySelector('.mesh.absent');
    const ports = [...entrance.querySelectorAll<HTMLElement>('[data-entry]')];
    this.ports = new Map(ports.map((port) => [port.dataset['entry']!, this.#pointOf(port, 0.5, 0)]));
  }

  /** A task or a standalone container on a host. Undefined if the map has no such host. */
  target(name: string, id = ''): Target | undefined {
    const host = this.#map.querySelector(`.host[aria-label="${CSS.escape(name)}"]`);
    if (!host) return undefined;
    const cell = host.querySelector(`[data-target="${CSS.escape(id)}"] .hexg`);
    const end = cell ? this.#pointOf(cell, 0, 0.5) : this.#pointOf(host.querySelector('header')!, 0, 0.5);
    const lane = this.hasMesh ? 0 : this.#laneOf(host);
    return { ...end, trunk: this.#pointOf(host, 0, 0).x - trunkGap - lane, level: this.mesh + lane };
  }

  /** Without a mesh, each port leads only to its own host. Hosts below each other must then not share a line. */
  #laneOf(host: Element): number {
    const left = (each: Element): number => Math.round(each.getBoundingClientRect().left);
    const column = [...this.#map.querySelectorAll('.host')].filter((each) => left(each) === left(host));
    return (lanesWidth * column.indexOf(host)) / Math.max(column.length - 1, 2);
  }

  /** @param across from 0 at the element's left edge to 1 at its right one, and `down` likewise */
  #pointOf(element: Element, across: number, down: number): Point {
    const { left, top, width, height } = element.getBoundingClientRect();
    const origin = this.#origin;
    return {
      x: (left + width * across - origin.left) / this.#zoom,
      y: (top + height * down - origin.top) / this.#zoom,
    };
  }
}
