import { cacheNamesOf, workerFile, type WorkerQuestion, type Status } from './protocol.ts';

/** What a page knows about the offline copy. */
export interface OfflineState {
  /** `unavailable`: the browser has no service workers, or refuses them. `on-request`: it asks to save data. */
  readonly copy: 'unavailable' | 'on-request' | 'downloading' | 'interrupted' | 'full' | 'complete';
  /** The share of the files that are stored, from 0 to 1. */
  readonly progress: number;
  /** Whether a reload would open another release than that of this page. */
  readonly outdated: boolean;
}

/** Milliseconds after which a service worker that has not answered counts as stopped or replaced. */
const patience = 20_000;
/** Milliseconds before an interrupted download is tried again: at first, and at most. */
const [firstPause, longestPause] = [5000, 600_000];
/** Milliseconds between two checks for a new release, when the learner comes back to the tab. */
const checkEvery = 600_000;

const savesData = (): boolean => (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true;

/**
 * Resolves when the newest service worker can be asked, or has failed. One that replaces another needn't be active for
 * that: browsers may let it wait for minutes while the old one is busy, and both use the same store.
 */
function settled(registration: ServiceWorkerRegistration): Promise<void> {
  const worker = registration.installing ?? registration.waiting ?? registration.active;
  return new Promise((resolve) => {
    const look = (): void => {
      const isWaiting = worker?.state === 'installed' && registration.active !== null;
      if (!worker || isWaiting || worker.state === 'activated' || worker.state === 'redundant') resolve();
    };
    worker?.addEventListener('statechange', look);
    look();
  });
}

/** A page's side of the offline copy: registers the service worker, drives its download and notices new releases. */
export class OfflineCopy {
  readonly #root: URL;
  readonly #script: URL;
  readonly #release: string;
  readonly #onChange: (state: OfflineState) => void;
  #state: OfflineState = { copy: 'unavailable', progress: 0, outdated: false };
  /** Whether the learner has asked for the download, and whether the service worker has yet to hear that. */
  #requested: 'no' | 'just now' | 'earlier' = 'no';
  /** Counts the calls of `#sync`: a new one replaces those that still run. */
  #round = 0;
  #checked = 0;
  #pause = firstPause;
  #retry: ReturnType<typeof setTimeout> | undefined;

  /**
   * @param root the site's first folder
   * @param release that of the page
   */
  constructor(root: URL, release: string, onChange: (state: OfflineState) => void) {
    this.#root = root;
    this.#script = new URL(workerFile, root);
    this.#release = release;
    this.#onChange = onChange;
  }

  start(): void {
    try {
      navigator.serviceWorker.addEventListener('controllerchange', () => this.#sync());
    } catch {
      // Pages on plain http have no `serviceWorker`, and reading it throws in sandboxed frames.
      return this.#change({ copy: 'unavailable' });
    }
    addEventListener('online', () => this.#sync());
    document.addEventListener('visibilitychange', () => {
      if (!document.hidden && Date.now() - this.#checked > checkEvery) this.#sync();
    });
    this.#sync();
  }

  /** Downloads the course although the browser asks to save data, or tries again after a failure. */
  request(): void {
    this.#requested = 'just now';
    this.#change({ copy: 'downloading' });
    this.#sync();
  }

  #change(changes: Partial<OfflineState>): void {
    this.#onChange((this.#state = { ...this.#state, ...changes }));
  }

  #sync(): void {
    const round = ++this.#round;
    clearTimeout(this.#retry);
    const follow = async (): Promise<void> => {
      for await (const changes of this.#states()) {
        if (round !== this.#round) return;
        if ((changes.progress ?? 0) > this.#state.progress) this.#pause = firstPause;
        this.#change(changes);
      }
    };
    void follow()
      .catch((error: unknown) => {
        // Failed requests are TypeErrors. All other errors mean that the browser refuses service workers or storage.
        if (round === this.#round) this.#change({ copy: error instanceof TypeError ? 'interrupted' : 'unavailable' });
      })
      .then(() => {
        if (round !== this.#round || this.#state.copy !== 'interrupted') return;
        this.#retry = setTimeout(() => this.#sync(), this.#pause);
        this.#pause = Math.min(2 * this.#pause, longestPause);
      });
  }

  /** Brings the offline copy up to date, and yields each change of state on the way. */
  async *#states(): AsyncGenerator<Partial<OfflineState>, undefined, undefined> {
    const mayDownload = this.#requested !== 'no' || !savesData();
    const found = await navigator.serviceWorker.getRegistration(this.#root);
    // A registration for a folder above belongs to another copy of the site, or to another application.
    let registration = found?.scope === this.#root.href ? found : undefined;
    if (registration?.active) {
      // Another tab may be the one that finds a new release.
      registration.onupdatefound = () => this.#sync();
      // On a bad connection the check for a new release takes long, and the stored copy is usable meanwhile.
      if (this.#state.copy === 'unavailable' && (await this.#isStored())) yield { copy: 'complete', progress: 1 };
      if (await this.#isWithdrawn(registration)) {
        await registration.unregister();
        for (const name of Object.values(cacheNamesOf(this.#root))) await caches.delete(name);
        return yield { copy: 'unavailable', outdated: true };
      }
    } else if (mayDownload) registration = await navigator.serviceWorker.register(this.#script);
    else return yield { copy: 'on-request' };
    // Tools that block service workers, such as Playwright, return no registration.
    if (!registration) return yield { copy: 'unavailable' };
    await settled(registration);

    for (;;) {
      const download = this.#requested === 'just now' ? 'again' : mayDownload ? 'yes' : 'no';
      if (download === 'again') this.#requested = 'earlier';
      const { state, progress, release } = await this.#ask(registration.waiting ?? registration.active, download);
      // Until its download is complete, the new release would come from the network.
      const isReady = state === 'complete' || (state !== 'downloading' && state !== 'interrupted' && navigator.onLine);
      const outdated = release !== this.#release && isReady;
      yield { copy: state === 'incomplete' ? 'on-request' : state, progress, outdated };
      if (state !== 'downloading') return;
    }
  }

  /** Whether the page's language has been stored completely, in the page's own release. */
  async #isStored(): Promise<boolean> {
    const [language] = location.pathname.slice(this.#root.pathname.length).split('/');
    const cacheName = cacheNamesOf(this.#root).notes;
    const note = await caches.match(new URL(`parts/${language}/`, this.#root), { cacheName });
    return (await note?.json()) === this.#release;
  }

  /**
   * Has the browser look for a new release. Returns true if the server answers but no longer has the service worker:
   * the site has moved, or another application uses the address now. Browsers would show the stored site for ever.
   */
  async #isWithdrawn(registration: ServiceWorkerRegistration): Promise<boolean> {
    this.#checked = Date.now();
    try {
      await registration.update();
      return false;
    } catch {
      const answer = await fetch(this.#script, { cache: 'no-store', redirect: 'manual' }).catch(() => undefined);
      if (!answer) return false;
      const isHtml = answer.headers.get('content-type')?.includes('html') === true;
      return answer.status === 404 || answer.status === 410 || (answer.ok && isHtml);
    }
  }

  #ask(worker: ServiceWorker | null, download: WorkerQuestion['download']): Promise<Status> {
    return new Promise((resolve, reject) => {
      if (!worker) return reject(new TypeError('The service worker could not be installed.'));
      const timer = setTimeout(() => reject(new TypeError('The service worker does not answer.')), patience);
      const { port1, port2 } = new MessageChannel();
      port1.onmessage = ({ data }: MessageEvent<Status | undefined>) => {
        clearTimeout(timer);
        port1.close();
        if (data) resolve(data);
        else reject(new Error('The service worker cannot use the cache storage.'));
      };
      worker.postMessage({ release: this.#release, download } satisfies WorkerQuestion, [port2]);
    });
  }
}
