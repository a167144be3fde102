import type { HttpHandler } from '../../net/index.ts';
import type { Micros } from '../../sim/index.ts';
import {
  isSmallFile,
  PROGRAM_TEXT,
  rootOf,
  statOf,
  treeOf,
  type Attributes,
  type Body,
  type Directory,
  type Disk,
  type DiskTree,
  type Inode,
} from './inode.ts';
import { Errno } from '../errno.ts';
import type { Generated, MountEntry, Stat, Tree } from './file-types.ts';
import type { FileSystem, Host, Program } from '../types.ts';
import { roomFor } from './tmpfs.ts';
import { Walker, type ResolvedPath } from './walk.ts';
import type { HostEvent } from '../trace-events.ts';

type WriteOptions = NonNullable<Parameters<FileSystem['writeFile']>[2]>;

/** The bit with which a directory passes its group on to new files, and itself to new directories. */
export const SETGID = 0o2000;

/** The cost of resolving a short path. */
const LOOKUP_STEPS = 2;

/** The files and folders among which `smallFiles` looks. */
const MOST_LOOKED_AT = 500;

/** The file system of one space: a tree with mounts. */
export class Files implements FileSystem {
  readonly disk: Disk;
  #mounts: MountEntry[];
  #covers = new Map<Inode, MountEntry>();
  /** Undefined after the mounts have changed. */
  #walker: Walker | undefined;

  constructor(disk: Disk, root: MountEntry) {
    this.disk = disk;
    this.#mounts = [root];
  }

  get mounts(): readonly MountEntry[] {
    return this.#mounts;
  }

  get revision(): number {
    return this.disk.revision;
  }

  /** Resolves a path. Throws like `walk`, and ENOENT for a missing directory. */
  spot(path: string, followLast = true): ResolvedPath {
    const spot = this.#walk(path, followLast);
    if (!spot) throw new Errno('ENOENT');
    return spot;
  }

  #walk(path: string, followLast: boolean): ResolvedPath | undefined {
    this.disk.clock.budget.spend(LOOKUP_STEPS + (path.length >> 3));
    return (this.#walker ??= new Walker(this.#mounts[0]!, this.#covers)).resolve(path, followLast);
  }

  /** The inode at a path. Throws ENOENT. */
  node(path: string, followLast = true): Inode {
    const { node } = this.spot(path, followLast);
    if (!node) throw new Errno('ENOENT');
    return node;
  }

  /** Creates a file at a free path. Throws EEXIST, EROFS. */
  create<B extends Body>(
    path: string,
    body: B,
    options: { mode?: number; uid?: number; gid?: number } = {},
  ): Attributes & B {
    const spot = this.spot(path, body.kind !== 'symlink' && body.kind !== 'directory');
    if (spot.node) throw new Errno('EEXIST');
    const node = this.disk.make(body, options.mode, options.uid, options.gid);
    if (spot.directory && spot.directory.mode & SETGID) {
      node.gid = spot.directory.gid;
      if (body.kind === 'directory') node.mode |= SETGID;
    }
    this.#enter(spot, node);
    return node;
  }

  stat(path: string, options: { followLink?: boolean } = {}): Stat {
    const node = this.node(path, options.followLink ?? true);
    // A file's size in bytes takes a pass over its text.
    if (node.kind === 'file') this.disk.clock.budget.spend(node.content.length >> 8);
    return statOf(node);
  }

  exists(path: string): boolean {
    return this.#find(path) !== undefined;
  }

