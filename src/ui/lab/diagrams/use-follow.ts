import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { prefersStill } from '../motion.ts';
import type { ShownDiagram } from './use-picture.ts';
import { scrollerOf } from './use-fit.ts';
import * as css from './diagram.module.css';
import * as hostCss from '../map/host.module.css';
import * as machinesCss from '../map/machines.module.css';
import * as mapLayoutCss from '../map/map-layout.module.css';
import * as workloadsCss from '../map/shapes/workloads.module.css';

/** Milliseconds in which a diagram that has just appeared finds its layout. */
const settleTime = 150;

/** What a picture is about, the most telling first. */
const subjects = [
  `.${workloadsCss.cells} > [data-marked]`,
  `.${hostCss.host}:is(.${hostCss.down}, .${hostCss.troubled})`,
  `.${hostCss.host}:has(.${workloadsCss.cells} > :not([data-dimmed], .${workloadsCss.vacant}))`,
  `.${hostCss.hosts}, .${mapLayoutCss.columns}`,
];

/**
 * Where a diagram has to be scrolled, as above a phone's keyboard, keeps its subject in sight, or the place that its
 * event has got to. The learner's own scrolling stands until that or the room changes.
 */
export function useFollow(diagram: RefObject<HTMLElement>, shown: ShownDiagram | undefined): void {
  const { picture, step = Infinity } = shown ?? {};
  const passed = picture?.links?.filter((link) => link.step !== undefined && link.step <= step);
  const anchor = passed?.toSorted((a, b) => a.step! - b.step!).at(-1)?.to;
  const id = picture?.event?.id;
  const last = useRef<readonly unknown[]>([]);
  useEffect(() => {
    const [element, scroller] = [diagram.current!, scrollerOf(diagram.current!)];
    const selectors = anchor === undefined ? subjects : [`[data-anchor="${CSS.escape(anchor)}"]`];
    const follow = (): void => {
      if (element.hasAttribute('data-fits')) return;
      const [target] = selectors.flatMap((selector) => element.querySelector(selector) ?? []);
      const now = [target, id, scroller.clientHeight];
      if (target && now.some((each, i) => each !== last.current[i])) reveal(element, target);
      last.current = now;
    };
    let timer: ReturnType<typeof setTimeout> | undefined;
    const observer = new ResizeObserver(() => {
      clearTimeout(timer);
      timer = setTimeout(follow, settleTime);
    });
    for (const each of [scroller, element.querySelector(`.${machinesCss.map}`)!]) observer.observe(each);
    return () => {
      clearTimeout(timer);
      observer.disconnect();
    };
  }, [diagram, anchor, id, picture?.sentence]);
}

function reveal(element: HTMLElement, target: Element): void {
  const scroller = scrollerOf(element);
  // `scrollIntoView` would also scroll the page around a frame.
  const { top, bottom } = target.getBoundingClientRect();
  const above = top - scroller.getBoundingClientRect().top;
  const below = bottom - element.querySelector(`.${css.diagramCaption}`)!.getBoundingClientRect().top;
  const margin = 6;
  const distance = above < 0 ? above - margin : below > 0 ? Math.min(below + margin, above) : 0;
  scroller.scrollBy({ top: distance, behavior: prefersStill() ? 'instant' : 'smooth' });
}
