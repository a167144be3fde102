import { followProfile } from '../../../ui/storage/course-storage.ts';

/**
 * Calls `show` now, and whenever the learner's work or the day may have changed: after an import, in another tab, or
 * overnight.
 * @returns a function that stops it
 */
export function watchWork(show: () => void): () => void {
  const listening = new AbortController();
  const { signal } = listening;
  show();
  followProfile();
  for (const type of ['storage', 'pageshow', 'focus', 'swarmbox:imported']) addEventListener(type, show, { signal });
  document.addEventListener('visibilitychange', show, { signal });
  return () => listening.abort();
}
