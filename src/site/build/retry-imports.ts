import { basename } from 'node:path';
import type { Plugin, Rolldown } from 'vite';

/*
 * Firefox and many versions of Chromium remember that a module could not be fetched, and fail every later `import()` of
 * it, or of a module that imports it, until the page is reloaded.
 */

/**
 * The same file under another address does load. That address is used only when the file can be fetched and still cannot
 * be imported, because a module must never run twice, once under each address.
 */
const importAgain =
  'function $importAgain(u){return import(u).catch(async e=>{' +
  'if(!(e instanceof TypeError&&(await fetch(new URL(u,import.meta.url))).ok))throw e;' +
  'return import(u).catch(()=>import(u+"?again"))})}';

/**
 * Another address doesn't help a file that others import by name. So such files are first fetched into the browser's
 * cache, which can be repeated, and imported only when all have arrived. That also requests them in parallel.
 */
const fetchFirst =
  'function $fetchFirst(...files){const f=self.$fetched??={};' +
  'return Promise.all(files.map(u=>f[u]??=fetch(new URL(u,import.meta.url))' +
  '.then(async r=>{if(!r.ok)throw new TypeError(`${r.status} for ${u}`);await r.arrayBuffer()})' +
  '.catch(e=>{delete f[u];throw e}))).then(()=>$importAgain(files[0]))}';

const imports = /(?<![\w$.])import\((["'`])\.\/([\w.~-]+\.js)\1\)/g;

/**
 * Makes the lazy imports of built scripts succeed once the network is back, after they have failed without it. The
 * bundler has no option or hook for how it writes `import()`, so this edits its output.
 * @param isFetchedFirst selects lazily loaded files that import each other
 */
export const retryImports = (isFetchedFirst: (chunk: Rolldown.OutputChunk) => boolean = () => false): Plugin => ({
  name: 'swarmbox:retry-imports',
  applyToEnvironment: ({ config }) => config.consumer === 'client',
  // The code is added after the files have been named, and their names must change with it.
  augmentChunkHash: () => importAgain + fetchFirst,
  generateBundle: {
    // Vite finds the files to preload by these imports, so it must see them first.
    order: 'post',
    handler(_, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      const byName = new Map(chunks.map((chunk) => [basename(chunk.fileName), chunk]));
      const replacement = (whole: string, _quote: string, name: string): string => {
        const chunk = byName.get(name);
        // The emulator's data also contain scripts with imports, of files in images.
        if (!chunk) return whole;
        if (!isFetchedFirst(chunk)) return `$importAgain("./${name}")`;
        const others = chunks.filter((other) => chunk.imports.includes(other.fileName) && isFetchedFirst(other));
        return `$fetchFirst(${[chunk, ...others].map(({ fileName }) => `"./${basename(fileName)}"`).join(',')})`;
      };
      for (const chunk of chunks) {
        const code = chunk.code.replace(imports, replacement);
        if (code !== chunk.code)
          chunk.code = [code, importAgain, code.includes('$fetchFirst') ? fetchFirst : ''].join('\n');
      }
    },
  },
});
