import { isGrowing } from './growing.ts';

/** In pixels from the top of the frame. */
export interface Span {
  readonly top: number;
  readonly bottom: number;
}

/** Pixels kept clear for a bar at the top of the site's window. A frame can't see what covers it. */
const siteBar = 72;
/** The least span that is of any use, in pixels. */
const leastSpan = 300;

/** The part of a frame that grows which is on screen. It's undefined in any other window, or if little is visible. */
export async function visibleSpan(): Promise<Span | undefined> {
  if (!isGrowing()) return undefined;
  const { top, bottom } = await new Promise<DOMRectReadOnly>((resolve) =>
    new IntersectionObserver(([entry], observer) => {
      observer.disconnect();
      resolve(entry!.intersectionRect);
    }).observe(document.documentElement),
  );
  return bottom - top < leastSpan ? undefined : { top: top > 0 ? top + siteBar : 0, bottom };
}
