import { localValues } from '../../../../client/storage/browser.ts';
import { StoredDraft } from '../../../../client/storage/stored-draft.ts';
import { followProfile, storagePrefix } from '../../../../ui/storage/course-storage.ts';
import { preference, removePreference } from '../../../../ui/storage/preferences.ts';
import type { DraftKind } from './draft.ts';
import { draftKey, moveExercises } from './migrate.ts';

export interface OpenedDraft {
  readonly stored: StoredDraft;
  /** What the address asks to write, as in `#exercise`. */
  readonly wanted: DraftKind | undefined;
}

/** The draft of the person who is using the page. */
export async function openDraft(): Promise<OpenedDraft> {
  followProfile();
  const values = localValues(storagePrefix());
  const hadExercise = await moveExercises(values).catch(() => false);
  const name = location.hash.slice(1) || (hadExercise && preference('workshop-editor'));
  removePreference('workshop-editor');
  const wanted = name === 'exercise' || name === 'lesson' ? name : undefined;
  // Otherwise a reload would leave whatever the author has opened since.
  if (wanted) history.replaceState(history.state, '', location.pathname + location.search);
  const stored = new StoredDraft(values, draftKey);
  await stored.settled;
  return { stored, wanted };
}
