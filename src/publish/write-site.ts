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
 * Writes a whole site, ready for offline use. If a file can't be made, nothing is written.
 *
 * @returns its files, and a sentence about its size
 * @throws CourseError
 */
export async function writeSite(
  site: SiteBuilder,
  folder: string,
  toolkit: ToolkitManifest,
): Promise<{ files: string[]; size: string }> {
  // Without this file, GitHub Pages runs Jekyll on a branch, which drops `_astro/`.
  const files = new Map<string, Content>([['.nojekyll', '']]);
  const all = await site.files();
  // A page that is waiting for its recording doesn't hold up the next.
  for (const file of all) await Promise.race([site.read(file), setImmediate()]);
  for (const file of all) files.set(file, (await site.read(file))!);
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
