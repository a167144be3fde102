import { followProfile } from '../../../ui/storage/course-storage.ts';

/** Calls `show` now, and whenever the learner's work or the day may have changed: after an import, in another tab, or overnight. */
export function watchWork(show: () => void): void {
  show();
  followProfile();
  for (const type of ['storage', 'pageshow', 'focus', 'swarmbox:imported']) addEventListener(type, show);
  document.addEventListener('visibilitychange', show);
}
