import { rootOf, type Directory, type Inode } from './inode.ts';
import { Errno } from '../errno.ts';
import type { MountEntry } from './file-types.ts';

/** A resolved path: the inode (undefined: only its directory exists) and its location. */
export interface ResolvedPath {
  readonly node: Inode | undefined;
  /** The directory that contains it; undefined for the root and for mounts. */
  readonly directory: Directory | undefined;
  readonly name: string;
  readonly mount: MountEntry;
  /** The canonical path. */
  readonly path: string;
}

interface Level {
  readonly node: Inode;
  readonly name: string;
  readonly mount: MountEntry;
}

const MAX_LINKS = 40;
const MAX_PATH = 4096;
const MAX_NAME = 255;

const split = (path: string): string[] => path.split('/').filter((part) => part !== '' && part !== '.');

/**
 * Resolves a path without links, mounts and `..`, which most paths are; undefined for all others, and for missing
 * directories. A lab's start resolves thousands of paths.
 */
function straight(path: string, root: MountEntry, covers: ReadonlyMap<Inode, MountEntry>): ResolvedPath | undefined {
  let node: Inode = rootOf(root.tree);
  for (let start = 1; ;) {
    const slash = path.indexOf('/', start);
    const end = slash < 0 ? path.length : slash;
    const name = path.slice(start, end);
    if (node.kind !== 'directory' || name === '' || name === '.' || name === '..' || name.length > MAX_NAME)
      return undefined;
    const directory: Directory = node;
    const child = directory.entries.get(name);
    const isLast = end === path.length;
    if (child ? child.kind === 'symlink' || covers.has(child) : !isLast) return undefined;
    if (isLast || !child) return { node: child, directory, name, mount: root, path };
    node = child;
    start = end + 1;
  }
}

/**
 * Resolves an absolute path through mounts and links. `covers` maps inodes to what is mounted on them. Returns
 * undefined if a directory on the way is missing, which is too common for an exception. Throws ENOTDIR, ELOOP and
 * ENAMETOOLONG.
 */
export function walk(
  path: string,
  followLast: boolean,
  root: MountEntry,
  covers: ReadonlyMap<Inode, MountEntry>,
): ResolvedPath | undefined {
  if (path.length >= MAX_PATH) throw new Errno('ENAMETOOLONG');
  const found = path.startsWith('/') ? straight(path, root, covers) : undefined;
  if (found) return found;
  const cross = (level: Level): Level => {
    let at = level;
    for (let over = covers.get(at.node); over && rootOf(over.tree) !== at.node; over = covers.get(at.node))
      at = { node: rootOf(over.tree), name: at.name, mount: over };
    return at;
  };
  let levels: Level[] = [{ node: rootOf(root.tree), name: '', mount: root }];
  const pathTo = (...more: string[]): string =>
    `/${[...levels.slice(1).map((level) => level.name), ...more].join('/')}`;
  const todo = split(path).reverse();
  let links = 0;
  for (let name = todo.pop(); name !== undefined; name = todo.pop()) {
    const top = levels.at(-1) as Level;
    if (top.node.kind !== 'directory') throw new Errno('ENOTDIR');
    if (name === '..') {
      if (levels.length > 1) levels.pop();
      continue;
    }
    if (name.length > MAX_NAME) throw new Errno('ENAMETOOLONG');
    const child = top.node.entries.get(name);
    if (!child) {
      if (todo.length > 0) return undefined;
      return { node: undefined, directory: top.node, name, mount: top.mount, path: pathTo(name) };
    }
    if (child.kind === 'symlink' && (followLast || todo.length > 0)) {
      if (child.leadsTo) {
        levels.push({ node: child.leadsTo, name, mount: top.mount });
        continue;
      }
      if (++links > MAX_LINKS) throw new Errno('ELOOP');
      todo.push(...split(child.target).reverse());
      if (child.target.startsWith('/')) levels = levels.slice(0, 1);
      continue;
    }
    levels.push(cross({ node: child, name, mount: top.mount }));
  }
  const { node, name, mount } = levels.at(-1) as Level;
  if (path.endsWith('/') && node.kind !== 'directory') throw new Errno('ENOTDIR');
  const above = levels.at(-2);
  const directory = above?.mount === mount && above.node.kind === 'directory' ? above.node : undefined;
  return { node, directory, name, mount, path: pathTo() };
}
