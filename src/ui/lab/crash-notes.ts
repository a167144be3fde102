import type { CrashNote, CrashNotes } from '../../client/crash-guard.ts';
import { inCourse } from '../storage/course-storage.ts';
import { tabStore } from '../storage/safe-store.ts';

/** Keeps a lab's note in the tab's storage. Frames get none: several may show the same lab, and they share that storage. */
export function crashNotesFor(name: string): CrashNotes | undefined {
  if (typeof window === 'undefined' || window.top !== window) return undefined;
  const key = `swarmbox:replaying:${inCourse(name)}`;
  return {
    read: () => tabStore.readJson(key, (note: CrashNote) => note),
    write: (note) => tabStore.writeJson(key, note),
  };
}
