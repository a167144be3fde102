import type { VisitView } from '../../../../lab/index.ts';
import { prefersStill, watchableSpeed } from '../../motion.ts';
import { sharesOf, type Point } from './routes.ts';
import * as css from './visitors.module.css';

/** Milliseconds of the lab's time for which a request is drawn. The real one takes about one. */
const lifetime = 2000;
/** The share of that time in which it travels. After that it fades, or stays as a cross if it failed. */
const travelShare = 0.75;
/** The lab's clock reaches the page late and in steps, so a dot that is off by fewer milliseconds is left alone. */
const tolerance = 250;

/**
 * The dots that travel along the routes of requests. The lab's clock sets where each one is, so they stop, speed up and
 * go back with it. The browser moves them in between, without any script.
 */
export class Dots {
  readonly #layer: HTMLElement;
  /** By the time of the request, since a lab that has gone back uses IDs again. */
  readonly #flying = new Map<number, { element: HTMLElement; animation: Animation }>();

  constructor(layer: HTMLElement) {
    this.#layer = layer;
  }

  /** Shows the requests that are under way at the lab's time `now`, which passes at `rate` times the real time. */
  show(visits: readonly VisitView[], now: number, rate: number, routeOf: (visit: VisitView) => Point[]): void {
    const isShown = rate <= watchableSpeed && !prefersStill();
    const ageOf = ({ at }: VisitView): number => Math.max(0, now - at) / 1000;
    const wanted = isShown ? visits.filter((visit) => ageOf(visit) < lifetime) : [];
    for (const [at, { element }] of this.#flying) {
      if (wanted.some((visit) => visit.at === at)) continue;
      element.remove();
      this.#flying.delete(at);
    }
    for (const visit of wanted) {
      if (!this.#flying.has(visit.at)) this.#launch(visit, routeOf(visit));
      const dot = this.#flying.get(visit.at);
      if (dot) follow(dot.animation, ageOf(visit), rate);
    }
  }

  /** Removes all dots, for example because their routes have moved. */
  clear(): void {
    this.#layer.replaceChildren();
    this.#flying.clear();
  }

  #launch(visit: VisitView, route: readonly Point[]): void {
    if (route.length === 0) return;
    const shares = sharesOf(route);
    const frames = route.map(({ x, y }, i) => ({
      transform: `translate(${x}px, ${y}px)`,
      offset: shares[i]! * travelShare,
      opacity: 1,
    }));
    const element = this.#layer.appendChild(document.createElement('i'));
    if (visit.failure) element.className = css.bad;
    const end = { ...frames.at(-1), offset: 1, opacity: visit.failure ? 1 : 0 };
    this.#flying.set(visit.at, { element, animation: element.animate([...frames, end], lifetime) });
  }
}

function follow(animation: Animation, age: number, rate: number): void {
  if (rate === 0) {
    // A pause takes effect in a later frame, when the dot may have arrived, unless the time is set afterwards.
    animation.pause();
    animation.currentTime = age;
    return;
  }
  if (Math.abs(Number(animation.currentTime) - age) > tolerance * rate) animation.currentTime = age;
  if (animation.playbackRate !== rate) animation.playbackRate = rate;
  if (animation.playState === 'paused') animation.play();
}
