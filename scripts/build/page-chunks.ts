import { fileURLToPath } from 'node:url';
import type { Rolldown } from 'vite';

/*
 * Divides the scripts of the pages into files. By default the bundler makes dozens of small ones, some of which are
 * requested only after others have arrived.
 */

const source = (path: string): string => fileURLToPath(new URL(`../../src/ui/${path}`, import.meta.url));

/**
 * The files of a page with a lab, each with its first modules; the imports of these belong to the file too. A module
 * that two files need is in the earlier one.
 */
const files: Readonly<Record<string, readonly string[]>> = {
  /** What pages without a lab need too. */
  common: [
    'words/from-page.ts',
    'words/translatable.ts',
    'storage/preferences.ts',
    'storage/course-storage.ts',
    'layout/site-root.ts',
    'lesson/steps/go-to-step.ts',
    'controls/clipboard.ts',
    'offline/attribute.ts',
    'offline/protocol.ts',
    'offline/reading-place.ts',
    'offline/reload.ts',
    'challenge/challenge-result.ts',
    '../client/storage/progress-store.ts',
    // Small modules that the checks share with other scripts, which would otherwise load all of `checks` for them.
    '../text/nearest.ts',
    '../lab/rules/constraints.ts',
    '../lab/traffic/browser-name.ts',
  ],
  /** All that the prompt needs. Polling is here because incidents use it without the checks. */
  first: ['lab/start/boot.ts', '../lessons/formats/data.ts', '../lessons/checks/shared/polling.ts'],
  /** What a lesson's prompt needs besides. */
  checks: ['../course/published.ts'],
  /** The components around the terminal. */
  components: [
    'lab/LabPanes.tsx',
    'lab/PhoneBar.tsx',
    'lab/terminal/notices/Tip.tsx',
    'lab/time/TimeBar.tsx',
    'lab/why/site-slot.ts',
  ],
  sharing: ['../sharing/index.ts'],
};

export function pageChunks(): Rolldown.CodeSplittingOptions {
  let names: Map<string, string> | undefined;
  return {
    groups: Object.keys(files).map((own, i, all) => ({
      name: (id, context) => ((names ??= plan(context)).get(id) === own ? own : undefined),
      debugName: own,
      priority: all.length - i,
    })),
  };
}

function plan(context: Rolldown.ChunkingContext): Map<string, string> {
  const names = new Map<string, string>();
  const take = (id: string, name: string): void => {
    const info = context.getModuleInfo(id);
    if (!info || names.has(id)) return;
    names.set(id, name);
    for (const next of info.importedIds) take(next, name);
  };
  for (const [name, starts] of Object.entries(files)) for (const start of starts) take(source(start), name);
  return names;
}
