import { BrowserBackend } from '../../client/storage/browser.ts';
import { LabStore } from '../../client/storage/lab-store.ts';
import { storagePrefix } from './course-storage.ts';

/** A connection to the labs in this browser. The database is opened when it is first used. */
export function browserStore(): LabStore {
  const backend = new BrowserBackend(storagePrefix());
  addEventListener('pagehide', ({ persisted }) => {
    if (persisted) backend.freeze(new Promise((resolve) => addEventListener('pageshow', resolve, { once: true })));
  });
  return new LabStore(backend);
}
