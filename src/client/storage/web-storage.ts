import { problemOf, StorageError, type KeyValueStore } from './backend.ts';

/**
 * `localStorage` or `sessionStorage` as a store.
 * @param area returns one of them. Even reading the global throws if storage is blocked.
 */
export function webStorage(area: () => Storage, prefix = ''): KeyValueStore {
  const attempt = <T>(work: (storage: Storage) => T): T => {
    try {
      return work(area());
    } catch (error) {
      throw new StorageError(problemOf(error), { cause: error });
    }
  };
  return {
    keys: () =>
      attempt((storage) => Array.from({ length: storage.length }, (_, i) => storage.key(i)!))
        .filter((key) => key.startsWith(prefix))
        .map((key) => key.slice(prefix.length)),
    get: (key) => attempt((storage) => storage.getItem(prefix + key) ?? undefined),
    set: (key, value) => attempt((storage) => storage.setItem(prefix + key, value)),
    delete: (key) => attempt((storage) => storage.removeItem(prefix + key)),
  };
}
