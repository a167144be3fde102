import { signal } from '@preact/signals';
import type { ScriptLine } from '../../lab/index.ts';
import { closedLab, earlierName, labStore, type SavedLab } from './stored-lab.ts';

/*
 * The learner's labs in IndexedDB, by name: the present one of each lesson, and earlier ones that it has replaced.
 * Without a database they last as long as the page.
 */

export type { SavedLab };

const database = 'swarmbox';

/** Differs between builds of the site: the name of this script has a hash of all that it loads, the emulator too. */
export const build = import.meta.url;

/** The reason why the last attempt to store a lab failed. */
export const notStored = signal<'blocked' | 'full' | undefined>(undefined);

function open(): Promise<IDBDatabase> {
  return new Promise((resolve, reject) => {
    const request = indexedDB.open(database, 1);
    request.onupgradeneeded = () => request.result.createObjectStore(labStore);
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error ?? new Error('no database'));
  });
}

/** Opens the database, with the labs of pages that were closed too soon for it. */
async function openWithClosed(): Promise<IDBDatabase> {
  const db = await open();
  if (hasClosed()) await import('./closed-labs.ts').then(({ takeClosed }) => takeClosed(db)).catch(() => {});
  return db;
}

function hasClosed(): boolean {
  try {
    return Object.keys(localStorage).some((key) => key.startsWith(closedLab));
  } catch {
    // There is no storage.
    return false;
  }
}

let opened: Promise<IDBDatabase> | undefined;

/** Makes the requests of a transaction. If it makes more requests after an answer, it also commits the transaction. */
type MakeRequests<T> = (store: IDBObjectStore, transaction: IDBTransaction) => IDBRequest<T>;

async function attempt<T>(mode: IDBTransactionMode, work: MakeRequests<T>, makesMore = false): Promise<T> {
  const db = await (opened ??= openWithClosed());
  return new Promise((resolve, reject) => {
    const transaction = db.transaction(labStore, mode);
    const request = work(transaction.objectStore(labStore), transaction);
    // Without this, the browser commits in a later task, which does not run if the page is being closed.
    // Chromium completes a committed read before it has read a large value, so only writes are committed.
    if (mode === 'readwrite' && !makesMore) transaction.commit();
    // Some browsers report a lack of room only at the end of a transaction.
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error ?? new Error('no store'));
  });
}

/** Makes requests to the stored labs. Undefined where there is no database. */
export async function withStore<T>(
  mode: IDBTransactionMode,
  work: MakeRequests<T>,
  makesMore?: boolean,
): Promise<T | undefined> {
  try {
    // Browsers may close a database by themselves, as Safari does after some time in the background: the second attempt
    // opens it again.
    const result = await attempt(mode, work, makesMore).catch(() => {
      opened = undefined;
      return attempt(mode, work, makesMore);
    });
    notStored.value = undefined;
    return result;
  } catch (error) {
    opened = undefined;
    notStored.value = error instanceof Error && error.name === 'QuotaExceededError' ? 'full' : 'blocked';
    return undefined;
  }
}

let asked = false;

/** Asks the browser, once, to keep the site's storage when it runs out of room. */
function askToKeep(): void {
  if (asked || !('storage' in navigator)) return;
  asked = true;
  navigator.storage.persist().catch(() => undefined);
}

export const loadLab = (name: string): Promise<SavedLab | undefined> =>
  withStore<SavedLab | undefined>('readonly', (store) => store.get(name) as IDBRequest<SavedLab | undefined>);

/**
 * Whether the learner has never begun the lesson in this browser: then there is no saved lab to wait for.
 *
 * @param begins notes that the lesson has begun, which its own code may do only after the first commands
 */
export function isFirstVisit(begins = false): boolean {
  try {
    const key = document.getElementById('text')!.dataset['progress'];
    if (key === undefined || localStorage.getItem(key) !== null) return false;
    if (begins) localStorage.setItem(key, '{}');
    return true;
  } catch {
    // The page has no lesson, or there is no storage.
    return false;
  }
}

/** The last line of the lab that was stored last. */
let stored: ScriptLine | undefined;

/**
 * Saves a lab. A browser may close a page before its database has stored what is new: that is kept elsewhere too, see
 * closed-labs.ts.
 */
export async function saveLab(name: string, saved: SavedLab, isClosing = false): Promise<void> {
  const last = saved.lines.at(-1);
  if (isClosing && last !== stored) {
    try {
      // There is little room here, and the progress needs it too.
      localStorage.setItem(closedLab + name, JSON.stringify({ ...saved, picture: undefined }));
    } catch {
      // There is no room, or no storage.
    }
  }
  isFirstVisit(true);
  askToKeep();
  if (await withStore('readwrite', (store) => store.put(saved, name))) stored = last;
}

/**
 * Turns the lab that is stored under a name into an earlier lab, to make room for a new one. This takes one
 * transaction, so that a lab that is saved in the meantime is not moved.
 */
export async function setAside(name: string): Promise<void> {
  const work: MakeRequests<SavedLab | undefined> = (store, transaction) => {
    const request = store.get(name) as IDBRequest<SavedLab | undefined>;
    request.onsuccess = () => {
      if (request.result) {
        store.put(request.result, earlierName(name, request.result));
        store.delete(name);
      }
      transaction.commit();
    };
    return request;
  };
  await withStore('readwrite', work, true);
}
