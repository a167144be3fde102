import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const sources = normalizePath(fileURLToPath(new URL('../../', import.meta.url)));

/** Astro loads a page's MDX with `import()` too. */
const isOurCode = (id = ''): boolean => id.startsWith(sources) && !id.includes('.mdx');

/**
 * Makes the renderer small and able to run without other packages. What our modules load with `import()`, such as the
 * editors and the emulator's programs, runs only in browsers and is left out.
 */
export const rendererBundle = (): Plugin => ({
  name: 'swarmbox:renderer-bundle',
  apply: 'build',
  enforce: 'pre',
  configEnvironment: (name) =>
    name === 'ssr' ? { resolve: { noExternal: true }, build: { target: 'node20', minify: true } } : null,
  applyToEnvironment: ({ name }) => name === 'ssr',
  resolveId: (_, importer, { kind }) =>
    kind === 'dynamic-import' && isOurCode(importer) ? { id: 'swarmbox:browser-only', external: true } : null,
});
