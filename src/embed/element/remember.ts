import type { SwarmLabElement } from '../page/element.ts';
import { readState } from '../../ui/embedded/lab-state.ts';
import { ownExercise } from './exercise.ts';
import { labNumbers } from './lab-numbers.ts';
import { hasLabOf, mergeState, withOwnLab, workOf } from './merge-state.ts';

/* The entry of remember.js, which stores the state of a lab with `remember` in its page's `localStorage`. */

const nameOf = (element: HTMLElement): string =>
  element.id || ['lesson', 'incident', 'src', 'step'].flatMap((name) => element.getAttribute(name) ?? []).join('/');

async function keyOf(element: HTMLElement): Promise<string> {
  const prefix = `swarmbox:lab:${location.pathname}#`;
  if (nameOf(element)) return prefix + nameOf(element);
  const labs = [...document.querySelectorAll<HTMLElement>('swarm-lab')];
  const isNumbered = (lab: HTMLElement): boolean => lab.hasAttribute('remember') && !nameOf(lab);
  const exercises = await Promise.all(
    labs.map(async (lab) => (isNumbered(lab) ? ownExercise(lab).catch(() => undefined) : undefined)),
  );
  const stored = storedKeys()
    .filter((key) => key.startsWith(prefix) && /^\d+$/.test(key.slice(prefix.length)))
    .map((key) => [Number(key.slice(prefix.length)), readState(read(key)).exercise] as const);
  const position = labs.indexOf(element);
  return `${prefix}${labNumbers(exercises, new Map(stored))[position] ?? position}`;
}

function storedKeys(): string[] {
  try {
    return Object.keys(localStorage).sort();
  } catch {
    return [];
  }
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
  void keyOf(element).then((key) => signal.aborted || keep(element, key, signal));
}

function keep(element: SwarmLabElement, key: string, signal: AbortSignal): void {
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
  const store = async (state: string, base = seen): Promise<void> => {
    hasStarted = true;
    localStorage.setItem(key, await mergeState(state, base, read(key)));
    seen = state;
    sessionStorage.setItem(key, workOf(state));
  };
  const report = (error: unknown): void => {
    void ask({ type: 'unsaved' });
    element.dispatchEvent(new CustomEvent('error', { detail: { message: String(error) } }));
  };
  const follow = (event: StorageEvent): void => {
    if (event.key !== key || event.newValue === null) return;
    // A lab that hasn't started continues from another tab's work.
    if (!hasStarted) restore();
    // `localStorage` has no transactions, so the other tab may have written without seeing this one's last state.
    else if (!hasLabOf(read(key), seen)) store(seen, '').catch(report);
  };
  addEventListener('storage', follow, { signal });
  element.addEventListener(
    'state',
    (event) => void store((event as CustomEvent<{ state: string }>).detail.state).catch(report),
    { signal },
  );
}
