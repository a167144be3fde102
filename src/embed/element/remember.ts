import type { SwarmLabElement } from '../page/element.ts';

/* The entry of remember.js, which stores the state of a lab with `remember` in its page's `localStorage`. */

function keyOf(element: HTMLElement): string {
  const content = ['lesson', 'incident', 'src', 'step'].flatMap((name) => element.getAttribute(name) ?? []).join('/');
  const name = element.id || content || [...document.querySelectorAll<HTMLElement>('swarm-lab')].indexOf(element);
  return `swarmbox:lab:${location.pathname}#${name}`;
}

/** Gives a frame that has just loaded its state, and stores the following ones until the signal says to stop. */
export default function remember(element: SwarmLabElement, signal: AbortSignal): void {
  if (signal.aborted) return;
  const key = keyOf(element);
  const ask: SwarmLabElement['request'] = (request) => element.request(request).catch(() => undefined);
  let state = '';
  try {
    state = localStorage.getItem(key) ?? '';
  } catch {
    // The reader hears of it when the first state can't be stored.
  }
  void ask({ type: 'restore', state });
  const store = (event: Event): void => {
    try {
      localStorage.setItem(key, (event as CustomEvent<{ state: string }>).detail.state);
    } catch (error) {
      void ask({ type: 'unsaved' });
      element.dispatchEvent(new CustomEvent('error', { detail: { message: String(error) } }));
    }
  };
  element.addEventListener('state', store, { signal });
}
