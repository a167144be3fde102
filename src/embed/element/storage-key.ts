/**
 * Where the page's `localStorage` has the state of a lab with `remember`. Undefined without that attribute, or if the
 * browser blocks storage.
 */
export function storageKey(element: HTMLElement): string | undefined {
  try {
    // Merely reading it throws if it's blocked.
    if (!element.hasAttribute('remember') || !localStorage) return undefined;
  } catch {
    return undefined;
  }
  const content = ['lesson', 'incident', 'src', 'step'].flatMap((name) => element.getAttribute(name) ?? []).join('/');
  const name = element.id || content || [...document.querySelectorAll<HTMLElement>('swarm-lab')].indexOf(element);
  return `swarmbox:lab:${location.pathname}#${name}`;
}