  #find(path: string): Inode | undefined {
    try {
      return this.#walk(path, true)?.node;
    } catch (error) {
      if (error instanceof Errno) return undefined;
      throw error;
    }
  }

  readFile(path: string): string {
    return contentOf(this.node(path));
  }

  writeFile(path: string, content: string, options: WriteOptions = {}): void {
    if (options.parents) this.mkdir(path.slice(0, path.lastIndexOf('/')) || '/', { parents: true });
    if (content === '' && !options.append && this.cleared(path)) return;
    const spot = this.spot(path);
    const store = storeOf(spot);
    if (store) return store(content);
    const node = this.writable(path, options);
    const whole = options.append ? node.content + content : content;
    this.disk.allow(spot.mount.tree, node.content.length, whole.length);
    const room = roomFor(spot.mount, node, whole.length);
    node.content = whole.slice(0, room);
    node.mtime = node.ctime = this.disk.now;
    if (room < whole.length) throw new Errno('ENOSPC');
  }

  mountOf(path: string): MountEntry {
    return this.spot(path).mount;
  }

  /** Empties a generated file that allows it. */
  cleared(path: string): boolean {
    const { node } = this.spot(path);
    if (node?.kind !== 'generated' || !node.clear) return false;
    node.clear();
    return true;
  }

  /**
   * The plain file at a path, created if there is none. A program, or a generated file that may be written, becomes a plain
   * one. Throws EISDIR, EROFS, EACCES.
   */
  writable(path: string, options: { mode?: number; uid?: number; gid?: number } = {}): Inode & { kind: 'file' } {
    const { node, mount, directory, name } = this.spot(path);
    if (mount.readOnly) throw new Errno('EROFS');
    this.#trace(path, 'written');
    if (!node) return this.create(path, { kind: 'file', content: '' }, options);
    if (node.kind === 'directory') throw new Errno('EISDIR');
    const replaced = node.kind === 'program' || (node.kind === 'generated' && !node.clear && (node.mode & 0o200) !== 0);
    if (replaced && directory) {
      const plain = this.disk.make({ kind: 'file', content: '' }, node.mode, node.uid, node.gid);
      directory.entries.set(name, plain);
      return plain;
    }
    if (node.kind !== 'file') throw new Errno(node.kind === 'socket' ? 'ENXIO' : 'EACCES');
    if (options.mode !== undefined) node.mode = options.mode;
    return node;
  }

  writeGenerated(path: string, content: () => string, mode: number, more?: Partial<Generated>): void {
    this.#enter(this.#replacing(path), this.disk.make({ kind: 'generated', content, ...more }, mode));
  }

  writeProgram(path: string, program: Program): void {
    this.#enter(this.#replacing(path), this.disk.program(program));
  }

  program(path: string): Program | undefined {
    const node = this.node(path);
    return node.kind === 'program' ? node.program : undefined;
  }

  list(path: string): string[] {
    const node = this.node(path);
    if (node.kind !== 'directory') throw new Errno('ENOTDIR');
    return [...node.entries.keys()].sort();
  }

  hasEntries(path: string): boolean {
    const node = this.#find(path);
    return node?.kind === 'directory' && node.entries.size > 0;
  }

  smallFiles(path: string, most: number, longest: number): (readonly [string, string])[] {
    const found: (readonly [string, string])[] = [];
    // This runs after every event, so it gives up on a huge folder.
    let left = MOST_LOOKED_AT;
    const look = ({ entries }: Directory, below: string): void => {
      const names: string[] = [];
      for (const name of entries.keys()) {
        if (left-- <= 0) break;
        names.push(name);
      }
      for (const name of names.sort()) {
        if (found.length === most) return;
        const inside = `${below}/${name}`;
        const entry = entries.get(name)!;
        const node = this.#covers.has(entry) ? this.node(path + inside, false) : entry;
        if (node.kind === 'directory') look(node, inside);
        else if (isSmallFile(node, longest)) found.push([inside, contentOf(node)]);
      }
    };
    const top = this.#find(path);
    if (top?.kind === 'directory') look(top, '');
    return found;
  }

  mkdir(path: string, options: { parents?: boolean; mode?: number } = {}): void {
    // On a full disk, a new file only needs a name in its directory, but a new directory needs a block.
    if (this.disk.full && !options.parents) throw new Errno('ENOSPC');
    const body = (): Body => ({ kind: 'directory', entries: new Map() });
    const mode = options.mode === undefined ? {} : { mode: options.mode };
    if (!options.parents) {
      this.create(path, body(), mode);
      return;
    }
    if (this.#find(path)?.kind === 'directory') return;
    let made = '';
    const parts = path.split('/').filter(Boolean);
    for (const [index, part] of parts.entries()) {
      made += `/${part}`;
      const { node } = this.spot(made);
      if (!node) this.create(made, body(), mode);
      else if (node.kind !== 'directory') throw new Errno(index === parts.length - 1 ? 'EEXIST' : 'ENOTDIR');
    }
  }

  symlink(target: string, path: string): void {
    this.create(path, { kind: 'symlink', target });
  }

  rename(from: string, to: string): void {
    const source = this.spot(from, false);
    const { node } = source;
    if (!node) throw new Errno('ENOENT');
    const goal = this.spot(to, false);
    if (goal.node === node) return;
    if (goal.mount !== source.mount) throw new Errno('EXDEV');
    if (!source.directory) throw new Errno('EBUSY');
    if (node.kind === 'directory' && goal.path.startsWith(`${source.path}/`)) throw new Errno('EINVAL');
    if (goal.node) {
      if (goal.node.kind === 'directory' && node.kind !== 'directory') throw new Errno('EISDIR');
      if (goal.node.kind !== 'directory' && node.kind === 'directory') throw new Errno('ENOTDIR');
      if (goal.node.kind === 'directory' && goal.node.entries.size > 0) throw new Errno('ENOTEMPTY');
    }
    this.#enter(goal, node);
    this.#leave(source, source.directory);
    this.#trace(goal.path, 'written');
  }

  remove(path: string, options: { recursive?: boolean } = {}): void {
    const spot = this.spot(path, false);
    if (!spot.node) throw new Errno('ENOENT');
    if (!spot.directory) throw new Errno('EBUSY');
    if (spot.node.kind === 'directory' && spot.node.entries.size > 0 && !options.recursive)
      throw new Errno('ENOTEMPTY');
    this.#leave(spot, spot.directory);
    discard(spot.node);
  }

  chmod(path: string, mode: number): void {
    this.#change(path).mode = mode;
    this.#trace(path, 'access');
  }

  chown(path: string, uid: number, gid: number): void {
    Object.assign(this.#change(path), { uid, gid });
    this.#trace(path, 'access');
  }

  touch(path: string, mtime: Micros): void {
    this.#change(path).mtime = mtime;
  }

  realpath(path: string): string {
    const { node, path: canonical } = this.spot(path);
    if (!node) throw new Errno('ENOENT');
    return canonical;
  }

  /**
   * Creates a missing mount point, as container runtimes do. Throws ENOTDIR for a directory onto a file, or a file onto a
   * directory.
   */
  mount(entry: MountEntry): void {
    if (entry.target === '/') {
      this.#mounts = [entry, ...this.#mounts.slice(1)];
      this.#walker = undefined;
      return;
    }
    const isDirectory = rootOf(entry.tree).kind === 'directory';
    if (!this.exists(entry.target)) {
      if (isDirectory) this.mkdir(entry.target, { parents: true });
      else this.writeFile(entry.target, '', { parents: true });
    } else if ((this.node(entry.target).kind === 'directory') !== isDirectory) throw new Errno('ENOTDIR');
    this.#covers.set(this.node(entry.target), entry);
    this.#mounts.push(entry);
    this.disk.revision++;
    this.#walker = undefined;
  }

  /** The same files, except that one of the mounts has another tree. */
  withMount(target: string, tree: Tree): Files {
    const swap = (entry: MountEntry): MountEntry => (entry.target === target ? { ...entry, tree } : entry);
    const files = new Files(this.disk, this.#mounts[0]!);
    files.#mounts = this.#mounts.map(swap);
    files.#covers = new Map([...this.#covers].map(([node, entry]) => [node, swap(entry)]));
    return files;
  }

  unmount(target: string): void {
    const entry = this.#mounts.findLast((mount) => mount.target === target);
    if (!entry || entry === this.#mounts[0]) throw new Errno('EINVAL');
    for (const [node, over] of this.#covers) if (over === entry) this.#covers.delete(node);
    this.#mounts = this.#mounts.filter((mount) => mount !== entry);
    this.disk.revision++;
    this.#walker = undefined;
  }

  subtree(path: string): Tree {
    return treeOf(this.node(path));
  }

  /** The server of a unix socket. Throws ENOENT, ECONNREFUSED. */
  socket(path: string): HttpHandler {
    const node = this.node(path);
    if (node.kind !== 'socket' || !node.handler) throw new Errno('ECONNREFUSED');
    return node.handler;
  }

  /** The location for a new file: its directory is created, and an existing file is removed. */
  #replacing(path: string): ResolvedPath {
    let spot = this.#walk(path, false);
    if (!spot) {
      this.mkdir(path.slice(0, path.lastIndexOf('/')) || '/', { parents: true });
      spot = this.spot(path, false);
    }
    if (spot.node) this.remove(path);
    return spot;
  }

  #enter(spot: ResolvedPath, node: Inode): void {
    if (spot.mount.readOnly) throw new Errno('EROFS');
    if (!spot.directory) throw new Errno('EBUSY');
    if (spot.directory.isRemoved) throw new Errno('ENOENT');
    if (spot.directory.refusal) throw new Errno('EPERM', spot.directory.refusal);
    spot.directory.entries.set(spot.name, node);
    this.disk.revision++;
    spot.directory.mtime = spot.directory.ctime = node.ctime = this.disk.now;
  }

  #leave(spot: ResolvedPath, directory: Directory): void {
    if (spot.mount.readOnly) throw new Errno('EROFS');
    directory.entries.delete(spot.name);
    this.disk.revision++;
    this.#trace(spot.path, 'removed');
    directory.mtime = directory.ctime = this.disk.now;
  }

  #trace(path: string, change: 'written' | 'access' | 'removed'): void {
    this.disk.clock.trace?.record<HostEvent>({ kind: 'write', files: this, path, change });
  }

  #change(path: string): Inode {
    const { node, mount } = this.spot(path);
    if (!node) throw new Errno('ENOENT');
    if (mount.readOnly) throw new Errno('EROFS');
    node.ctime = this.disk.now;
    return node;
  }
}

