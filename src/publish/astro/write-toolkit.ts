import { writeFileSync } from 'node:fs';
import { relative, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { rolldown } from 'rolldown';
import { filesIn } from '../../course/files/files-in.ts';
import { frameFiles } from '../../embed/build/frame-files.ts';
import type { BuiltFiles } from '../../embed/build/scripts.ts';
import { linkPicture } from '../../ui/render/link-picture.ts';
import { manifestFile, siteFolder, type StyleGraph, type ToolkitManifest } from '../toolkit.ts';
import { writeFiles } from '../write-site.ts';
import { drawAppIcons } from './app-icons.ts';
import type { BuiltScripts } from './built-scripts.ts';
import { colour, drawLinkPicture } from './link-picture.ts';

async function bundleServiceWorker(): Promise<string> {
  const built = await rolldown({
    input: fileURLToPath(new URL('../../ui/offline/worker/index.ts', import.meta.url)),
    platform: 'browser',
    transform: {
      define: { 'process.env.NODE_ENV': '"production"' },
      target: ['chrome111', 'firefox114', 'safari16.4'],
    },
  });
  const { output } = await built.generate({ format: 'iife', name: 'swarmbox', minify: true });
  await built.close();
  return output[0].code;
}

/** Adds the remaining assets to those that Astro has bundled, and describes them all for `SiteBuilder`. */
export async function writeToolkit(
  scripts: BuiltScripts,
  styles: StyleGraph,
  embedded: BuiltFiles,
  licenses: string,
): Promise<void> {
  writeFiles(siteFolder, [
    ...[...embedded].map(([name, content]) => [`embed/v1/${name}`, content] as const),
    ...(await drawAppIcons()),
    [linkPicture.path, await drawLinkPicture()],
    [linkPicture.plainPath, await drawLinkPicture({ hasName: false })],
    ['licenses.txt', licenses],
  ]);
  const { imports, lessonBuilder, worker } = scripts;
  const manifest: ToolkitManifest = {
    assets: filesIn(siteFolder).map((path) => relative(siteFolder, path).replaceAll(sep, '/')),
    scripts: { imports, lessonBuilder, worker },
    styles,
    frames: frameFiles(embedded, siteFolder),
    serviceWorker: await bundleServiceWorker(),
    colours: { background: colour('bg'), accent: colour('accent') },
  };
  writeFileSync(manifestFile, JSON.stringify(manifest));
}
