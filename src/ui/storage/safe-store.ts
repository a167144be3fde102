import type { KeyValueStore } from '../../client/storage/backend.ts';
import { webStorage } from '../../client/storage/web-storage.ts';

/**
 * Reads and writes small values without ever throwing. What can't be read counts as absent. Writing `undefined` deletes a
 * value, and a write returns false if storage is blocked or full.
 */
export class SafeStore {
  readonly #values: KeyValueStore;

  constructor(values: KeyValueStore) {
    this.#values = values;
  }

  readText(key: string): string | undefined {
    return attempt(() => this.#values.get(key));
  }

  /** @param revive checks or converts the parsed value, and may throw if it's damaged */
  readJson<T, R = T>(key: string, revive: (stored: T) => R | undefined = (stored) => stored as T & R): R | undefined {
    return attempt(() => {
      const stored = JSON.parse(this.#values.get(key) ?? 'null') as T | null;
      return stored === null ? undefined : revive(stored);
    });
  }

  writeText(key: string, text: string | undefined): boolean {
    try {
      if (text === undefined) this.#values.delete(key);
      else this.#values.set(key, text);
      return true;
    } catch {
      return false;
    }
  }

  writeJson(key: string, value: object | undefined): boolean {
    return this.writeText(key, value && JSON.stringify(value));
  }
}

function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** An embedded lab promises never to touch the browser's storage, so there it acts as if that were blocked. */
const storeOf = (storage: () => Storage): SafeStore =>
  new SafeStore(
    webStorage(() => {
      if (globalThis.document?.documentElement?.classList?.contains('embedded'))
        throw new Error('Embeds store nothing.');
      return storage();
    }),
  );

/** The browser's `localStorage`. A key belongs to the whole browser, unless it comes from `inCourse` or `acrossProfiles`. */
export const localStore = storeOf(() => localStorage);

/** The tab's `sessionStorage`. */
export const tabStore = storeOf(() => sessionStorage);
