import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { AstroIntegration } from 'astro';
import { contentFolder } from '../../course/index.ts';
import { textPages } from '../../course/site-pages.ts';
import { buildScripts, type BuiltFiles } from '../../embed/build/scripts.ts';
import type { LabRecordings } from '../../site/render/site.ts';
import { CourseReader } from '../course-reader.ts';
import { readManual } from '../manual/read-manual.ts';
import { clusterOf } from '../recordings/record.ts';
import type { Recorder } from '../recordings/recorder.ts';
import { SiteBuilder } from '../site-builder.ts';
import { loadToolkit, rendererFolder, siteFolder } from '../toolkit.ts';
import { writeSite } from '../write-site.ts';
import { BuiltScripts } from './built-scripts.ts';
import { startRecording } from './recordings.ts';
import { rendererBundle } from './renderer-bundle.ts';
import { writeToolkit } from './write-toolkit.ts';

interface Options {
  /** The public address of our site, if it is known. */
  readonly address: URL | undefined;
  /** The licences of the code that sites contain. */
  readonly licenses: () => string;
}

/**
 * The folders of `content/pages`. Each needs a route of its own, or it would be taken for a lesson.
 * @throws Error if the table of pages lacks one
 */
function pageFolders(): string[] {
  const entries = readdirSync(join(contentFolder.root, 'pages'), { withFileTypes: true });
  const folders = entries.flatMap((entry) => (entry.isDirectory() ? entry.name : []));
  const unlisted = folders.find((name) => !Object.hasOwn(textPages, name));
  if (unlisted) throw new Error(`Add "${unlisted}" to textPages in src/course/site-pages.ts.`);
  return folders;
}

/**
 * Builds the toolkit, with which any course can be made into a site, and then uses it on our own course. To Astro, this
 * is an adapter, and the renderer is a server.
 */
export function publish({ address, licenses }: Options): AstroIntegration {
  const scripts = new BuiltScripts();
  let recorder: Recorder;
  let embedded: Promise<BuiltFiles>;
  const name = 'swarmbox';
  return {
    name,
    hooks: {
      'astro:config:setup': ({ command, config, logger, addMiddleware, injectRoute, updateConfig }) => {
        for (const page of ['', ...pageFolders()])
          injectRoute({ pattern: `/[language]/${page}`, entrypoint: './src/site/components/layout/ContentPage.astro' });
        updateConfig({
          output: 'server',
          build: { client: pathToFileURL(`${siteFolder}/`), server: rendererFolder },
          vite: { plugins: [scripts.ofPages(), rendererBundle()], worker: { plugins: () => [scripts.ofWorker()] } },
        });
        if (command === 'dev') addMiddleware({ order: 'pre', entrypoint: new URL('dev-site.ts', import.meta.url) });
        if (command !== 'build') return;
        rmSync(rendererFolder, { recursive: true, force: true });
        // This is the earliest hook: `astro:build:start` comes seconds later.
        recorder = startRecording(config);
        logger.info(`Lessons to run: ${recorder.uncached.join(', ') || 'none'}`);
      },
      'astro:config:done': ({ setAdapter }) => {
        setAdapter({
          name,
          entrypointResolution: 'auto',
          serverEntrypoint: new URL('../../site/render/entry.ts', import.meta.url),
          supportedAstroFeatures: { serverOutput: 'stable', sharpImageService: 'stable' },
        });
      },
      // The bundler has threads of its own, so it can work beside Astro.
      'astro:build:start': () => {
        embedded = buildScripts();
        embedded.catch(() => undefined); // reported when the build is done
      },
      'astro:build:done': async ({ logger }) => {
        await writeToolkit(scripts, await embedded, licenses());
        const recordings: LabRecordings = {
          outputsOf: (id) => recorder.get('outputs', id)!,
          clustersOf: (id) => recorder.get('clusters', id)!,
          clusterOf,
        };
        const editions = await new CourseReader(contentFolder.root).read();
        const toolkit = await loadToolkit();
        const site = new SiteBuilder({ ...editions, recordings, address, manual: await readManual() }, toolkit);
        logger.info((await writeSite(site, siteFolder, toolkit)).size);
      },
    },
  };
}
