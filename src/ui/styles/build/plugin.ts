import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Plugin as PostcssPlugin } from 'postcss';
import selectorParser from 'postcss-selector-parser';
import { preprocessCSS, type Plugin, type ResolvedConfig } from 'vite';
import { importedClasses, namesScript, ownClasses, scopedName, visitClasses } from './css-module.ts';

/**
 * Resolves a module's imports before Vite does. Vite would copy the other sheet into this one, and would also replace an
 * imported name where it isn't a class, as in `@container map`.
 */
const resolveImports: PostcssPlugin = {
  postcssPlugin: 'swarmbox:imported-classes',
  Once(sheet) {
    const imported = importedClasses(sheet, sheet.source?.input.file ?? '');
    if (imported.size === 0) return;
    const classesIn = new Map([...new Set(imported.values())].map((file) => [file, ownClasses(file)]));
    for (const [name, file] of imported)
      if (!classesIn.get(file)!.has(name)) throw sheet.error(`${basename(file)} has no class "${name}" of its own.`);
    sheet.walkAtRules('value', (rule) => void rule.remove());
    sheet.walkRules((rule) => {
      rule.selector = visitClasses(rule, (node) => {
        const file = imported.get(node.value);
        if (file === undefined) return;
        const value = `:global(.${scopedName(file, node.value)})`;
        node.replaceWith(selectorParser.pseudo({ value, spaces: node.spaces }));
      });
    });
  },
};

const [namesPrefix, rulesSuffix] = ['\0classes:', '.scoped.css'];

/**
 * Splits each module into its rules and its names. Astro works out which pages need a plain sheet, but leaves a CSS module
 * in the file of the scripts around it, so every page would get all the styles of any such file that it touches. Each
 * importer has its own copy of the names, or sharing them would tie scripts together in the same way.
 */
function splitModules(): Plugin {
  let config: ResolvedConfig;
  return {
    name: 'swarmbox:split-css-modules',
    apply: 'build',
    enforce: 'pre',
    configResolved: (resolved) => void (config = resolved),
    resolveId: {
      filter: { id: /\.(module|scoped)\.css$/ },
      async handler(source, importer = '') {
        if (source.endsWith(rulesSuffix)) return source;
        const sheet = await this.resolve(source, importer);
        return sheet && `${namesPrefix}${hash('sha1', importer)}:${sheet.id}.js`;
      },
    },
    load: {
      filter: { id: [new RegExp(`^${namesPrefix}`), /\.scoped\.css$/] },
      async handler(id) {
        if (id.endsWith(rulesSuffix)) {
          const file = id.replace(rulesSuffix, '.module.css');
          return (await preprocessCSS(readFileSync(file, 'utf8'), file, config)).code;
        }
        const file = id.slice(id.indexOf(':', namesPrefix.length) + 1, -'.js'.length);
        return `import ${JSON.stringify(file.replace('.module.css', rulesSuffix))};${namesScript(file)}`;
      },
    },
  };
}

/** Compiles CSS modules in the same way for the site, the embeds and the tests. */
export const cssModules = (): Plugin[] => [
  {
    name: 'swarmbox:css-modules',
    config: () => ({
      css: {
        modules: { generateScopedName: (name, file) => scopedName(file, name), localsConvention: 'camelCaseOnly' },
        postcss: { plugins: [resolveImports] },
      },
    }),
  },
  splitModules(),
];
