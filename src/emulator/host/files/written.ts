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

/** Whether a regular file at this absolute path hasn't been written after some time. Symbolic links aren't followed. */
export function hasFileFromBefore(tree: Tree, path: string, time: Micros): boolean {
  let node: Inode | undefined = rootOf(tree);
  for (const name of path.split('/').filter(Boolean))
    node = node?.kind === 'directory' ? node.entries.get(name) : undefined;
  return node?.kind === 'file' && node.mtime <= time;
}
