import { stretch } from './stretch.ts';

/** The frames around a page, as far as they belong to its origin. */
const framesAround = (page: Window): HTMLElement[] =>
  page.frameElement ? [page.frameElement as HTMLElement, ...framesAround(page.parent)] : [];

/**
 * Enlarges a framed page of this origin without reloading it. It fills the screen or, where that's refused or unavailable
 * as on iPhones, the window.
 *
 * @param onEnd called when the page has its usual size again, which the browser may also bring about
 * @returns a function that ends it
 */
export function enlarge(page: Window, onEnd: () => void): () => void {
  const { document } = page;
  let restorers: (() => void)[] = [];
  const listening = new AbortController();
  const end = (): void => {
    listening.abort();
    if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined);
    for (const restore of restorers) restore();
    onEnd();
  };
  const { signal } = listening;
  document.addEventListener('fullscreenchange', () => document.fullscreenElement ?? end(), { signal });
  addEventListener('pagehide', end, { signal });
  const fillWindow = (): void => {
    if (!signal.aborted) restorers = framesAround(page).map(stretch);
  };
  if (document.fullscreenEnabled) document.documentElement.requestFullscreen().catch(fillWindow);
  else fillWindow();
  return end;
}

export const canEnlarge = (page: Window): boolean => page.frameElement !== null || page.document.fullscreenEnabled;