/** Empties a removed directory and all those inside it, as a container that has one of them mounted then sees. */
function discard(node: Inode): void {
  if (node.kind !== 'directory') return;
  node.entries.forEach(discard);
  node.entries.clear();
  (node as Directory).isRemoved = true;
}

/** The function that takes what is written to a file in /proc/sys; undefined for other files. Throws EROFS. */
export function storeOf({ node, mount }: ResolvedPath): Generated['store'] {
  if (node?.kind !== 'generated' || !node.store) return undefined;
  if (mount.readOnly) throw new Errno('EROFS');
  return node.store;
}

/** The content of a file. Throws EISDIR, EACCES, ENXIO for those that have no text. */
export function contentOf(node: Inode): string {
  if (node.kind === 'file') return node.content;
  if (node.kind === 'generated') return node.content();
  if (node.kind === 'directory') throw new Errno('EISDIR');
  if (node.kind === 'program') return PROGRAM_TEXT;
  throw new Errno(node.kind === 'socket' ? 'ENXIO' : 'EACCES');
}

type Source = Parameters<Host['makeTree']>[0];
type Entry = Source[string];

const rankOf = (entry: Entry): 0 | 1 | 2 =>
  typeof entry === 'object' ? ('directory' in entry ? 0 : 'link' in entry ? 1 : 2) : 2;

