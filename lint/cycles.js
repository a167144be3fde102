import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import { fileOf, layerOf, onImports } from './layers.js';

/** @type {(file: string, specifier: string) => string} */
const resolve = (file, specifier) => path.posix.join(path.posix.dirname(file), specifier);

/**
 * The files in the same layer that a file imports, including type imports and `import()`.
 *
 * @param {string} file path from the project's root, with slashes
 * @param {string} text
 */
function importsIn(file, text) {
  const code = file.endsWith('.astro') ? (/^---$(.*?)^---$/ms.exec(text)?.[1] ?? '') : text;
  return ts
    .preProcessFile(code)
    .importedFiles.filter(({ fileName }) => /^\..*\.(?:tsx?|astro)$/.test(fileName))
    .map(({ fileName }) => resolve(file, fileName))
    .filter((imported) => layerOf(imported) === layerOf(file));
}

/**
 * The shortest chain of imports from a file back to itself, or undefined if there is none.
 *
 * @param {string} file
 * @param {(file: string) => readonly string[]} importsOf
 */
function cycleFrom(file, importsOf) {
  const chains = new Map([[file, [file]]]);
  for (const [current, chain] of chains)
    for (const next of importsOf(current)) {
      if (next === file) return [...chain, file];
      if (!chains.has(next)) chains.set(next, [...chain, next]);
    }
  return undefined;
}

/**
 * Creates the rule against import cycles. Unlike `import/no-cycle`, it follows `import()` too. A cycle can't leave its
 * layer, because the layers rule forbids the import that would lead back.
 *
 * @returns {import('eslint').Rule.RuleModule}
 */
export function createCycleRule() {
  /** @type {Map<string, { changed: number; imports: readonly string[] }>} */
  const cache = new Map();

  /**
   * Editors keep the linter running while files change, so `recheck` compares a cached file with the one on disk.
   *
   * @type {(root: string, file: string, recheck: boolean) => readonly string[]}
   */
  const importsOnDisk = (root, file, recheck) => {
    const cached = cache.get(file);
    if (cached && !recheck) return cached.imports;
    const absolute = path.join(root, file);
    if (!existsSync(absolute)) return [];
    const changed = statSync(absolute).mtimeMs;
    if (cached?.changed === changed) return cached.imports;
    const imports = importsIn(file, readFileSync(absolute, 'utf8'));
    cache.set(file, { changed, imports });
    return imports;
  };

  return {
    meta: { type: 'problem', schema: [], messages: { cycle: 'This import creates a cycle: {{chain}}.' } },
    create(context) {
      const file = fileOf(context);
      if (layerOf(file) === undefined) return {};
      /** @type {{ node: any; imported: string }[]} */
      const own = [];
      return {
        ...onImports((node, specifier) => own.push({ node, imported: resolve(file, specifier) })),
        'Program:exit'() {
          const imports = own.map(({ imported }) => imported).filter((each) => layerOf(each) === layerOf(file));
          const find = (/** @type {boolean} */ recheck) =>
            cycleFrom(file, (each) => (each === file ? imports : importsOnDisk(context.cwd, each, recheck)));
          const cycle = find(false) && find(true);
          const node = own.find(({ imported }) => imported === cycle?.[1])?.node;
          if (cycle) context.report({ node, messageId: 'cycle', data: { chain: cycle.join(' → ') } });
        },
      };
    },
  };
}
