import type { HttpHandler } from '../../net/index.ts';
import { limits, mebibytes, utf8Length, type Clock, type Micros } from '../../sim/index.ts';
import { Errno } from '../errno.ts';
import type { FileKind, Generated, LockKind, OpenFile, Stat, Tree } from './file-types.ts';
import type { Program } from '../types.ts';

/** The attributes of every file. */
export interface Attributes {
  readonly inode: number;
  mode: number;
  uid: number;
  gid: number;
  mtime: Micros;
  ctime: Micros;
}

export type Directory = Attributes & {
  readonly kind: 'directory';
  readonly entries: Map<string, Inode>;
  /** It has no name any more, but a mount may still lead to it. Nothing can be created in it. */
  isRemoved?: true;
  /** Its entries are made anew whenever they're read. */
  isLive?: true;
  /** Why nothing can be created in it, for a folder whose files would have no effect here. */
  refusal?: string;
};

/** The rest of an inode, by kind of file. `generated` is a file as in /proc: its content is computed when it is read. */
export type Body =
  | { readonly kind: 'directory'; readonly entries: Map<string, Inode> }
  | { readonly kind: 'file'; content: string }
  | ({ readonly kind: 'generated' } & Generated)
  // A link in /proc leads straight to an inode, whatever its text says.
  | { readonly kind: 'symlink'; readonly target: string; readonly leadsTo?: Inode }
  | { readonly kind: 'device'; readonly device: string | OpenFile }
  | { readonly kind: 'program'; readonly program: Program }
  | { readonly kind: 'socket'; handler: HttpHandler | undefined };

export type Inode = Attributes & Body;

/** The internal type of a `Tree`, which only this folder uses. */
export interface DiskTree extends Tree {
  readonly root: Inode;
}

export const treeOf = (root: Inode): DiskTree => ({ brand: 'tree', root });

export const rootOf = (tree: Tree): Inode => (tree as DiskTree).root;

const MODES: Record<Body['kind'], number> = {
  directory: 0o755,
  file: 0o644,
  generated: 0o444,
  symlink: 0o777,
  device: 0o666,
  program: 0o755,
  socket: 0o660,
};

/** The bytes of a new disk, and what the system and the images of a new machine take of them. */
const SIZE = 20 * 1024 ** 3;
export const USED = 3_412_480 * 1024;
/** Bytes of a block: a file cannot grow by less. */
const BLOCK = 4096;

/** A host's disk: creates its inodes, with numbers and dates. */
export class Disk {
  size = SIZE;
  /** Counts layers of images and logs. Other files are small here. */
  used = USED;
  /** The locks of flock(2), by the open file that holds each. */
  readonly locks = new Map<object, { readonly node: Inode; readonly kind: LockKind }>();
  /** Whether something outside the lab fills the disk. */
  #filled = false;
  readonly clock: Clock;
  /** Grows whenever a file or a mount comes or goes. */
  revision = 0;
  #last = 2;
  /** Characters that files have grown by since a tree was last found to be small enough. */
  #grown = 0;
  /** By the root of a tree: how many more files it can certainly take, and the revision at which they were last counted. */
  readonly #room = new WeakMap<Inode, { files: number; counted?: number }>();

  constructor(clock: Clock) {
    this.clock = clock;
  }

  get now(): Micros {
    return this.clock.now;
  }

  /** Whether the disk is full: files can be read, overwritten and removed, but cannot grow. */
  get full(): boolean {
    return this.#filled || this.size - this.used < BLOCK;
  }

  /** A disk that logs have filled gets more space. */
  set full(full: boolean) {
    this.#filled = full;
    if (!full && this.full) this.size += SIZE;
  }

