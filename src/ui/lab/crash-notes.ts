import type { CrashNote, CrashNotes } from '../../client/crash-guard.ts';
import { isByLearner } from '../../client/script.ts';
import type { SavedLab } from '../../client/storage/saved-lab.ts';
import { webStorage } from '../../client/storage/web-storage.ts';
import { inCourse } from '../storage/course-storage.ts';
import { SafeStore, tabStore } from '../storage/safe-store.ts';

/** Keeps a lab's note in the tab's storage. Other tabs mustn't see it: they couldn't tell a crash from a replay under way. */
function notesIn(store: SafeStore, name: string): CrashNotes {
  const key = `swarmbox:replaying:${inCourse(name)}`;
  return {
    read: () => store.readJson(key, (note: CrashNote) => note),
    write: (note) => store.writeJson(key, note),
  };
}

/** For a page of the site. One that is framed by another, such as an author's preview, may show its lab twice at once. */
export const crashNotesFor = (name: string): CrashNotes | undefined =>
  globalThis.frameElement ? undefined : notesIn(tabStore, name);

/**
 * For a lab that an embedding page brings back. This is all that an embed stores itself, because a message to its page may
 * not get out before a crash. A tab's frames share their storage, so the time of the first input tells their labs apart.
 */
export const crashNotesInEmbed = (name: string, { lines }: SavedLab): CrashNotes =>
  notesIn(new SafeStore(webStorage(() => sessionStorage)), `${name}:${lines.find(isByLearner)?.at}`);
