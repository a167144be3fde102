import { whenSet } from '../../../../ui/offline/attribute.ts';
import { siteRoot } from '../../../../ui/layout/site-root.ts';

/** The file that lists the parts of the emulator: see `src/publish/astro/write-toolkit.ts`. */
const list = 'emulator-files.json';
/**
 * Milliseconds between two files, so that a room of learners does not overload its Wi-Fi, and before a failed file is
 * requested again.
 */
const [pause, again] = [50, 5_000];

const sleep = (time: number): Promise<void> => new Promise((done) => setTimeout(done, time));

/**
 * Fetches a file into the browser's cache, and tries again whenever the connection is lost. Returns the file if the
 * site has it.
 */
async function fetchFile(file: string): Promise<string | undefined> {
  for (;;)
    try {
      const response = await fetch(new URL(file, siteRoot()));
      const text = await response.text();
      return response.ok ? text : undefined;
    } catch {
      await sleep(again);
    }
}

/**
 * Fetches all parts of the emulator into the browser's cache, one after another, so that a learner in a class can go on with any
 * command while the connection is lost. This is for pages without a service worker: classes often run on plain http.
 */
export async function keepEmulator(): Promise<void> {
  if ((await whenSet('data-offline')) !== 'unavailable') return;
  const files = JSON.parse((await fetchFile(list)) ?? '[]') as string[];
  for (const file of files) {
    await fetchFile(file);
    await sleep(pause);
  }
}
