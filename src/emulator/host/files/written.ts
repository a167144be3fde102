import type { Micros } from '../../sim/index.ts';
import type { Tree } from './file-types.ts';
import { rootOf, type Inode } from './inode.ts';

/** The paths of the regular files that were written after some time, newest first. Looking for them changes nothing. */
export function filesWrittenSince(tree: Tree, time: Micros): string[] {
  const found: { path: string; at: Micros }[] = [];
  const visit = (node: Inode, path: string): void => {
    if (node.kind === 'file' && node.mtime > time) found.push({ path, at: node.mtime });
    if (node.kind === 'directory') for (const [name, entry] of node.entries) visit(entry, `${path}/${name}`);
  };
  visit(rootOf(tree), '');
  return found.sort((a, b) => b.at - a.at).map(({ path }) => path);
}
