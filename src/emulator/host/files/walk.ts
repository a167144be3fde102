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

/** A file on the way of a path. */
interface Level {
  readonly node: Inode;
  readonly name: string;
  readonly mount: MountEntry;
  /** The canonical path; empty for the root. */
  readonly path: string;
  /** Where `..` leads. */
  readonly up: Level | undefined;
}

/** What a directory had under a name. */
interface Lookup {
  readonly directory: Directory;
  readonly name: string;
  readonly found: Inode | undefined;
}

const MAX_LINKS = 40;
const MAX_PATH = 4096;
const MAX_NAME = 255;
/** How many paths a `Walker` remembers. The view asks for that of every volume, again and again. */
const KEPT = 2048;

/** Where the next name in a path begins, after slashes and `.`; the path's length if there is none. */
function nextName(path: string, from: number): number {
  let at = from;
  while (path[at] === '/' || (path[at] === '.' && (at + 1 === path.length || path[at + 1] === '/'))) at++;
  return at;
}

/** Resolves paths through one arrangement of mounts. Programs use the same few paths again and again, so it remembers them. */
export class Walker {
  readonly #root: Level;
  readonly #covers: ReadonlyMap<Inode, MountEntry>;
  /** A result holds while its look-ups find the same inodes, so nobody has to report changes to directories. */
  readonly #known = new Map<
    string,
    { readonly result: ResolvedPath | undefined; readonly lookups: readonly Lookup[] }
  >();

  /** @param covers maps inodes to what is mounted on them. A change takes a new walker. */
  constructor(root: MountEntry, covers: ReadonlyMap<Inode, MountEntry>) {
    this.#root = { node: rootOf(root.tree), name: '', mount: root, path: '', up: undefined };
    this.#covers = covers;
  }

  /**
   * Resolves an absolute path through mounts and links. Returns undefined if a directory on the way is missing, which is
   * too common for an exception. Throws ENOTDIR, ELOOP and ENAMETOOLONG.
   */
  resolve(path: string, followLast: boolean): ResolvedPath | undefined {
    if (path.length >= MAX_PATH) throw new Errno('ENAMETOOLONG');
    if (!followLast) return this.#walk(path, false, []);
    const known = this.#known.get(path);
    if (known?.lookups.every(stillHolds)) return known.result;
    const lookups: Lookup[] = [];
    const result = this.#walk(path, true, lookups);
    if (this.#known.size === KEPT) this.#known.clear();
    this.#known.set(path, { result, lookups });
    return result;
  }

  /** @param lookups receives all that the result depends on */
  #walk(path: string, followLast: boolean, lookups: Lookup[]): ResolvedPath | undefined {
    let level = this.#root;
    let rest = path;
    let links = 0;
    for (let at = nextName(rest, 0); at < rest.length;) {
      const slash = rest.indexOf('/', at);
      const end = slash < 0 ? rest.length : slash;
      const name = rest.slice(at, end);
      at = nextName(rest, end);
      const { node: directory, mount } = level;
      if (directory.kind !== 'directory') throw new Errno('ENOTDIR');
      if (name === '..') {
        level = level.up ?? level;
        continue;
      }
      if (name.length > MAX_NAME) throw new Errno('ENAMETOOLONG');
      const found = directory.entries.get(name);
      lookups.push({ directory, name, found });
      const isLast = at === rest.length;
      if (!found)
        return isLast ? { node: undefined, directory, name, mount, path: `${level.path}/${name}` } : undefined;
      if (found.kind !== 'symlink' || (isLast && !followLast)) level = this.#cross(below(level, name, found));
      else if (found.leadsTo) level = below(level, name, found.leadsTo);
      else {
        if (++links > MAX_LINKS) throw new Errno('ELOOP');
        if (found.target.startsWith('/')) level = this.#root;
        rest = found.target + rest.slice(end);
        at = nextName(rest, 0);
      }
    }
    const { node, name, mount, up } = level;
    if (path.endsWith('/') && node.kind !== 'directory') throw new Errno('ENOTDIR');
    const directory = up?.mount === mount && up.node.kind === 'directory' ? up.node : undefined;
    return { node, directory, name, mount, path: level.path || '/' };
  }

  /** Goes on to whatever is mounted on a file. */
  #cross(level: Level): Level {
    const mount = this.#covers.get(level.node);
    return mount && rootOf(mount.tree) !== level.node
      ? this.#cross({ ...level, node: rootOf(mount.tree), mount })
      : level;
  }
}

const below = (up: Level, name: string, node: Inode): Level => ({
  node,
  name,
  mount: up.mount,
  path: `${up.path}/${name}`,
  up,
});

/** Reading a live directory would use up inode numbers. */
const stillHolds = ({ directory, name, found }: Lookup): boolean =>
  !directory.isLive && directory.entries.get(name) === found;
