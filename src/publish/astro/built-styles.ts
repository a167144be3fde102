import { basename } from 'node:path';
import type { Plugin, Rolldown } from 'vite';
import type { StyleGraph } from '../toolkit.ts';

const sheetsAmong = (ids: Iterable<string>): string[] =>
  [...ids].flatMap((id) => (id.endsWith('.css') ? basename(id) : [])).sort();

/** A module and all that it can load. Its file may also have modules that it never uses. */
function reachedFrom(entry: string, context: Rolldown.PluginContext): Set<string> {
  const reached = new Set([entry]);
  for (const id of reached) {
    const { importedIds = [], dynamicallyImportedIds = [] } = context.getModuleInfo(id) ?? {};
    for (const next of [...importedIds, ...dynamicallyImportedIds]) reached.add(next);
  }
  return reached;
}

/** Notes the style sheets that the bundler makes. */
export class BuiltStyles implements StyleGraph {
  readonly neededBy: Record<string, readonly string[]> = {};
  readonly rendererFiles: Record<string, readonly string[]> = {};
  readonly scriptFiles: Record<string, readonly string[]> = {};

  plugin(): Plugin {
    const { neededBy, rendererFiles, scriptFiles } = this;
    return {
      name: 'swarmbox:styles-of-pages',
      applyToEnvironment: ({ name }) => name === 'client' || name === 'ssr',
      generateBundle: {
        // Before Vite and Astro move the sheets away from their chunks.
        order: 'pre',
        handler(_, bundle) {
          const isClient = this.environment.name === 'client';
          for (const chunk of Object.values(bundle).filter((file) => file.type === 'chunk')) {
            for (const file of chunk.viteMetadata?.importedCss ?? [])
              (isClient ? scriptFiles : rendererFiles)[file] = sheetsAmong(chunk.moduleIds);
            if (isClient && chunk.isEntry && chunk.facadeModuleId)
              neededBy[chunk.fileName] = sheetsAmong(reachedFrom(chunk.facadeModuleId, this));
          }
        },
      },
    };
  }
}
