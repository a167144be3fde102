import { openDB, type DBSchema, type IDBPDatabase, type IDBPTransaction } from 'idb';
import {
  problemOf,
  StorageError,
  type KeyValueStore,
  type LabReader,
  type LabTransaction,
  type StorageBackend,
} from './backend.ts';
import type { SavedLab } from './saved-lab.ts';
import { webStorage } from './web-storage.ts';

interface Schema extends DBSchema {
  labs: { key: string; value: SavedLab };
}

/** Milliseconds after which a database that does not open counts as blocked. Safari sometimes never answers. */
const openTimeout = 10_000;

/** The browser's storage: labs in IndexedDB, and small values in localStorage. */
export class BrowserBackend implements StorageBackend {
  readonly values: KeyValueStore;
  readonly #prefix: string;
  #database: Promise<IDBPDatabase<Schema>> | undefined;
  #hasAskedToPersist = false;
  readonly #running = new Set<{ abort: () => void }>();
  /** Set while the page is frozen in the back/forward cache, and resolved when it is shown again. */
  #frozen: Promise<unknown> | undefined;

  /** @param prefix goes before the names of the database and of all keys, to keep them apart from another course's */
  constructor(prefix = '') {
    this.#prefix = prefix;
    this.values = localValues(prefix);
  }

  read<T>(work: (labs: LabReader) => Promise<T>): Promise<T> {
    return this.#transact('readonly', work);
  }

  write<T>(work: (labs: LabTransaction) => Promise<T>): Promise<T> {
    this.#askToPersist();
    return this.#transact('readwrite', work);
  }

  async #transact<T>(mode: 'readonly' | 'readwrite', work: (labs: LabTransaction) => Promise<T>): Promise<T> {
    let transaction: IDBPTransaction<Schema, ['labs'], 'readwrite'> | undefined;
    try {
      if (this.#frozen) await this.#frozen;
      const begun = (transaction = await this.#begin(mode as 'readwrite'));
      this.#running.add(begun);
      const { store } = begun;
      const result = work({
        keys: async () => (await store.getAllKeys()).filter((key) => typeof key === 'string'),
        get: async (key) => store.get(key),
        put: async (key, lab) => store.put(lab, key),
        delete: async (key) => store.delete(key),
      });
      // Some browsers report a lack of room only at the end of a transaction.
      const [value] = await Promise.all([result.catch((error: unknown) => abort(begun, error)), begun.done]);
      return value;
    } catch (error) {
      if (this.#frozen) return await this.#transact(mode, work);
      throw new StorageError(problemOf(error), { cause: error });
    } finally {
      if (transaction) this.#running.delete(transaction);
    }
  }

  /**
   * Call this when the page enters the back/forward cache. Safari would freeze a running transaction with the page, and
   * every later page would wait for it. So transactions are undone, and run again when `thawed` resolves.
   */
  freeze(thawed: Promise<unknown>): void {
    this.#frozen = thawed.then(() => (this.#frozen = undefined));
    for (const transaction of this.#running) tryToAbort(transaction);
  }

  async #begin(mode: 'readwrite') {
    const database = await this.#open();
    if (this.#frozen) await this.#frozen;
    try {
      return database.transaction('labs', mode);
    } catch {
      // The browser has closed the connection, as Safari does after some time in the background.
      this.#database = undefined;
      return (await this.#open()).transaction('labs', mode);
    }
  }

  #open(): Promise<IDBPDatabase<Schema>> {
    return (this.#database ??= new Promise<IDBPDatabase<Schema>>((resolve, reject) => {
      const opening = openDB<Schema>(`${this.#prefix}swarmbox`, 1, {
        upgrade: (database) => database.createObjectStore('labs'),
        terminated: () => (this.#database = undefined),
      });
      const timer = setTimeout(() => reject(new Error('The database does not open.')), openTimeout);
      void opening.then(resolve, reject).finally(() => clearTimeout(timer));
    }).catch((error: unknown) => {
      this.#database = undefined;
      throw error;
    }));
  }

  /** Asks the browser, once, to keep the site's storage when the disk runs low. */
  #askToPersist(): void {
    if (this.#hasAskedToPersist || !('storage' in navigator)) return;
    this.#hasAskedToPersist = true;
    navigator.storage.persist().catch(() => undefined);
  }
}

function tryToAbort(transaction: { abort: () => void }): void {
  try {
    transaction.abort();
  } catch {
    // It has already ended.
  }
}

/** Undoes the changes of a transaction whose work has failed, and passes the error on. */
function abort(transaction: { abort: () => void }, error: unknown): never {
  tryToAbort(transaction);
  throw error;
}

export const localValues = (prefix = ''): KeyValueStore => webStorage(() => localStorage, prefix);
