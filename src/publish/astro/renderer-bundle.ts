import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';
import { filesIn } from '../../course/files/files-in.ts';
import { rendererFolder } from '../toolkit.ts';

const rootUrl = new URL('../../../', import.meta.url);
const root = normalizePath(fileURLToPath(rootUrl));

/** Astro loads a page's MDX with `import()` too. */
const isOurCode = (id = ''): boolean => id.startsWith(`${root}src/`) && !id.includes('.mdx');

/**
 * Makes the renderer small and able to run without other packages. What our modules load with `import()`, such as the
 * editors and the emulator's programs, runs only in browsers and is left out.
 */
export const rendererBundle = (): Plugin => ({
  name: 'swarmbox:renderer-bundle',
  apply: 'build',
  enforce: 'pre',
  configEnvironment: (name) =>
    name === 'ssr' ? { resolve: { noExternal: true }, build: { target: 'node26', minify: true } } : null,
  applyToEnvironment: ({ name }) => name === 'ssr',
  resolveId: (_, importer, { kind }) =>
    kind === 'dynamic-import' && isOurCode(importer) ? { id: 'swarmbox:browser-only', external: true } : null,
  // Astro puts in an MDX page's style sheets where it finds these marks in double quotes, but the minifier has changed those.
  generateBundle(_, bundle) {
    for (const file of Object.values(bundle))
      if (file.type === 'chunk') file.code = file.code.replaceAll(/`(@@ASTRO-(?:LINKS|STYLES)@@)`/g, '"$1"');
  },
});

/**
 * Astro names components by their absolute paths, and has no option against that. The renderer only uses them as keys, so
 * they get the same folder on every machine. It has a drive letter because Windows rejects file URLs without one.
 */
export function removeMachinePaths(): void {
  for (const file of filesIn(fileURLToPath(rendererFolder))) {
    let code = readFileSync(file, 'utf8').replaceAll(rootUrl.href, 'file:///X:/swarmbox/');
    // The checkout may have a path as short as /app/, which our texts mention too.
    for (const folder of ['src', 'content', 'node_modules', '.astro'])
      for (const quote of '"`') code = code.replaceAll(`${quote}${root}${folder}/`, `${quote}/swarmbox/${folder}/`);
    writeFileSync(file, code);
  }
}
