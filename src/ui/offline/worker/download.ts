import { CacheFirst } from 'workbox-strategies';
import { partsFor, pathsWith, type WorkerQuestion, type Status } from '../protocol.ts';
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
 * Stores what the visitor needs of the service worker's own release. This is not part of installing the service worker, as Workbox's precaching
 * would be: browsers limit the time for that, and start it without asking the page whether data should be saved. Here a
 * page asks again and again until the download has ended, which also keeps the service worker running.
 */
export class Download {
  readonly #store: Store;
  readonly #isOpen: (client: string) => Promise<boolean>;
  #running: { readonly parts: readonly string[]; readonly done: Promise<Status['state']> } | undefined;
  #progress = 0;

  constructor(store: Store, isOpen: (client: string) => Promise<boolean>) {
    this.#store = store;
    this.#isOpen = isOpen;
  }

  /**
   * Starts or continues the download if that is wanted, and returns its status.
   * @param page the path of the page that asks. Its parts are added to those that the offline copy has
   */
  async status(wanted: WorkerQuestion['download'], page: string): Promise<Status> {
    const { own } = this.#store;
    const parts = [...new Set([...(await this.#store.parts()), ...partsFor(own, page)])];
    const state = await this.#state(wanted, parts);
    return { release: own.id, state, progress: this.#progress };
  }

  async #state(wanted: WorkerQuestion['download'], parts: readonly string[]): Promise<Status['state']> {
    const store = this.#store;
    if (!this.#running) {
      const missing = await store.missing(parts);
      if (missing.length > 0 && wanted !== 'again' && (await store.read('full')) === store.own.id) return 'full';
      if (missing.length > 0 && wanted === 'no') return 'incomplete';
      this.#running ??= { parts, done: this.#run(parts, missing).finally(() => (this.#running = undefined)) };
    }
    const { parts: fetched, done } = this.#running;
    const state = await Promise.race([
      done,
      new Promise<'downloading'>((go) => setTimeout(go, reportEvery, 'downloading')),
    ]);
    // A page with other parts may have started the download. This one then asks again, and gets its own.
    return fetched.toSorted().join() === parts.toSorted().join() ? state : 'downloading';
  }

  async #run(parts: readonly string[], missing: readonly string[]): Promise<Status['state']> {
    const store = this.#store;
    const { id } = store.own;
    const isAddition = (await store.read('complete')) === id;
    try {
      if (missing.length > 0) await this.#fetchAll([...missing], pathsWith(store.own, parts).length);
      if (!isAddition) {
        await store.write(`releases/${id}`, store.own);
        await store.write('complete', id);
      }
      for (const name of parts) if ((await store.read(`parts/${name}`)) !== id) await store.write(`parts/${name}`, id);
      this.#progress = 1;
      return 'complete';
    } catch (error) {
      if (!isQuotaError(error)) return 'interrupted';
      // An incomplete download is of little use offline, and would take the last room from saved labs.
      if (isAddition) await store.delete(missing);
      else await store.prune(this.#isOpen, 'delete');
      await store.write('full', id).catch(() => undefined);
      return 'full';
    }
  }

  /**
   * Fetches the files until one fails. What has arrived stays, so the next attempt continues from there.
   * @param all the number of files in the complete copy
   */
  async #fetchAll(missing: string[], all: number): Promise<void> {
    const { own } = this.#store;
    this.#progress = 1 - missing.length / all;
    const { quota = Infinity, usage = 0 } = 'storage' in navigator ? await navigator.storage.estimate() : {};
    if (quota - usage < (own.bytes * missing.length) / Object.keys(own.files).length + reserve)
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
