import type { LabStore } from '../../client/storage/lab-store.ts';
import { exportWork } from '../../client/storage/work-file.ts';
import { coursePrefix } from './course-storage.ts';
import { profileName } from './visit.ts';
import { saveFile } from '../controls/save-file.ts';

/** Lets the browser save a file with all of the learner's work. Returns the labs that had to be left out. */
export async function saveWork(store: LabStore): Promise<string[]> {
  const owner = profileName();
  const { text, skipped } = await exportWork(store, coursePrefix(), owner);
  const day = new Date().toLocaleDateString('sv');
  saveFile(`${['swarmbox', ...(owner?.match(/[\p{L}\p{N}]+/gu) ?? []), day].join('-')}.json`, text, 'application/json');
  return skipped;
}