  /** Called before a file of a tree changes its length. Throws ENOSPC if that takes too much of the browser's memory. */
  allow(tree: Tree, from: number, to: number): void {
    if (to <= from || to <= BLOCK) return;
    if (to > limits.characters) throw new Errno('ENOSPC', `Swarmbox limits files to ${mebibytes(limits.characters)}`);
    if ((this.#grown += to - from) < limits.disk / 8) return;
    if (sizeBelow(rootOf(tree)) + to - from > limits.disk)
      throw new Errno('ENOSPC', `Swarmbox limits the files of a file system to ${mebibytes(limits.disk)}`);
    this.#grown = 0;
  }

  /** Called before a program adds files or folders to a tree. Throws ENOSPC if it would have too many. */
  allowMore(tree: Tree, count: number): void {
    const root = rootOf(tree);
    // Few trees ever get this many, and need counting at all.
    const room = this.#room.get(root) ?? { files: limits.files / 8 };
    this.#room.set(root, room);
    if (room.files < count && room.counted !== this.revision) {
      const { files } = extentOf(root);
      this.clock.budget.spend(files);
      room.files = limits.files - files;
      room.counted = this.revision;
    }
    if (room.files < count)
      throw new Errno('ENOSPC', `Swarmbox limits a file system to ${limits.files} files and folders`);
    room.files -= count;
  }

  make<B extends Body>(body: B, mode = MODES[body.kind], uid = 0, gid = 0): Attributes & B {
    const { now } = this;
    return { inode: ++this.#last, mode, uid, gid, mtime: now, ctime: now, ...body };
  }

  /** The same as `make`, which is slower because of its many kinds of body. Every container has hundreds of programs. */
  program(program: Program): Inode {
    const { now } = this;
    return {
      inode: ++this.#last,
      mode: MODES.program,
      uid: 0,
      gid: 0,
      mtime: now,
      ctime: now,
      kind: 'program',
      program,
    };
  }

  directory(mode?: number): Directory {
    return this.make({ kind: 'directory', entries: new Map() }, mode);
  }
}

/** The total length of the files in and below an inode. @param size converts each file's length to another unit */
export function sizeBelow(node: Inode, size = (length: number): number => length): number {
  if (node.kind === 'file') return size(node.content.length);
  if (node.kind !== 'directory') return 0;
  return [...node.entries.values()].reduce((sum, child) => sum + sizeBelow(child, size), 0);
}

/** How many files and folders are below an inode, and how many levels they make. */
export function extentOf(node: Inode): { files: number; levels: number } {
  let [files, levels] = [0, 0];
  const visit = (each: Inode, level: number): void => {
    if (level > levels) levels = level;
    if (each.kind !== 'directory') return;
    files += each.entries.size;
    for (const child of each.entries.values()) visit(child, level + 1);
  };
  visit(node, 0);
  return { files, levels };
}

/** A directory whose entries are created when they are first needed. */
export function lazyDirectory(disk: Disk, mode: number, fill: () => Map<string, Inode>): Directory {
  let entries: Map<string, Inode> | undefined;
  return Object.defineProperty(disk.directory(mode), 'entries', { get: () => (entries ??= fill()) });
}

export function statOf(node: Inode): Stat {
  const kind: FileKind = node.kind === 'generated' ? 'file' : node.kind;
  const { mode, uid, gid, mtime, ctime, inode } = node;
  const target = node.kind === 'symlink' ? node.target : undefined;
  const links =
    node.kind === 'directory' ? 2 + [...node.entries.values()].filter((c) => c.kind === 'directory').length : 1;
  return {
    kind,
    mode,
    uid,
    gid,
    size: sizeOf(node),
    mtime,
    ctime,
    target,
    inode,
    links,
    ...('namespace' in node && { namespace: node.namespace }),
  };
}

/** What reading a program gives, whether the real one is a script or a binary. */
export const PROGRAM_TEXT = 'Swarmbox emulates this program, so its file has no code to show.\n';

/** The displayed size of a program, which has no bytes here: that of a small binary. */
const PROGRAM_SIZE = 43_808;

function sizeOf(node: Inode): number {
  if (node.kind === 'file') return utf8Length(node.content);
  if (node.kind === 'symlink') return node.target.length;
  if (node.kind === 'directory') return 4096;
  if (node.kind === 'generated') return node.size?.() ?? 0;
  return node.kind === 'program' ? PROGRAM_SIZE : 0;
}

/** Whether an inode is a file of at most this many bytes. */
export function isSmallFile(node: Inode, bytes: number): boolean {
  if (node.kind !== 'file') return node.kind === 'generated' && sizeOf(node) <= bytes;
  // A character takes one to three bytes, so most files need no counting.
  const { length } = node.content;
  return length * 3 <= bytes || (length <= bytes && sizeOf(node) <= bytes);
}
