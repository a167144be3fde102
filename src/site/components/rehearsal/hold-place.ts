/** What a visitor does to move the page, or on it. */
const acts = ['wheel', 'touchstart', 'pointerdown', 'keydown'] as const;

/**
 * Scrolls so that an element is this far below the top of the window, and keeps it there while parts above it load, until
 * the visitor acts.
 *
 * @returns a function that lets go of the element
 */
export function holdPlace(element: HTMLElement, top: number): () => void {
  const place = (): void => scrollBy({ top: element.getBoundingClientRect().top - top, behavior: 'instant' });
  const observer = new ResizeObserver(place);
  const end = new AbortController();
  const letGo = (): void => {
    observer.disconnect();
    end.abort();
  };
  for (const act of acts) addEventListener(act, letGo, { capture: true, passive: true, signal: end.signal });
  observer.observe(document.body);
  place();
  return letGo;
}
