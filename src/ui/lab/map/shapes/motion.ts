import type { Stage } from '../../diagrams/stage.ts';
import { prefersStill, watchableSpeed } from '../../motion.ts';
import * as css from '../machines.module.css';
import * as workloadMarksCss from './workload-marks.module.css';
import * as workloadsCss from './workloads.module.css';

/* How tasks come, go and make room. Only a task's figure moves, so that links can be measured meanwhile. */

const timing = { duration: 420, easing: 'cubic-bezier(0.2, 0, 0, 1)' };
/** Milliseconds for which a task that has gone keeps its seat, as it fades. */
export const fadeTime = 600;

export const isWatched = ({ isReady, clock }: Stage): boolean =>
  isReady && (clock.peek()?.rate ?? 0) <= watchableSpeed && !prefersStill();

/** Moves a figure to its place from where the middle of `start` is. */
function travel(figure: HTMLElement, start: DOMRect, from: Keyframe = {}): void {
  const end = figure.parentElement!.getBoundingClientRect();
  // Slides enlarge the map.
  const zoom = end.width / figure.parentElement!.offsetWidth;
  const x = (start.left + start.right - end.left - end.right) / 2 / zoom;
  const y = (start.top + start.bottom - end.top - end.bottom) / 2 / zoom;
  if (Math.hypot(x, y) > 1) figure.animate([{ ...from, translate: `${x}px ${y}px`, offset: 0 }], timing);
}

/** A new task comes from its place in the spec, or else grows where it stands. */
export function arrive(figure: HTMLElement, id: string): void {
  // By then, the whole picture has been fitted.
  queueMicrotask(() => {
    const place = figure.closest(`.${css.map}`)?.querySelector(`[data-anchor="${CSS.escape(`slot ${id}`)}"]`);
    const small = { scale: 0.5, opacity: 0.3, offset: 0 };
    if (place?.checkVisibility()) travel(figure, place.getBoundingClientRect(), small);
    else figure.animate([small], timing);
  });
}

/** Call this just before a list of tasks is redrawn. Those that stay then slide to their new places. */
export function makeRoom(list: HTMLElement): void {
  const before = [...list.querySelectorAll<HTMLElement>(`.${workloadMarksCss.cell} > .${workloadsCss.figure}`)].map(
    (figure) => [figure, figure.parentElement!.getBoundingClientRect()] as const,
  );
  queueMicrotask(() => {
    for (const [figure, start] of before) if (figure.isConnected && start.width > 0) travel(figure, start);
  });
}
