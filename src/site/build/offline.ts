import { createHash } from 'node:crypto';
import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import type { AstroIntegration } from 'astro';
import { rolldown } from 'rolldown';
import { isHashed, isPage, releaseTag, workerFile, type Release } from '../offline/protocol.ts';
import { manifestLinks, writeManifest } from './web-app-manifest.ts';

/**
 * The files of the offline copy. Embedded labs are not among them, but the playground's rehearsal and the workshop's
 * proof run two scripts from their folder.
 */
const stored = [
  '{_astro,search,ko,en,icons}/**',
  '{index.html,404.html,favicon.svg,manifest.webmanifest}',
  'embed/v1/{rehearse,prove}.js',
];

/** What `makeRelease` has added to a page before. */
const added = new RegExp(`<meta name="${releaseTag}".*?(?=</head>)`);

const sha256 = (content: string | Uint8Array): string => createHash('sha256').update(content).digest('base64');

/** The path by which browsers ask for a file. */
const pathOf = (file: string): string => file.replace(/(^|\/)index\.html$/, '$1');

/** The code comes first, so that an interrupted download is most useful, and the fonts last. */
const rankOf = (file: string): number => (file.endsWith('.woff2') ? 3 : isHashed(file) ? 0 : isPage(file) ? 1 : 2);

async function bundleWorker(release: Release): Promise<string> {
  const built = await rolldown({
    input: fileURLToPath(new URL('../offline/worker/index.ts', import.meta.url)),
    platform: 'browser',
    transform: {
      define: { 'process.env.NODE_ENV': '"production"' },
      target: ['chrome111', 'firefox114', 'safari16.4'],
    },
  });
  const { output } = await built.generate({ format: 'iife', name: 'swarmbox', minify: true });
  await built.close();
  return `${output[0].code}\nswarmbox.start(self, ${JSON.stringify(release)});\n`;
}

/**
 * Makes a built site a release that can be installed and used offline: writes the web app manifest, tells each page the
 * release's ID, and writes the service worker with the list of files. Run it again after changing a built file.
 *
 * @param folder of the built site
 * @returns the release, and the bytes of its download with gzip
 */
export async function makeRelease(folder: string): Promise<{ release: Release; download: number }> {
  await writeManifest(folder);
  const contents = new Map(
    globSync(stored, { cwd: folder })
      .filter((file) => statSync(join(folder, file)).isFile())
      .map((file) => file.replaceAll(sep, '/'))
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
  writeFileSync(join(folder, workerFile), await bundleWorker(release));
  return { release, download };
}

/** Runs `makeRelease` on the built site. It must follow all integrations that write or change the course's files. */
export function offline(): AstroIntegration {
  return {
    name: 'swarmbox:offline',
    hooks: {
      'astro:build:done': async ({ dir, logger }) => {
        const { release, download } = await makeRelease(fileURLToPath(dir));
        const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`;
        const files = Object.keys(release.files).length;
        logger.info(`${files} files, ${megabytes(download)} to download, ${megabytes(release.bytes)} when stored`);
      },
    },
  };
}
