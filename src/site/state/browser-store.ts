import { BrowserBackend } from '../../client/storage/browser.ts';
import { LabStore } from '../../client/storage/lab-store.ts';

/** A connection to the labs in this browser. The database is opened when it is first used. */
export const browserStore = (): LabStore => new LabStore(new BrowserBackend());
