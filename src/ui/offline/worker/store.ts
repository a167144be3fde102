import { cacheNamesOf, pathsWith, type Release } from '../protocol.ts';

/**
 * The offline copy in the browser's cache storage. One cache has the files of all stored releases, each under its
 * address and its hash, so releases share the files that they have in common. Browsers stop a service worker whenever
 * it is idle, so all that it must remember is in a second cache, as notes:
 *
 * - `releases/ID`: the list of a release's files
 * - `complete`: the ID of the last release that was stored completely, with the parts that were wanted then
 * - `parts/NAME`: the ID of the last release of which a part was stored. Later releases get that part too
 * - `full`: the ID of the last release for which there was no room
 * - `pages/CLIENT`: the ID of the release that an open page belongs to
 *
 * Notes outlive the service worker that wrote them: later releases must be able to read them.
 */
export class Store {
  readonly root: URL;
  /** The release that this service worker was built with. */
  readonly own: Release;
  readonly cacheNames: ReturnType<typeof cacheNamesOf>;

  constructor(root: URL, own: Release) {
    this.root = root;
    this.own = own;
    this.cacheNames = cacheNamesOf(root);
  }

  /** The key of a release's file in the cache. */
  keyOf(release: Release, path: string): string {
    return new URL(`${path}?sha256=${encodeURIComponent(release.files[path] ?? '')}`, this.root).href;
  }

  file(release: Release, path: string): Promise<Response | undefined> {
    return this.#match(this.keyOf(release, path), { cacheName: this.cacheNames.files });
  }

  /** A file of whichever stored release has it. */
  anyFile(path: string): Promise<Response | undefined> {
    return this.#match(new URL(path, this.root).href, { cacheName: this.cacheNames.files, ignoreSearch: true });
  }

  /** The names of the parts that the offline copy has, of whichever release. */
  async parts(): Promise<string[]> {
    return this.#notesIn('parts/');
  }

  /** The paths of the own release with some parts that are not stored. */
  async missing(parts: readonly string[]): Promise<string[]> {
    const stored = await (await caches.open(this.cacheNames.files)).keys();
    const keys = new Set(stored.map(({ url }) => url));
    return pathsWith(this.own, parts).filter((path) => !keys.has(this.keyOf(this.own, path)));
  }

  /** Deletes files of the own release. */
  async delete(paths: readonly string[]): Promise<void> {
    const files = await caches.open(this.cacheNames.files);
    await Promise.all(paths.map((path) => files.delete(this.keyOf(this.own, path))));
  }

  async release(id: string | undefined): Promise<Release | undefined> {
    if (id === undefined) return undefined;
    return id === this.own.id ? this.own : this.read<Release>(`releases/${id}`);
  }

  async read<Value = string>(note: string): Promise<Value | undefined> {
    const found = await this.#match(new URL(note, this.root).href, { cacheName: this.cacheNames.notes });
    return (await found?.json()) as Value | undefined;
  }

  async write(note: string, value: string | Release): Promise<void> {
    const notes = await caches.open(this.cacheNames.notes);
    await notes.put(new URL(note, this.root), new Response(JSON.stringify(value)));
  }

  /** Notes the release of an open page. If storage refuses that, the page counts as one that came from the network. */
  async pin(client: string, release: string): Promise<void> {
    await this.write(`pages/${client}`, release).catch(() => undefined);
  }

  /**
   * Deletes all releases but the last complete one and those of open pages.
   *
   * @param own whether to keep what is stored of the own release, or to delete it even if pages of it are open
   */
  async prune(isOpen: (client: string) => Promise<boolean>, own: 'keep' | 'delete'): Promise<void> {
    const notes = await caches.open(this.cacheNames.notes);
    const needed = new Set([this.own.id, await this.read('complete')]);
    for (const client of await this.#notesIn('pages/'))
      if (await isOpen(client)) needed.add(await this.read(`pages/${client}`));
      else await notes.delete(new URL(`pages/${client}`, this.root));
    if (own === 'delete') needed.delete(this.own.id);

    const unneeded = (await this.#notesIn('releases/')).filter((id) => !needed.has(id));
    if (unneeded.length === 0) return;
    const kept = new Set<string>();
    for (const id of needed) {
      const release = await this.release(id);
      if (release) for (const path of Object.keys(release.files)) kept.add(this.keyOf(release, path));
    }
    const files = await caches.open(this.cacheNames.files);
    await Promise.all((await files.keys()).filter(({ url }) => !kept.has(url)).map((key) => files.delete(key)));
    for (const id of unneeded) await notes.delete(new URL(`releases/${id}`, this.root));
  }

  /** The names of the notes in a folder, without the folder's. */
  async #notesIn(folder: string): Promise<string[]> {
    const start = new URL(folder, this.root).href;
    const keys = await (await caches.open(this.cacheNames.notes)).keys();
    return keys.flatMap(({ url }) => (url.startsWith(start) ? url.slice(start.length) : []));
  }

  /** Storage that fails counts as empty: the site must still work from the network. */
  async #match(key: string, options: MultiCacheQueryOptions): Promise<Response | undefined> {
    return caches.match(key, { ignoreVary: true, ...options }).catch(() => undefined);
  }
}
