import { basename } from 'node:path';
import type { Plugin } from 'vite';

/*
 * Firefox and many versions of Chromium remember that a module could not be fetched, and fail every later `import()` of
 * it until the page is reloaded. The same file under another address does load. That address is used only when the file
 * can be fetched and still cannot be imported, because a module must never run twice, once under each address.
 */
const helper =
  'function $importAgain(u){return import(u).catch(async e=>{' +
  'if(!(e instanceof TypeError&&(await fetch(new URL(u,import.meta.url))).ok))throw e;' +
  'return import(u).catch(()=>import(u+"?again"))})}';

const imports = /(?<![\w$.])import\((["'`])\.\/([\w.~-]+\.js)\1\)/g;

/** Makes the lazy imports of built scripts succeed once the network is back, after they have failed without it. */
export const retryImports = (): Plugin => ({
  name: 'swarmbox:retry-imports',
  applyToEnvironment: ({ config }) => config.consumer === 'client',
  generateBundle: {
    // Vite finds the files to preload by these imports, so it must see them first.
    order: 'post',
    handler(_, bundle) {
      // The emulator's data also contain scripts with imports, of files in images.
      const names = new Set(Object.keys(bundle).map((file) => basename(file)));
      for (const file of Object.values(bundle)) {
        if (file.type !== 'chunk') continue;
        const code = file.code.replace(imports, (whole, _quote, name: string) =>
          names.has(name) ? `$importAgain${whole.slice('import'.length)}` : whole,
        );
        if (code !== file.code) file.code = `${code}\n${helper}`;
      }
    },
  },
});
