import type { SwarmLabElement } from '../page/element.ts';
import { isSameWork, mergeState } from './merge-state.ts';

/* The entry of remember.js, which stores the state of a lab with `remember` in its page's `localStorage`. */

function keyOf(element: HTMLElement): string {
  const content = ['lesson', 'incident', 'src', 'step'].flatMap((name) => element.getAttribute(name) ?? []).join('/');
  const name = element.id || content || [...document.querySelectorAll<HTMLElement>('swarm-lab')].indexOf(element);
  return `swarmbox:lab:${location.pathname}#${name}`;
}

function read(key: string): string {
  try {
    return localStorage.getItem(key) ?? '';
  } catch {
    // The reader hears of it when the first state can't be stored.
    return '';
  }
}

/** Gives a frame that has just loaded its state, and stores the following ones until the signal says to stop. */
export default function remember(element: SwarmLabElement, signal: AbortSignal): void {
  if (signal.aborted) return;
  const key = keyOf(element);
  const ask: SwarmLabElement['request'] = (request) => element.request(request).catch(() => undefined);
  const restore = (): void => void ask({ type: 'restore', state: read(key) });
  restore();
  /** Whether the latest stored work is another tab's. */
  let isBehind = false;
  let previous = '';
  const follow = (event: StorageEvent): void => {
    if (event.key !== key) return;
    isBehind = true;
    // A lab that hasn't started continues from there.
    if (!previous) restore();
  };
  addEventListener('storage', follow, { signal });
  const store = (event: Event): void => {
    const { state } = (event as CustomEvent<{ state: string }>).detail;
    if (isBehind && isSameWork(state, previous)) return;
    [isBehind, previous] = [false, state];
    try {
      localStorage.setItem(key, mergeState(state, read(key)));
    } catch (error) {
      void ask({ type: 'unsaved' });
      element.dispatchEvent(new CustomEvent('error', { detail: { message: String(error) } }));
    }
  };
  element.addEventListener('state', store, { signal });
}
