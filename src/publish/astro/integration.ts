import { globSync, rmSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { AstroIntegration, InjectedRoute } from 'astro';
import { buildScripts, type BuiltFiles } from '../../embed/build/scripts.ts';
import { rendererFolder, siteFolder } from '../toolkit.ts';
import { BuiltScripts } from './built-scripts.ts';
import { BuiltStyles } from './built-styles.ts';
import { rendererBundle, removeMachinePaths } from './renderer-bundle.ts';
import { watchContent } from './watch-content.ts';
import { writeToolkit } from './write-toolkit.ts';

interface Options {
  /** The licences of the code that sites contain. */
  readonly licenses: () => string;
}

/**
 * The routes besides those in `src/site/pages`. The pages written in MDX need one each, or they would be taken for
 * lessons. A feature's other pages are named like Astro's own, but from the folder of a language.
 */
function routes(): InjectedRoute[] {
  const texts = globSync('{content,src/features/*}/pages/*/**/en.mdx').map((file) =>
    file.replaceAll('\\', '/').replace(/^.*?\/pages\/|\/en\.mdx$/g, ''),
  );
  const ofFeatures = globSync('src/features/*/pages/**/*.astro').map((file) => file.replaceAll('\\', '/'));
  return [
    ...['', ...texts].map((page) => ({ pattern: `/[language]/${page}`, entrypoint: './src/site/ContentPage.astro' })),
    ...ofFeatures.map((file) => ({
      pattern: `/[language]/${file.replace(/^.*?\/pages\/|(\/index)?\.astro$/g, '')}`,
      entrypoint: `./${file}`,
    })),
  ];
}

/**
 * Builds the toolkit, with which any course can be made into a site. To Astro, this is an adapter, and the
 * renderer is a server.
 */
export function publish({ licenses }: Options): AstroIntegration {
  const scripts = new BuiltScripts();
  const styles = new BuiltStyles();
  let embedded: Promise<BuiltFiles>;
  const name = 'swarmbox';
  return {
    name,
    hooks: {
      'astro:config:setup': ({ command, addMiddleware, injectRoute, updateConfig }) => {
        for (const route of routes()) injectRoute(route);
        updateConfig({
          output: 'server',
          build: { client: pathToFileURL(`${siteFolder}/`), server: rendererFolder },
          vite: {
            plugins: [scripts.ofPages(), styles.plugin(), rendererBundle(), watchContent()],
            worker: { plugins: () => [scripts.ofWorker()] },
          },
        });
        if (command === 'dev') addMiddleware({ order: 'pre', entrypoint: new URL('dev-site.ts', import.meta.url) });
        if (command === 'build') rmSync(rendererFolder, { recursive: true, force: true });
      },
      'astro:config:done': ({ setAdapter }) => {
        setAdapter({
          name,
          // oxlint-disable-next-line typescript/no-deprecated -- only the value 'explicit' is deprecated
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
        removeMachinePaths();
        await writeToolkit(scripts, styles, await embedded, licenses());
        logger.info('The code is bundled. `npm run build` also renders the pages.');
      },
    },
  };
}
