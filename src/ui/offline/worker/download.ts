import { CacheFirst } from 'workbox-strategies';
import type { Question, Status } from '../protocol.ts';
import { checked, requestFor } from './fetch-file.ts';
import type { Store } from './store.ts';

/** Files that are fetched at once. Browsers open six connections to a server, and the page needs some of them. */
const lanes = 3;
/** Bytes of storage that the download leaves free, because the learner's saved labs share the same quota. */
const reserve = 20_000_000;
/** The longest time in milliseconds that a page waits for the status of a running download. */
const reportEvery = 1000;

const isQuotaError = (error: unknown): boolean => error instanceof Error && error.name === 'QuotaExceededError';

/**
 * Stores the service worker's own release. This is not part of installing the service worker, as Workbox's precaching
 * would be: browsers limit the time for that, and start it without asking the page whether data should be saved. Here a
 * page asks again and again until the download has ended, which also keeps the service worker running.
 */
export class Download {
  readonly #store: Store;
  readonly #isOpen: (client: string) => Promise<boolean>;
  #running: Promise<Status['state']> | undefined;
  #progress = 0;

  constructor(store: Store, isOpen: (client: string) => Promise<boolean>) {
    this.#store = store;
    this.#isOpen = isOpen;
  }

  /** Starts or continues the download if that is wanted, and returns its status. */
  async status(wanted: Question['download']): Promise<Status> {
    const state = await this.#state(wanted);
    return { release: this.#store.own.id, state, progress: this.#progress };
  }

  async #state(wanted: Question['download']): Promise<Status['state']> {
    const store = this.#store;
    if (!this.#running) {
      const missing = await store.missing();
      if (missing.length > 0 && wanted !== 'again' && (await store.read('full')) === store.own.id) return 'full';
      if (missing.length > 0 && wanted === 'no') return 'incomplete';
      this.#running ??= this.#run(missing).finally(() => (this.#running = undefined));
    }
    return Promise.race([
      this.#running,
      new Promise<'downloading'>((go) => setTimeout(go, reportEvery, 'downloading')),
    ]);
  }

  async #run(missing: string[]): Promise<Status['state']> {
    const store = this.#store;
    const { id } = store.own;
    try {
      if (missing.length > 0) await this.#fetchAll(missing);
      if ((await store.read('complete')) !== id) {
        await store.write(`releases/${id}`, store.own);
        await store.write('complete', id);
      }
      this.#progress = 1;
      return 'complete';
    } catch (error) {
      if (!isQuotaError(error)) return 'interrupted';
      // A part of the course is of little use offline, and would take the last room from saved labs.
      await store.prune(this.#isOpen, 'delete');
      await store.write('full', id).catch(() => undefined);
      return 'full';
    }
  }

  /** Fetches the files until one fails. What has arrived stays, so the next attempt continues from there. */
  async #fetchAll(missing: string[]): Promise<void> {
    const { own } = this.#store;
    const all = Object.keys(own.files).length;
    this.#progress = 1 - missing.length / all;
    const { quota = Infinity, usage = 0 } = 'storage' in navigator ? await navigator.storage.estimate() : {};
    if (quota - usage < own.bytes * (1 - this.#progress) + reserve)
      throw new DOMException('No room for the course', 'QuotaExceededError');
    await this.#store.write(`releases/${own.id}`, own);

    const errors: unknown[] = [];
    const lane = async (): Promise<void> => {
      for (let path = missing.shift(); path !== undefined && errors.length === 0; path = missing.shift())
        try {
          await this.#fetch(path);
          this.#progress += 1 / all;
        } catch (error) {
          errors.push(error);
        }
    };
    await Promise.all(Array.from({ length: lanes }, lane));
    if (errors.length > 0) throw errors.find(isQuotaError) ?? errors[0];
  }

  async #fetch(path: string, fresh = false): Promise<void> {
    const store = this.#store;
    const strategy = new CacheFirst({
      cacheName: store.cacheNames.files,
      fetchOptions: { priority: 'low' },
      plugins: [
        {
          cacheKeyWillBeUsed: () => Promise.resolve(store.keyOf(store.own, path)),
          fetchDidSucceed: ({ response }) => checked(response, store.own, path),
        },
      ],
    });
    // Workbox extends an event until the file is stored. The download outlasts the message that started it.
    const event = Object.assign(new Event('download'), { waitUntil: () => undefined });
    try {
      await Promise.all(strategy.handleAll({ request: requestFor(store.root, store.own, path, fresh), event }));
    } catch (error) {
      if (fresh || isQuotaError(error)) throw error;
      // The HTTP cache may have a damaged copy, and would keep it for a year.
      await this.#fetch(path, true);
    }
  }
}
