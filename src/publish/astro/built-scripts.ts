import type { Plugin, Rolldown } from 'vite';
import { modulePattern } from '../../course/bundle/plugin.ts';
import type { ScriptGraph } from '../toolkit.ts';

const chunksOf = (bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] =>
  Object.values(bundle).filter((file) => file.type === 'chunk');

/** Notes the scripts that the bundler makes. */
export class BuiltScripts implements ScriptGraph {
  readonly imports: Record<string, readonly string[]> = {};
  readonly lessons: Record<string, string> = {};
  lessonBuilder = '';
  worker = '';

  /** Notes the scripts of the pages. */
  ofPages(): Plugin {
    return {
      name: 'swarmbox:scripts-of-pages',
      applyToEnvironment: ({ name }) => name === 'client',
      generateBundle: (_, bundle) => {
        for (const { fileName, facadeModuleId, imports } of chunksOf(bundle)) {
          this.imports[fileName] = imports;
          if (facadeModuleId?.endsWith('/lessons/formats/full-builder.ts')) this.lessonBuilder = fileName;
          const [, , lesson] = modulePattern.exec(facadeModuleId ?? '') ?? [];
          if (lesson !== undefined) this.lessons[lesson] = fileName;
        }
      },
    };
  }

  /** Notes the entry file of the worker, which has a bundle of its own. */
  ofWorker(): Plugin {
    return {
      name: 'swarmbox:scripts-of-worker',
      generateBundle: (_, bundle) => {
        for (const { fileName, isEntry } of chunksOf(bundle)) if (isEntry) this.worker = fileName;
      },
    };
  }
}
