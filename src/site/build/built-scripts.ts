import type { Plugin, Rolldown } from 'vite';
import { modulePattern } from '../../course/plugin.ts';

const chunksOf = (bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] =>
  Object.values(bundle).filter((file) => file.type === 'chunk');

/** The scripts that the bundler makes, by their paths within the site: `_astro/first.BM7baY_M.js`. */
export class BuiltScripts {
  /** For each script of the pages, those that it imports, without `import()`. */
  readonly imports = new Map<string, readonly string[]>();
  /** The script of each lesson, challenge and guide, by its name. */
  readonly lessons = new Map<string, string>();
  /** All files of the lab's worker. */
  readonly emulator = new Set<string>();
  /** The file that the worker starts with. */
  worker = '';

  /** Notes the scripts of the pages. */
  ofPages(): Plugin {
    return {
      name: 'swarmbox:scripts-of-pages',
      applyToEnvironment: ({ name }) => name === 'client',
      generateBundle: (_, bundle) => {
        for (const { fileName, facadeModuleId, imports } of chunksOf(bundle)) {
          this.imports.set(fileName, imports);
          const [, , lesson] = modulePattern.exec(facadeModuleId ?? '') ?? [];
          if (lesson !== undefined) this.lessons.set(lesson, fileName);
        }
      },
    };
  }

  /** Notes the files of the worker, which has a bundle of its own. */
  ofWorker(): Plugin {
    return {
      name: 'swarmbox:scripts-of-worker',
      generateBundle: (_, bundle) => {
        for (const { fileName, isEntry } of chunksOf(bundle)) {
          this.emulator.add(fileName);
          if (isEntry) this.worker = fileName;
        }
      },
    };
  }

  /** A script and all that its imports lead to, in the order in which they are named. */
  withImports(script: string, found = new Set<string>()): Set<string> {
    if (found.has(script)) return found;
    found.add(script);
    for (const next of this.imports.get(script) ?? []) this.withImports(next, found);
    return found;
  }
}
