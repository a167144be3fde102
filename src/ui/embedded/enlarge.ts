const windowFilling =
  'all: initial; position: fixed; inset: 0; width: 100%; height: 100%; z-index: 2147483647; background: Canvas;';

/** The frames around a page, as far as they belong to its origin. */
const framesAround = (page: Window): HTMLElement[] =>
  page.frameElement ? [page.frameElement as HTMLElement, ...framesAround(page.parent)] : [];

/** Stretches a frame over its window, and returns a function that puts it back. */
function stretch(frame: HTMLElement): () => void {
  const { cssText } = frame.style;
  frame.style.cssText = windowFilling.replaceAll(';', ' !important;');
  // A popover lies above the page's own bars, whatever their z-index. Safari has them from version 17.
  frame.setAttribute('popover', 'manual');
  if ('showPopover' in frame) frame.showPopover();
  return () => {
    frame.removeAttribute('popover');
    frame.style.cssText = cssText;
  };
}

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

/** Whether `enlarge` can do anything for this frame's parent. */
export const canEnlargeParent = (): boolean =>
  frameElement !== null && (parent.frameElement !== null || parent.document.fullscreenEnabled);
