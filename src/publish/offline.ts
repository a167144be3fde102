import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { isHashed, isPage, partsFor, pathsWith, releaseTag, workerFile, type Release } from '../ui/offline/protocol.ts';
import { partsOf } from './offline-parts.ts';
import { manifestLinks } from './web-app-manifest.ts';

/**
 * The files that the offline copy leaves out: those for other sites and tools, the laptop kit, and recorded steps.
 */
const notStored =
  /^(?:\.nojekyll|_headers$|_redirects$|CNAME$|oembed\/|recorded\/|schemas\/|sitemap-|swarmbox-kit[./]|link(?:-plain)?\.png|licenses\.txt|service-worker\.js)/;

/** Of embedded labs, it only has the worker of the rehearsal and the workshop, and what experiments need. */
const toolsWorker = /^embed\/v1\/(?:tools|emulator)\.js$/;
const experimentFile = /^embed\/v1\/(?:experiments\/|[^/]+\/[^/]+\/[^/]+\/index\.html$)/;
const usedByExperiments =
  /^embed\/v1\/(?:diagrams\/|(?:figure|lab|diagrams|why|editor)\.js$|(?:figure|lab|lesson|fonts)\.css$)/;

function storedOf(files: readonly string[]): string[] {
  const hasExperiments = files.some((file) => experimentFile.test(file));
  const embedded = [toolsWorker, ...(hasExperiments ? [experimentFile, usedByExperiments] : [])];
  return files.filter((file) =>
    file.startsWith('embed/') ? embedded.some((each) => each.test(file)) : !notStored.test(file),
  );
}

const isCompressed = /\.(?:png|webp|woff2)$/;

/** What `makeRelease` has added to a page before. */
const added = new RegExp(`<meta name="${releaseTag}".*?(?=</head>)`);

const sha256 = (content: string | Uint8Array): string => createHash('sha256').update(content).digest('base64');

/** The path by which browsers ask for a file. */
const pathOf = (file: string): string => file.replace(/(^|\/)index\.html$/, '$1');

/** The code comes first, so that an interrupted download is most useful, and the fonts last. */
const rankOf = (file: string): number => (file.endsWith('.woff2') ? 3 : isHashed(file) ? 0 : isPage(file) ? 1 : 2);

/** The size of an offline copy, in bytes. */
export interface CopySize {
  /** With gzip. */
  readonly download: number;
  readonly stored: number;
}

/**
 * Makes a built site a release that can be installed and used offline: tells each page the release's ID, and
 * writes the service worker with the list of files. Run it again after changing a built file.
 *
 * @param folder of the built site
 * @param files the paths of its files within that folder
 * @param serviceWorker the worker's code, from the toolkit
 * @returns the size of the offline copy in each language
 */
export async function makeRelease(
  folder: string,
  files: readonly string[],
  serviceWorker: string,
): Promise<Map<string, CopySize>> {
  const contents = new Map(
    storedOf(files)
      .sort()
      .sort((a, b) => rankOf(a) - rankOf(b))
      .map((file) => {
        const content = readFileSync(join(folder, file));
        return [file, isPage(file) ? Buffer.from(content.toString().replace(added, '')) : content];
      }),
  );
  const byPath = new Map([...contents].map(([file, content]) => [pathOf(file), content]));
  const compressing = compressedSizes(byPath);
  const hashes = (): Release['files'] =>
    Object.fromEntries([...contents].map(([file, content]) => [pathOf(file), sha256(content)]));
  const untagged = hashes();
  const id = createHash('sha256').update(JSON.stringify(untagged)).digest('hex').slice(0, 16);
  const parts = partsOf(byPath);
  const sizeFor = measure(byPath, await compressing, { files: untagged, parts });

  for (const [file, content] of contents) {
    if (!isPage(file)) continue;
    // The 404 page is served at any depth, where relative addresses lead nowhere. A frame can't be installed.
    const links =
      file === '404.html' || experimentFile.test(file) ? '' : manifestLinks('../'.repeat(file.split('/').length - 1));
    const megabytes = Math.round(sizeFor(file).download / 1e6);
    const tag = `<meta name="${releaseTag}" content="${id}" data-megabytes="${megabytes}">`;
    const page = content.toString().replace('</head>', `${tag}${links}</head>`);
    if (!page.includes(id)) throw new Error(`${file} has no </head>.`);
    contents.set(file, Buffer.from(page));
    writeFileSync(join(folder, file), page);
  }
  const bytes = [...contents.values()].reduce((sum, { length }) => sum + length, 0);
  const release: Release = { id, bytes, files: hashes(), parts };
  writeFileSync(join(folder, workerFile), `${serviceWorker}\nswarmbox.start(self, ${JSON.stringify(release)});\n`);
  const languages = Object.keys(parts).filter((name) => /^[^/]+\/$/.test(name) && byPath.has(name));
  return new Map(languages.map((folder) => [folder.slice(0, -1), sizeFor(folder)]));
}

async function compressedSizes(contents: ReadonlyMap<string, Buffer>): Promise<Map<string, number>> {
  const sizes = [...contents].map(async ([path, content]) => {
    // With room for the whole result, Node's thread pool finishes a file without waiting for this thread.
    const sent = isCompressed.test(path) ? content : await promisify(gzip)(content, { chunkSize: content.length + 64 });
    return [path, sent.length] as const;
  });
  return new Map(await Promise.all(sizes));
}

/** Returns a function that gives the size of the offline copy that a visit to a page leaves. */
function measure(
  contents: ReadonlyMap<string, Buffer>,
  compressed: ReadonlyMap<string, number>,
  release: Pick<Release, 'files' | 'parts'>,
): (page: string) => CopySize {
  const sizes = new Map<string, CopySize>();
  return (page) => {
    const parts = partsFor(release, page);
    const key = parts.join();
    if (!sizes.has(key)) {
      const paths = pathsWith(release, parts);
      sizes.set(key, {
        download: paths.reduce((sum, path) => sum + compressed.get(path)!, 0),
        stored: paths.reduce((sum, path) => sum + contents.get(path)!.length, 0),
      });
    }
    return sizes.get(key)!;
  };
}
