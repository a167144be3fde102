/** Pixels between the points at which the page is searched. No sidebar is narrower. */
const stride = 100;

function isPinned(element: Element | null): boolean {
  return (
    element !== null && (/fixed|sticky/.test(getComputedStyle(element).position) || isPinned(element.parentElement))
  );
}

const isSidebar = (element: Element): boolean =>
  element.clientHeight > innerHeight / 3 &&
  /auto|scroll/.test(getComputedStyle(element).overflowY) &&
  isPinned(element);

/** Sidebars don't scroll with the page, so each needs room of its own for its end to get above the dock. */
export class Sidebars {
  /** Animations override a style without touching the page's markup. */
  readonly #paddings = new Map<Element, Animation>();
  #height = 0;

  /** @param height of the dock; 0 if it's hidden */
  makeRoom(height: number): void {
    for (const [sidebar, padding] of this.#paddings)
      if (height !== this.#height || !sidebar.isConnected) {
        padding.cancel();
        this.#paddings.delete(sidebar);
      }
    this.#height = height;
    if (height === 0) return;
    const paddingBottom = `${height}px`;
    for (let x = stride / 2; x < innerWidth; x += stride)
      for (const element of document.elementsFromPoint(x, innerHeight - height))
        if (!this.#paddings.has(element) && isSidebar(element))
          this.#paddings.set(element, element.animate({ paddingBottom }, { fill: 'forwards' }));
  }
}
