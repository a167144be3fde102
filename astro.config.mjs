import { basename } from 'node:path';
import mdx from '@astrojs/mdx';
import preact from '@astrojs/preact';
import { defineConfig, passthroughImageService } from 'astro/config';
import { emulated } from './scripts/generate/emulated.ts';
import { styleTypes } from './scripts/generate/style-types.ts';
import { licenses } from './scripts/build/licenses.ts';
import { pageChunks } from './scripts/build/page-chunks.ts';
import { styleChunks } from './scripts/build/style-chunks.ts';
import { isLoadedLater, workerChunks } from './scripts/build/worker-chunks.ts';
import { afterPrompt } from './src/site/build/after-prompt.ts';
import { embeddedLabs } from './src/embed/build/integration.ts';
import { publish } from './src/publish/astro/integration.ts';
import { monacoStyles } from './src/site/build/monaco-styles.ts';
import { requestRuntime } from './src/site/build/request-runtime.ts';
import { retryImports } from './src/site/build/retry-imports.ts';
import { cssModules } from './src/ui/styles/build/plugin.ts';
import { commonWordsFromPage, translatableWords } from './src/ui/words/plugin.ts';

export default defineConfig({
  srcDir: './src/site',
  server: { port: 4321 },
  // When Vite reoptimizes dependencies, the toolbar's script fails, and a lesson reports that as a missing part.
  devToolbar: { enabled: false },
  // The renderer is part of the package, and must not depend on sharp.
  image: { service: passthroughImageService() },
  prefetch: { prefetchAll: true },
  // Commands have a component of their own, without syntax colours.
  markdown: { syntaxHighlight: false },
  // Hundreds of pages would each carry a copy.
  build: { inlineStylesheets: 'never' },
  adapter: publish({ licenses }),
  integrations: [
    // The bundler compiles JSX itself, and far faster than Babel.
    preact({ compat: true, include: [/\.tsx$/], babel: { only: [] } }),
    mdx(),
    afterPrompt(),
    embeddedLabs(),
  ],
  vite: {
    plugins: [
      cssModules(),
      styleTypes(),
      monacoStyles(),
      retryImports(),
      commonWordsFromPage(),
      translatableWords(),
      await emulated(),
    ],
    worker: {
      format: 'es',
      plugins: () => [requestRuntime(), retryImports(isLoadedLater)],
      // Many lazily loaded parts share a file with their importers, on purpose.
      rolldownOptions: { checks: { ineffectiveDynamicImport: false }, output: { codeSplitting: workerChunks() } },
    },
    environments: {
      client: { build: { rolldownOptions: { output: { codeSplitting: pageChunks() } } } },
      ssr: { build: { rolldownOptions: { output: { codeSplitting: styleChunks } } } },
    },
    build: {
      rolldownOptions: {
        // Astro marks MDX pages with a directive that it reads itself, before the bundler drops it.
        checks: { moduleLevelDirective: false },
        // A lab.ts imports from the index of src/lessons, and must not bring along all the rest.
        treeshake: { moduleSideEffects: [{ test: /[\\/]src[\\/](lessons|i18n)[\\/]/, sideEffects: false }] },
      },
      // scripts/size/budgets.ts has the limits that matter.
      chunkSizeWarningLimit: Infinity,
      reportCompressedSize: false,
      // A font inside the style sheet would be loaded by everybody, also where it is not needed.
      assetsInlineLimit: (file) => (file.endsWith('.woff2') ? false : undefined),
      // Without these Vite adds no prefixes. Safari still needs some: for `text-decoration` with a style, and `user-select`.
      cssTarget: ['chrome111', 'firefox114', 'safari16.4'],
    },
    // Relative addresses in scripts and style sheets; for those in pages see src/publish/relative-addresses.ts.
    experimental: {
      renderBuiltUrl: (file, { hostType, ssr }) => (hostType === 'css' ? basename(file) : { relative: !ssr }),
    },
  },
});
