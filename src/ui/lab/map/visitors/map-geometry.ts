import type { Branch, Entrance, Point } from './routes.ts';
import * as hostCss from '../host.module.css';
import * as css from './visitors.module.css';
import * as workloadMarksCss from '../shapes/workload-marks.module.css';

/** Pixels between a task in a row and the line that runs above it. */
const laneGap = 3;

/** Measures where the map has put its ports, hosts and tasks. They wrap and grow, so only the browser knows. */
export class MapGeometry implements Entrance {
  readonly source: Point;
  readonly ports: ReadonlyMap<string, Point>;
  readonly isSideways: boolean;
  /** The middle of the mesh. Its place is kept even if there is none. */
  readonly mesh: Point;
  readonly #yard: Element;
  readonly #origin: DOMRect;
  /** Slides enlarge the map. */
  readonly #zoom: number;

  constructor(entrance: HTMLElement) {
    this.#yard = entrance.parentElement!;
    this.#origin = entrance.getBoundingClientRect();
    this.#zoom = this.#origin.width / entrance.offsetWidth;
    const mesh = entrance.querySelector<HTMLElement>(`.${css.mesh}`)!;
    this.isSideways = mesh.offsetHeight > mesh.offsetWidth;
    this.source = this.#pointOf(entrance.querySelector(`.${css.source}`)!, 0.5, 0.5);
    this.mesh = this.#pointOf(mesh, 0.5, 0.5);
    const ports = [...entrance.querySelectorAll<HTMLElement>('[data-entry]')];
    const [across, down] = this.isSideways ? [1, 0.5] : [0.5, 0];
    this.ports = new Map(ports.map((port) => [port.dataset['entry']!, this.#pointOf(port, across, down)]));
  }

  /** To a task or a standalone container on a host. Undefined if the map has no such host. */
  branch(name: string, id = ''): Branch | undefined {
    const host = this.#yard.querySelector(`.${hostCss.host}[aria-label="${CSS.escape(name)}"]`);
    if (!host) return undefined;
    const cell = host.querySelector<HTMLElement>(`[data-target="${CSS.escape(id)}"]`);
    if (!cell) {
      const end = this.isSideways ? this.#pointOf(host, 1, 0.5) : this.#pointOf(host, 0.5, 0);
      return [this.isSideways ? { ...end, x: this.mesh.x } : { ...end, y: this.mesh.y }, end];
    }
    // The symbol may be on its way, but its offset is where it will stand.
    const [corner, symbol] = [
      this.#pointOf(cell, 0, 0),
      cell.querySelector<HTMLElement>(`.${workloadMarksCss.symbol}`)!,
    ];
    const [x, y] = [corner.x + symbol.offsetLeft + symbol.offsetWidth / 2, corner.y + symbol.offsetTop];
    const end = { x, y: y + laneGap };
    return this.isSideways
      ? [{ x: this.mesh.x, y: y - laneGap }, { x, y: y - laneGap }, end]
      : [{ x, y: this.mesh.y }, end];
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
