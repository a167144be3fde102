import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { isHashed, isPage, releaseTag, workerFile, type Release } from '../ui/offline/protocol.ts';
import { manifestLinks } from './web-app-manifest.ts';

/**
 * The files that the offline copy leaves out: those for other sites and tools, and embedded labs, except for the
 * worker of the rehearsal and the workshop.
 */
const notStored =
  /^(?:oembed\/|schemas\/|sitemap-|link\.png|licenses\.txt|emulator-files\.json|service-worker\.js|embed\/(?!v1\/tools\.js))/;

/** What `makeRelease` has added to a page before. */
const added = new RegExp(`<meta name="${releaseTag}".*?(?=</head>)`);

const sha256 = (content: string | Uint8Array): string => createHash('sha256').update(content).digest('base64');

/** The path by which browsers ask for a file. */
const pathOf = (file: string): string => file.replace(/(^|\/)index\.html$/, '$1');

/** The code comes first, so that an interrupted download is most useful, and the fonts last. */
const rankOf = (file: string): number => (file.endsWith('.woff2') ? 3 : isHashed(file) ? 0 : isPage(file) ? 1 : 2);

/**
 * Makes a built site a release that can be installed and used offline: tells each page the release's ID, and
 * writes the service worker with the list of files. Run it again after changing a built file.
 *
 * @param folder of the built site
 * @param files the paths of its files within that folder
 * @param serviceWorker the worker's code, from the toolkit
 * @returns the release, and the bytes of its download with gzip
 */
export function makeRelease(
  folder: string,
  files: readonly string[],
  serviceWorker: string,
): { release: Release; download: number } {
  const contents = new Map(
    files
      .filter((file) => !notStored.test(file))
      .sort()
      .sort((a, b) => rankOf(a) - rankOf(b))
      .map((file) => {
        const content = readFileSync(join(folder, file));
        return [file, isPage(file) ? Buffer.from(content.toString().replace(added, '')) : content];
      }),
  );
  const hashes = (): Release['files'] =>
    Object.fromEntries([...contents].map(([file, content]) => [pathOf(file), sha256(content)]));
  const id = createHash('sha256').update(JSON.stringify(hashes())).digest('hex').slice(0, 16);
  const download = [...contents.values()].reduce((sum, content) => sum + gzipSync(content).length, 0);

  const tag = `<meta name="${releaseTag}" content="${id}" data-megabytes="${Math.round(download / 1e6)}">`;
  for (const [file, content] of contents) {
    if (!isPage(file)) continue;
    // The 404 page is served at any depth, where relative addresses lead nowhere.
    const links = file === '404.html' ? '' : manifestLinks('../'.repeat(file.split('/').length - 1));
    const page = content.toString().replace('</head>', `${tag}${links}</head>`);
    if (!page.includes(id)) throw new Error(`${file} has no </head>.`);
    contents.set(file, Buffer.from(page));
    writeFileSync(join(folder, file), page);
  }
  const bytes = [...contents.values()].reduce((sum, { length }) => sum + length, 0);
  const release = { id, bytes, files: hashes() };
  writeFileSync(join(folder, workerFile), `${serviceWorker}\nswarmbox.start(self, ${JSON.stringify(release)});\n`);
  return { release, download };
}
