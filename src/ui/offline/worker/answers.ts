import { isHashed, isPage, placeQuery, toolsQuery, type Release } from '../protocol.ts';
import type { FetchEvent } from './events.ts';
import { checked, requestFor } from './fetch-file.ts';
import type { Store } from './store.ts';

/** Milliseconds that a page waits for the network before a stored page of an earlier release is shown instead. */
const patience = 3000;

/** The folders that belong to the course in every release. */
const folders = /^(?:_astro|search)\//;

/** Other sites' frames share files with our tools, and with the experiments that our lessons open. */
const isForSite = (path: string, { searchParams }: URL, referrer: string): boolean =>
  path === 'embed/v1/tools.js' ||
  searchParams.has(toolsQuery) ||
  searchParams.has(placeQuery) ||
  (URL.canParse(referrer) && new URL(referrer).searchParams.has(placeQuery));

/** Answers the requests of the site's pages and their workers, each with files of the page's own release. */
export class Answers {
  readonly #store: Store;

  constructor(store: Store) {
    this.#store = store;
  }

  /**
   * The path in the site that an address stands for. Undefined for all that the service worker leaves alone: the class
   * server's API, embedded labs, and whatever else shares the origin.
   */
  pathOf(address: URL, referrer = ''): string | undefined {
    const { root, own } = this.#store;
    if (address.origin !== root.origin || !address.pathname.startsWith(root.pathname)) return undefined;
    const path = address.pathname.slice(root.pathname.length).replace(/(^|\/)index\.html$/, '$1');
    if (path.startsWith('embed/') && !isForSite(path, address, referrer)) return undefined;
    // A language's folder is known by its front page.
    const isInFolder = folders.test(path) || Object.hasOwn(own.files, path.slice(0, path.indexOf('/') + 1) || '/');
    return isInFolder || Object.hasOwn(own.files, path) || this.#lacksSlash(path) ? path : undefined;
  }

  async answer(request: Request, path: string, event: FetchEvent): Promise<Response> {
    const store = this.#store;
    if (isHashed(path)) {
      const stored = Object.hasOwn(store.own.files, path) ? store.file(store.own, path) : store.anyFile(path);
      return (await stored) ?? fetch(request);
    }
    // With `no-store`, a page finds out whether a reload would succeed.
    if (request.mode === 'navigate' || (isPage(path) && request.cache === 'no-store'))
      return this.#navigate(request, path, event);
    const id = await store.read(`pages/${event.clientId}`);
    // A worker gets the scripts of its page's release.
    if (id !== undefined && event.resultingClientId) await store.pin(event.resultingClientId, id);
    return id === undefined ? this.#unpinned(request, path) : this.#pinned(await store.release(id), request, path);
  }

  #lacksSlash(path: string): boolean {
    return Object.hasOwn(this.#store.own.files, `${path}/`);
  }

  /** The last release that was stored completely, or else what there is of the own one. */
  async #offlineCopy(): Promise<Release> {
    return (await this.#store.release(await this.#store.read('complete'))) ?? this.#store.own;
  }

  /** A page comes from the store once the newest release is complete. Until then, the network has the first try. */
  async #navigate(request: Request, path: string, event: FetchEvent): Promise<Response> {
    const store = this.#store;
    if (this.#lacksSlash(path)) {
      const address = new URL(request.url);
      address.pathname += '/';
      return Response.redirect(address);
    }
    const complete = await store.release(await store.read('complete'));
    const release = complete ?? store.own;
    const use = (stored: Response): Response => {
      if (event.resultingClientId) event.waitUntil(store.pin(event.resultingClientId, release.id));
      return stored;
    };
    const stored = await store.file(release, path);
    if (stored && complete === store.own) return use(stored);
    try {
      const slow = new Promise<undefined>((go) => stored && complete && setTimeout(go, patience));
      const response = await Promise.race([fetch(request), slow]);
      return stored && (!response || response.status >= 500) ? use(stored) : response!;
    } catch (error) {
      if (stored) return use(stored);
      const translation = await this.#translationOf(release, path);
      if (translation !== undefined)
        return Response.redirect(new URL(translation + new URL(request.url).search, store.root));
      const notFound = Object.hasOwn(release.files, path) ? undefined : await store.file(release, '404.html');
      if (!notFound) throw error;
      return use(new Response(notFound.body, { status: 404, headers: notFound.headers }));
    }
  }

  /** The path of the same page in a language that is stored. Offline, that is better than the browser's error. */
  async #translationOf(release: Release, path: string): Promise<string | undefined> {
    if (!Object.hasOwn(release.files, path)) return undefined;
    for (const folder of Object.keys(release.files).filter((each) => /^[^/]+\/$/.test(each))) {
      const translation = path.replace(/^[^/]+\//, folder);
      if (await this.#store.file(release, translation)) return translation;
    }
    return undefined;
  }

  /** A page that came from the network, and has not told its release yet, most likely has that of the server. */
  async #unpinned(request: Request, path: string): Promise<Response> {
    try {
      return await fetch(request);
    } catch {
      return (await this.#store.file(await this.#offlineCopy(), path)) ?? Response.error();
    }
  }

  /** @param release undefined if the page's release was never stored, and the server has moved on */
  async #pinned(release: Release | undefined, request: Request, path: string): Promise<Response> {
    if (!release) throw new Error(`${path} belongs to a release that is gone`);
    if (!Object.hasOwn(release.files, path)) return fetch(request);
    const stored = await this.#store.file(release, path);
    return stored ?? checked(await fetch(requestFor(this.#store.root, release, path)), release, path);
  }
}
