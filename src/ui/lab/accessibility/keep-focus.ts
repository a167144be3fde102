/** Elements that can have the focus. On the map, the arrow keys reach elements that Tab does not. */
const targets = '[data-target], a[href], button, input, select, [tabindex="0"]';

/**
 * When the focused element is removed or disabled, moves the focus to the nearest remaining element: otherwise the next
 * Tab would start at the top of the page. Does nothing if the learner has moved the focus away before.
 */
export function keepFocus(lab: Element): void {
  let held: { element: Element; parents: readonly Element[] } | undefined;
  const isUsable = (element: Element): boolean => element.isConnected && !element.matches(':disabled');
  lab.addEventListener('focusin', ({ target }) => {
    if (target instanceof Element) held = { element: target, parents: parentsOf(target, lab) };
  });
  // Browsers may fire `focusout` while they remove an element: check afterwards whether it is still there.
  lab.addEventListener('focusout', () => {
    const left = held;
    queueMicrotask(() => {
      if (held === left && left && isUsable(left.element)) held = undefined;
    });
  });
  new MutationObserver(() => {
    if (!held || isUsable(held.element)) return;
    const { element, parents } = held;
    held = undefined;
    const now = document.activeElement;
    if (now !== null && now !== document.body && now !== element) return;
    for (const parent of parents.filter((each) => each.isConnected)) {
      const near = [...parent.querySelectorAll<HTMLElement>(targets)].find(
        (each) => isUsable(each) && each.checkVisibility({ visibilityProperty: true }),
      );
      if (near) return near.focus({ preventScroll: true });
    }
  }).observe(lab, { childList: true, subtree: true, attributeFilter: ['disabled'] });
}

/** The ancestors of an element, from the inside out, up to `last`. */
function parentsOf(element: Element, last: Element): Element[] {
  const parents: Element[] = [];
  for (let each = element.parentElement; each; each = each === last ? null : each.parentElement) parents.push(each);
  return parents;
}
