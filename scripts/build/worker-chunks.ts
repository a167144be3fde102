import type { Rolldown } from 'vite';

/*
 * Divides the lab's worker into a few files. By default the bundler makes hundreds of small ones, and a lab that asks for
 * them one after another spends most of its start-up on round trips. `src/lab/worker/prefetch.ts` requests them in advance.
 */

/**
 * Each file has the lazily loaded modules that match its pattern, with their imports. A module that two files need is in
 * the earlier one, so a file imports only those above it.
 */
const files: Readonly<Record<string, RegExp>> = {
  /** All that the first prompt needs. The first lesson has visitors from the start. */
  emulator: /\/src\/lab\/(?:worker\/worker-lab|traffic\/visitors)\.ts$/,
  /** The shell, `docker`, the engine and the rest of the lab. */
  commands: /\/src\/(?!emulator\/(?:programs|images|internet)\/|lab\/why\/)/,
  programs: /\/src\/emulator\/programs\//,
  images: /\/src\/emulator\//,
  why: /\/src\/lab\/why\//,
};

/** Whether the worker loads a file only after it has started. */
export const isLoadedLater = ({ name }: { name: string }): boolean => name !== 'emulator' && Object.hasOwn(files, name);

export function workerChunks(): Rolldown.CodeSplittingOptions {
  let names: Map<string, string> | undefined;
  return {
    groups: Object.keys(files).map((own, i, all) => ({
      name: (id, context) => ((names ??= plan(id, context)).get(id) === own ? own : undefined),
      debugName: own,
      priority: all.length - i,
    })),
  };
}

/** The name of each module's file. */
function plan(anyModule: string, context: Rolldown.ChunkingContext): Map<string, string> {
  const names = new Map<string, string>();
  const take = (id: string, name: string): void => {
    if (names.has(id)) return;
    names.set(id, name);
    for (const next of context.getModuleInfo(id)?.importedIds ?? []) take(next, name);
  };
  const parts = [...lazyModules(anyModule, context)];
  for (const [name, pattern] of Object.entries(files)) for (const id of parts) if (pattern.test(id)) take(id, name);
  return names;
}

/** The modules that the worker imports with `import()`, found by following imports in both directions. */
function lazyModules(anyModule: string, context: Rolldown.ChunkingContext): Set<string> {
  const [modules, lazy] = [new Set([anyModule]), new Set<string>()];
  for (const id of modules) {
    const info = context.getModuleInfo(id);
    if (!info) continue;
    const { importers, dynamicImporters, importedIds, dynamicallyImportedIds } = info;
    for (const next of [...importers, ...dynamicImporters, ...importedIds, ...dynamicallyImportedIds])
      modules.add(next);
    if (dynamicImporters.length > 0) lazy.add(id);
  }
  return lazy;
}
