import { BrowserBackend } from '../../client/storage/browser.ts';
import { LabStore } from '../../client/storage/lab-store.ts';
import { followProfile, inCourse, storagePrefix } from './course-storage.ts';

/** A connection to the labs in this browser. The database is opened when it is first used. */
export function browserStore(): LabStore {
  followProfile();
  const backend = new BrowserBackend(storagePrefix());
  addEventListener('pagehide', ({ persisted }) => {
    if (persisted) backend.freeze(new Promise((resolve) => addEventListener('pageshow', resolve, { once: true })));
  });
  return new LabStore(backend);
}

/** The channel on which tabs tell each other which labs they have opened. */
export const tabChannel = (): BroadcastChannel => new BroadcastChannel(inCourse('swarmbox:labs'));
