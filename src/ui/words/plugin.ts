import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin } from 'vite';
import * as sections from './sections.ts';

const beside = (name: string): string => normalizePath(fileURLToPath(new URL(name, import.meta.url)));
const sectionsFile = beside('sections.ts');
const prefix = 'swarmbox:words/';
const namedImport = /import\s*\{([^}]*)\}\s*from\s*["']([^"']*\/sections\.ts)["'];?/g;

/**
 * Gives each section of the interface's strings a module of its own in the browser's scripts. The bundler never splits
 * a module, so otherwise a script that needs one section would load them all.
 */
export const wordSections = (): Plugin => ({
  name: 'swarmbox:word-sections',
  apply: 'build',
  applyToEnvironment: ({ config }) => config.consumer === 'client',
  transform: {
    filter: { code: '/sections.ts' },
    async handler(code, id) {
      for (const [statement, names = '', path = ''] of code.matchAll(namedImport)) {
        if ((await this.resolve(path, id))?.id !== sectionsFile) continue;
        const imports = [...names.matchAll(/(\w+)(?:\s+as\s+(\w+))?/g)].map(
          ([, name = '', alias = name]) => `import ${alias} from '${prefix}${name}';`,
        );
        code = code.replace(statement, imports.join(''));
      }
      return { code, map: null };
    },
  },
  resolveId: {
    filter: { id: new RegExp(`^${prefix}`) },
    handler: (id) => (id === `${prefix}commonWords` ? beside('from-page.ts') : `\0${id}`),
  },
  load: {
    filter: { id: new RegExp(`^\0${prefix}`) },
    handler(id) {
      const name = id.slice(prefix.length + 1);
      if (!Object.hasOwn(sections, name)) this.error(`${sectionsFile} has no section ${name}`);
      return `export default ${JSON.stringify(sections[name as keyof typeof sections])};`;
    },
  },
});