/** Creates a tree from a list. Directories come first, then links, so that paths of files may lead through either. */
export function createTree(disk: Disk, source: Source): DiskTree {
  const tree = treeOf(disk.directory());
  const files = new Files(disk, { target: '/', source: '', type: '', readOnly: false, tree });
  const byRank: [string[], string[], string[]] = [[], [], []];
  for (const path of Object.keys(source)) byRank[rankOf(source[path] as Entry)].push(path);
  // Every container has hundreds of programs in a few folders, so each folder is resolved only once.
  const folders = new Map<string, Directory | undefined>();
  const addProgram = (path: string, program: Program): void => {
    const slash = path.lastIndexOf('/');
    const folder = path.slice(0, slash);
    const name = path.slice(slash + 1);
    const entries = folders.get(folder)?.entries;
    if (entries && !entries.has(name)) entries.set(name, disk.program(program));
    else {
      files.writeProgram(path, program);
      folders.set(folder, files.spot(path).directory);
    }
  };
  for (const path of [...byRank[0], ...byRank[1], ...byRank[2]]) {
    const entry = source[path] as Entry;
    if (typeof entry === 'function') addProgram(path, entry);
    else if (typeof entry === 'string') files.writeFile(path, entry, { parents: true });
    else if ('directory' in entry) {
      files.mkdir(path, { parents: true });
      if (entry.mode !== undefined) files.chmod(path, entry.mode);
      if (entry.uid !== undefined) files.chown(path, entry.uid, entry.gid ?? entry.uid);
      if (entry.refusal) Object.assign(files.node(path), { refusal: entry.refusal });
    } else if ('link' in entry) {
      files.mkdir(path.slice(0, path.lastIndexOf('/')), { parents: true });
      files.symlink(entry.link, path);
    } else {
      files.writeFile(path, entry.content, { ...entry, parents: true });
      // The file keeps its own group, even in a directory that passes one on.
      if (entry.gid !== undefined) files.node(path).gid = entry.gid;
    }
  }
  return tree;
}
