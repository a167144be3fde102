import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';
import { prefersStill } from '../motion.ts';
import type { ShownDiagram } from './use-picture.ts';
import { scrollerOf } from './use-fit.ts';

/** Milliseconds in which a diagram that has just appeared finds its layout. */
const settleTime = 150;

/** Where a diagram has to be scrolled, as on a phone, keeps the place in sight that its event has got to. */
export function useFollow(diagram: RefObject<HTMLElement>, shown: ShownDiagram | undefined): void {
  const { picture, step = Infinity } = shown ?? {};
  const passed = picture?.links?.filter((link) => link.step !== undefined && link.step <= step);
  const anchor = passed?.toSorted((a, b) => a.step! - b.step!).at(-1)?.to;
  const id = picture?.event?.id;
  useEffect(() => {
    if (anchor === undefined) return undefined;
    const timer = setTimeout(() => reveal(diagram.current!, anchor), settleTime);
    return () => clearTimeout(timer);
  }, [diagram, anchor, id]);
}

function reveal(element: HTMLElement, anchor: string): void {
  const target = element.querySelector(`[data-anchor="${CSS.escape(anchor)}"]`);
  const scroller = scrollerOf(element);
  if (!target) return;
  // `scrollIntoView` would also scroll the page around a frame.
  const { top, bottom } = target.getBoundingClientRect();
  const above = top - scroller.getBoundingClientRect().top;
  const below = bottom - element.querySelector('.diagram-caption')!.getBoundingClientRect().top;
  const margin = 12;
  const distance = above < 0 ? above - margin : below > 0 ? Math.min(below + margin, above) : 0;
  scroller.scrollBy({ top: distance, behavior: prefersStill() ? 'instant' : 'smooth' });
}
