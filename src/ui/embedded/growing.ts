/** Whether this is a frame with `height=auto`, which is as high as its content unless it's expanded. */
export const isGrowing = (): boolean => document.documentElement.classList.contains('grows');

/** A frame that grows has nothing to scroll, so it scrolls the embedding page to what its reader has asked for. */
export function followInPage(element: Element): void {
  if (isGrowing() && document.hasFocus()) element.scrollIntoView({ block: 'nearest' });
}
