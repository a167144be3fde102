import type { SafeStore } from '../storage/safe-store.ts';

/** A page that could not fetch one of its parts. */
export interface StrandedPage {
  readonly path: string;
  readonly release: string;
  /** The tab's storage. */
  readonly store: SafeStore;
  /** The release that a reload would open; undefined if it would fail. */
  readonly servedRelease: () => Promise<string | undefined>;
  /** Saves the work on the page, and resolves to whether a reload would keep all of it. */
  readonly save: () => Promise<boolean>;
}

/** The reloads that the tab has made by itself, each as a release's ID followed by a page's path. */
const key = 'swarmbox:recoveries';

/**
 * Decides how a page gets its missing part. It waits out an outage, and reloads after a deployment. It asks the learner
 * instead if work would be lost, or if a reload hasn't helped, as when a cache still has the old page.
 */
export async function recover({
  path,
  release,
  store,
  servedRelease,
  save,
}: StrandedPage): Promise<'wait' | 'reload' | 'ask'> {
  const served = await servedRelease();
  if (served === undefined || served === release) return 'wait';
  const earlier = store.readJson(key, (stored: string[]) => [...stored]) ?? [];
  const attempt = served + path;
  if (earlier.includes(attempt) || !(await save())) return 'ask';
  return store.writeJson(key, [...earlier, attempt]) ? 'reload' : 'ask';
}
