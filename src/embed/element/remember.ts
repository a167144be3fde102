import type { SwarmLabElement } from '../page/element.ts';
import { mergeState, withOwnLab, workOf } from './merge-state.ts';

/* The entry of remember.js, which stores the state of a lab with `remember` in its page's `localStorage`. */

function keyOf(element: HTMLElement): string {
  const content = ['lesson', 'incident', 'src', 'step'].flatMap((name) => element.getAttribute(name) ?? []).join('/');
  const name = element.id || content || [...document.querySelectorAll<HTMLElement>('swarm-lab')].indexOf(element);
  return `swarmbox:lab:${location.pathname}#${name}`;
}

function read(key: string, storage = (): Storage => localStorage): string {
  try {
    return storage().getItem(key) ?? '';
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
  /** The frame's latest state that is stored, or the one that it has taken to start with. */
  let seen = '';
  let hasStarted = false;
  const restore = (): void => {
    // After a reload, a tab goes on with its own lab.
    const state = withOwnLab(
      read(key),
      read(key, () => sessionStorage),
    );
    void ask({ type: 'restore', state }).then((isTaken) => isTaken && (seen = state));
  };
  restore();
  // A lab that hasn't started continues from another tab's work.
  addEventListener('storage', (event) => event.key === key && !hasStarted && restore(), { signal });
  const store = async (state: string): Promise<void> => {
    hasStarted = true;
    localStorage.setItem(key, await mergeState(state, seen, read(key)));
    seen = state;
    sessionStorage.setItem(key, workOf(state));
  };
  const report = (error: unknown): void => {
    void ask({ type: 'unsaved' });
    element.dispatchEvent(new CustomEvent('error', { detail: { message: String(error) } }));
  };
  element.addEventListener(
    'state',
    (event) => void store((event as CustomEvent<{ state: string }>).detail.state).catch(report),
    { signal },
  );
}
