import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { workerFile } from '../ui/offline/protocol.ts';
import { addHostHeaders } from './host-headers.ts';
import { makeRelease } from './offline.ts';
import type { Content, SiteBuilder } from './site-builder.ts';
import type { ToolkitManifest } from './toolkit.ts';

export function writeFiles(folder: string, files: Iterable<readonly [string, Content]>): void {
  for (const [file, content] of files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), content);
  }
}

/**
 * Makes all of a site's files.
 * @throws CourseError
 */
export async function makeSite(
  site: SiteBuilder,
  onProgress?: (count: { done: number; total: number }) => void,
): Promise<Map<string, Content>> {
  // Without this file, GitHub Pages runs Jekyll on a branch, which drops `_astro/`.
  const files = new Map<string, Content>([['.nojekyll', '']]);
  const all = await site.files();
  let done = 0;
  const count = (): void => onProgress?.({ done: ++done, total: all.length });
  // A page that is waiting for its recording doesn't hold up the next.
  for (const file of all) await Promise.race([site.read(file).then(count), setImmediate()]);
  for (const file of all) files.set(file, (await site.read(file))!);
  return files;
}

/** Writes the result of `makeSite`, ready for offline use. Returns its files, and a sentence about its size. */
export async function writeSite(
  files: ReadonlyMap<string, Content>,
  folder: string,
  toolkit: ToolkitManifest,
): Promise<{ files: string[]; size: string }> {
  writeFiles(folder, files);
  addHostHeaders(folder);
  const copies = await makeRelease(folder, [...files.keys()], toolkit.serviceWorker);
  const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`;
  const sizes = [...copies].map(
    ([language, { download, stored }]) => `${megabytes(download)} and stores ${megabytes(stored)} (${language})`,
  );
  const size = `${files.size} files. Offline use downloads ${sizes.join(', or ')}.`;
  return { files: [...files.keys(), workerFile], size };
}
