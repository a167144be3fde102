import { localValues } from '../../../client/storage/browser.ts';
import { StoredDraft } from '../../../client/storage/stored-draft.ts';
import { followProfile, storagePrefix } from '../../../ui/storage/course-storage.ts';

/** A draft of the person who is using the page. */
export function openDraft(name: 'swarmbox:workshop' | 'swarmbox:workshop-lesson'): StoredDraft {
  followProfile();
  return new StoredDraft(localValues(storagePrefix()), name);
}
