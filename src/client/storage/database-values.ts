import { openDB, type IDBPDatabase } from 'idb';
import { StorageError, type KeyValueStore } from './backend.ts';

type Database = IDBPDatabase<{ values: { key: string; value: string } }>;

/** Milliseconds after which the page goes on without the stored values. Safari sometimes never answers. */
const patience = 5000;

/**
 * Small texts in an IndexedDB database, for pages whose host clears `localStorage`. They're read when it opens, so other
 * tabs' later changes don't show. Writes finish in the background: after one has failed, they throw until one succeeds.
 */
export async function databaseValues(name: string): Promise<KeyValueStore> {
  const values = new Map<string, string>();
  let database: Database | undefined;
  let isFailing = true;

  const open = async (): Promise<Database> =>
    (database = await openDB(name, 1, { upgrade: (created) => void created.createObjectStore('values') }));

  async function load(): Promise<void> {
    for await (const { key, value } of (await open()).transaction('values').store) values.set(key, value);
    isFailing = false;
  }

  async function persist(key: string, value: string | undefined): Promise<void> {
    try {
      const transaction = (database ?? (await open())).transaction('values', 'readwrite');
      const request = value === undefined ? transaction.store.delete(key) : transaction.store.put(value, key);
      // Otherwise it would wait for the page, which may be about to close.
      transaction.commit();
      await Promise.all([request, transaction.done]);
      isFailing = false;
    } catch {
      isFailing = true;
      // The next write reconnects, since Safari drops connections in the background.
      database?.close();
      database = undefined;
    }
  }

  function write(key: string, value?: string): void {
    if (value === undefined) values.delete(key);
    else values.set(key, value);
    void persist(key, value);
    if (isFailing) throw new StorageError('blocked');
  }

  await Promise.race([load().catch(() => undefined), new Promise((resolve) => setTimeout(resolve, patience))]);
  return { keys: () => [...values.keys()], get: (key) => values.get(key), set: write, delete: (key) => write(key) };
}
