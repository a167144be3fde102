/* What the build, the service worker and the pages share. See docs/reference/offline.md. */

/** The service worker's script. It is in the site's first folder, which makes that folder its scope. */
export const workerFile = 'service-worker.js';

/** The name of the `<meta>` tag in which the build tells each page its release. */
export const releaseTag = 'swarmbox-release';

/** Tells a page that one of its files could not be fetched: an event on `window`, or a message from the service worker. */
export const partMissing = 'swarmbox:part-missing';

/** One build of the site. */
export interface Release {
  /** A hash of all its files. */
  readonly id: string;
  /** The bytes that all its files would take in the browser's storage. */
  readonly bytes: number;
  /**
   * The SHA-256 of each file in Base64, by its path in the site (`en/nodes/`, `search/en.json`), in the order of the
   * download.
   */
  readonly files: Readonly<Record<string, string>>;
  /**
   * The files that are only stored once a page has been opened whose path begins with the part's name, such as `ko/`.
   * Every offline copy has the files that are in no part.
   */
  readonly parts: Readonly<Record<string, readonly string[]>>;
}

/** The names of the parts that a page needs. */
export const partsFor = ({ parts }: Pick<Release, 'parts'>, page: string): string[] =>
  Object.keys(parts).filter((name) => page.startsWith(name));

/** The paths of an offline copy with some parts, in the order of the download. */
export function pathsWith({ files, parts }: Pick<Release, 'files' | 'parts'>, names: readonly string[]): string[] {
  const optional = new Set(Object.values(parts).flat());
  const chosen = new Set(names.flatMap((name) => parts[name] ?? []));
  return Object.keys(files).filter((path) => chosen.has(path) || !optional.has(path));
}

/** A page's message to the service worker, which answers with a `Status`. */
export interface WorkerQuestion {
  /** The page's release. From now on, the page gets files of this release only. */
  readonly release: string;
  /**
   * Whether to download what is missing: `no` only asks for the status, and `again` also tries after storage was found
   * to be full.
   */
  readonly download: 'no' | 'yes' | 'again';
}

/** How far the service worker is with storing what the page needs of its own release. */
export interface Status {
  readonly release: string;
  readonly state: 'incomplete' | 'downloading' | 'interrupted' | 'full' | 'complete';
  /** The share of the files that are stored, from 0 to 1. */
  readonly progress: number;
}

/** The names of the caches of the site in a folder. All copies of the site on one origin share the cache storage. */
export const cacheNamesOf = (root: URL): { files: string; notes: string } => ({
  files: `swarmbox-files:${root.pathname}`,
  notes: `swarmbox-notes:${root.pathname}`,
});

/** Whether a path of the site is that of a page. */
export const isPage = (path: string): boolean => /(?:^|\/|\.html)$/.test(path);

/** Whether a file's name changes with its content, so that it cannot be mistaken for a file of another release. */
export const isHashed = (path: string): boolean => path.startsWith('_astro/');

/** The parameter with which the tools' worker asks for emulator.js. Only that request uses the offline copy. */
export const toolsQuery = 'tools';

/** The parameter that tells an experiment's frame where a lesson has opened it. Only such frames use the offline copy. */
export const placeQuery = 'in';
