import * as fakeIndexedDB from 'fake-indexeddb';
import { vi, type MockInstance } from 'vitest';
import { BrowserBackend } from '../../../src/client/storage/browser.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { memoryStorage } from '../ui/memory-storage.ts';

/** Replaces the storage globals with those of an empty browser. Call `restoreBrowser` afterwards. */
export function newBrowser(): LabStore {
  // The idb package needs the classes of IndexedDB as globals.
  for (const [name, value] of Object.entries(fakeIndexedDB)) if (name.startsWith('IDB')) vi.stubGlobal(name, value);
  vi.stubGlobal('indexedDB', new fakeIndexedDB.IDBFactory());
  vi.stubGlobal('localStorage', memoryStorage());
  return openStore();
}

export function restoreBrowser(): void {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
}

/** The store of another page in the current browser. */
export const openStore = (): LabStore => new LabStore(new BrowserBackend());

export const keysIn = (store: LabStore): Promise<string[]> => store.read((labs) => labs.keys());

/** Makes the database run out of room after this many more labs, until the returned mock is restored. */
export function fillDatabase(room = 0): MockInstance {
  const put = vi.spyOn(fakeIndexedDB.IDBObjectStore.prototype, 'put');
  for (let i = 0; i < room; i++) put.mockImplementationOnce(realPut);
  return put.mockImplementation(() => {
    throw new DOMException('The quota has been exceeded.', 'QuotaExceededError');
  });
}

const realPut = Reflect.get(fakeIndexedDB.IDBObjectStore.prototype, 'put');
