import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';

const beside = (name: string): string => normalizePath(fileURLToPath(new URL(name, import.meta.url)));
const exportedSection = /export const (\w+Words) = (\{[^}]*\});/g;

const importTranslatable = `import { translatable } from ${JSON.stringify(beside('translatable.ts'))};`;
const wrap = (name: string, section: string): string =>
  `/* @__PURE__ */ translatable('${name.replace(/Words$/, '')}', ${section})`;

/** Lets a course's translation replace the sections of `src/ui` and of the features, in scripts and in the renderer. */
export const translatableWords = (): Plugin => ({
  name: 'swarmbox:translatable-words',
  apply: 'build',
  transform: {
    filter: { id: /\/src\/(ui\/words\/sections\/[\w-]+|features\/[\w-]+\/words\/index)\.ts$/ },
    handler(code) {
      const wrapped = code.replace(
        exportedSection,
        (_, name: string, section: string) => `export const ${name} = ${wrap(name, section)};`,
      );
      return { code: importTranslatable + wrapped, map: null };
    },
  },
  load: {
    filter: { id: /\/src\/ui\/words\/current-translation\.ts$/ },
    handler() {
      const isRenderer = this.environment.config.consumer === 'server';
      return isRenderer ? "export { currentTranslation } from './rendered-translation.ts';" : null;
    },
  },
});

/** Makes the browser's scripts read the section `common` from their page. */
export const commonWordsFromPage = (): Plugin => ({
  name: 'swarmbox:common-words-from-page',
  apply: 'build',
  applyToEnvironment: ({ config }) => config.consumer === 'client',
  resolveId: { order: 'pre', filter: { id: /\/sections\/common\.ts$/ }, handler: () => beside('from-page.ts') },
});
