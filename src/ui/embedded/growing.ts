/** Whether this is a frame with `height=auto`, which is as high as its content unless it's expanded. */
export const isGrowing = (): boolean => document.documentElement.classList.contains('grows');

/** A frame that grows has nothing to scroll, so it scrolls the embedding page to what its reader has asked for. */
export function followInPage(element: Element): void {
  if (isGrowing() && document.hasFocus()) element.scrollIntoView({ block: 'nearest' });
}

/** A dialog opens in the middle of its frame, which may be off screen. */
export function followDialogs(): void {
  document.addEventListener('focusin', ({ target, relatedTarget }) => {
    const dialog = (target as Element).closest('dialog');
    if (dialog && !dialog.contains(relatedTarget as Node | null)) followInPage(dialog);
  });
}

/** In pixels from the top of the frame. */
export interface Span {
  readonly top: number;
  readonly bottom: number;
}

/** In pixels: the bar that many sites keep at the top of the window, and the least span that is of any use. */
const [siteBar, leastSpan] = [72, 300];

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
