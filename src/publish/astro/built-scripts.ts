import type { Plugin, Rolldown } from 'vite';
import type { ScriptGraph } from '../toolkit.ts';

const chunksOf = (bundle: Rolldown.OutputBundle): Rolldown.OutputChunk[] =>
  Object.values(bundle).filter((file) => file.type === 'chunk');

/** Notes the scripts that the bundler makes. */
export class BuiltScripts implements ScriptGraph {
  readonly imports: Record<string, readonly string[]> = {};
  lessonBuilder = '';
  worker = '';

  /** Notes the scripts of the pages. */
  ofPages(): Plugin {
    return {
      name: 'swarmbox:scripts-of-pages',
      applyToEnvironment: ({ name }) => name === 'client',
      // By now, the files that only had styles are gone.
      writeBundle: (_, bundle) => {
        for (const { fileName, moduleIds, imports } of chunksOf(bundle)) {
          this.imports[fileName] = imports;
          if (moduleIds.some((id) => id.endsWith('/course/bundle/build-lesson.ts'))) this.lessonBuilder = fileName;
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
