import { tabStore } from '../storage/safe-store.ts';
import { partMissing, releaseTag } from './protocol.ts';
import { recover } from './recovery.ts';
import { fetchPage, reloadSaved, savePage } from './reload.ts';
import { watchTyping } from './typing.ts';

async function servedRelease(): Promise<string | undefined> {
  const page = new DOMParser().parseFromString((await fetchPage()) ?? '', 'text/html');
  return page.querySelector<HTMLMetaElement>(`meta[name="${releaseTag}"]`)?.content;
}

/** Whether a form has text that may be stored nowhere, such as a pasted roster. Terminals and editors keep their own. */
const hasTypedText = (): boolean =>
  [...document.querySelectorAll('textarea')].some(
    (field) => field.value !== '' && !field.readOnly && !field.closest('[data-keeps-text]'),
  );

async function saveAll(): Promise<boolean> {
  await savePage();
  return (document.labPage?.isStored ?? true) && !hasTypedText();
}

function whenPartIsMissing(report: () => void): void {
  for (const type of ['vite:preloadError', 'astro:hydration-error', partMissing]) addEventListener(type, report);
  addEventListener('error', ({ target }) => target instanceof HTMLScriptElement && report(), true);
  try {
    navigator.serviceWorker.addEventListener('message', ({ data }) => data === partMissing && report());
  } catch {
    // Pages on plain http have no `serviceWorker`, and reading it throws in sandboxed frames.
  }
  // LoadFailure.astro has seen what failed before this script arrived.
  if (document.querySelector('[data-unloaded]:not([hidden])')) report();
}

/**
 * Moves the page to the server's release once it misses a file of its own.
 *
 * @param ask offers the reload, if the page mustn't reload by itself
 */
export function watchMissingParts(release: string, ask: () => void): void {
  const pauseInTyping = watchTyping();
  const save = (): Promise<boolean> => pauseInTyping().then(saveAll);
  let state: 'wait' | 'check' | 'reload' | 'ask' = 'wait';
  const check = async (): Promise<void> => {
    state = 'check';
    state = await recover({ path: location.pathname, release, store: tabStore, servedRelease, save });
    if (state === 'reload') reloadSaved();
    if (state === 'ask') ask();
  };
  whenPartIsMissing(() => state === 'wait' && void check());
}
