import type { Plugin } from 'vite';

const imports = /import\s*\{([^}]*)\}\s*from\s*["'`]\.\/rolldown-runtime[^"'`]*["'`];?/;

/**
 * Copies the bundler's runtime, a separate file of a few lines, into the files that import it. A worker can't preload,
 * so it would only request that file after the emulator has arrived, and the prompt would wait for another round trip.
 */
export function inlineRuntime(): Plugin {
  return {
    name: 'swarmbox:inline-runtime',
    generateBundle(_, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === 'chunk');
      const runtime = chunks.find(
        ({ moduleIds: [id = '', ...more] }) => more.length === 0 && id.startsWith('\0rolldown/'),
      );
      const [, code, exported] = /^([\s\S]*)export\s*\{([^}]*)\}/.exec(runtime?.code ?? '') ?? [];
      if (!runtime || code === undefined || exported === undefined) return;
      // In an export, `a as b` names the variable first; in an import, it names the exported name first.
      const pairs = exported.split(',').map((each) => each.trim().split(/\s+as\s+/));
      const result = pairs.map(([own = '', name = own]) => `${name}:${own}`).join(',');
      for (const chunk of chunks)
        chunk.code = chunk.code.replace(
          imports,
          (_whole, names: string) => `const{${names.replaceAll(/\s+as\s+/g, ':')}}=(()=>{${code}return{${result}}})();`,
        );
      Reflect.deleteProperty(bundle, runtime.fileName);
    },
  };
}
