import type { Lab } from '../lab.ts';
import type { FolderContent, ProbeMoment, Work } from '../port.ts';
import { advance, copyOf } from './copies.ts';
import { folderLimits } from './folder-limits.ts';
import { inSlices } from './pace.ts';

function contentOf(lab: Lab, folder: string): FolderContent {
  const host = lab.header.topology.hosts[0]!.name;
  const files = new Map<string, string>();
  const paths = ['/'];
  let size = 0;
  // The list grows as folders are read.
  for (const path of paths) {
    if (path.endsWith('/')) {
      const names = lab.folder(host, folder + path.slice(0, -1)) ?? [];
      paths.push(...names.filter((name) => name !== '.git/').map((name) => path + name));
    } else {
      const text = lab.file(host, folder + path);
      if (text !== undefined) files.set(path.slice(1), text);
      size += text?.length ?? 0;
    }
    if (paths.length - 1 > folderLimits.entries || size > folderLimits.characters) return 'too large';
  }
  return Object.fromEntries(files);
}

/** Reads a lab's view and a folder of its first host. An earlier moment takes a replay, which may fail. */
export function workOf(
  lab: Lab,
  folder: string | undefined,
  at: ProbeMoment | undefined,
  isWanted: () => boolean,
): Promise<Work | undefined> {
  function* read(shouldPause: () => boolean): Generator<Lab, Work> {
    const source = at ? copyOf(lab, at.lines) : lab;
    if (at) yield* advance(source, at.now, () => false, shouldPause);
    return { view: source.view(), files: folder === undefined ? {} : contentOf(source, folder) };
  }
  return inSlices((shouldPause) => Promise.resolve(read(shouldPause)), isWanted);
}
