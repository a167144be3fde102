import type { Co } from '../../sim/index.ts';
import { openDevice } from './device.ts';
import { permits } from '../process/execute.ts';
import { checkCreation } from './file-limits.ts';
import { contentOf, storeOf, type Files } from './files.ts';
import type { Disk, Inode } from './inode.ts';
import { adopt, Handle, type Owner, type Stream } from './open-file.ts';
import { roomFor } from './tmpfs.ts';
import { checkSearch, parentOf } from './user-files.ts';
import { Errno } from '../errno.ts';
import type { LockKind, MountEntry, OpenFile } from './file-types.ts';
import type { Process } from '../types.ts';

const READ = 4;
const WRITE = 2;
const RIGHTS = { r: READ, w: WRITE, a: WRITE, rw: READ | WRITE } as const;

/** The process that opens a file. */
type Opener = Process & Owner & { readonly space: { readonly files: Files } };

/** Opens a path as open(2) does. Throws ENOENT, EACCES, EISDIR, EROFS, ENXIO. */
export function openPath(self: Opener, path: string, mode: keyof typeof RIGHTS): OpenFile {
  const { files } = self.space;
  const { user } = self;
  const absolute = self.resolve(path);
  checkSearch(self, parentOf(absolute));
  const spot = files.spot(absolute);
  const { node: there, directory, mount } = spot;
  // Creating a file needs write access to its directory.
  const asked = there ?? (mode === 'r' ? undefined : directory);
  if (asked && !permits(asked, user, there ? RIGHTS[mode] : WRITE)) throw new Errno('EACCES');
  if (there?.kind === 'device') return device(self, there.device);
  if (!there && mode !== 'r') checkCreation(files, absolute);
  const isKept = mode === 'r' || storeOf(spot) !== undefined || (mode === 'w' && files.cleared(absolute));
  const node = isKept ? files.node(absolute) : files.writable(absolute, { uid: user.uid, gid: user.gid });
  if (!there) node.mode = 0o666 & ~self.umask;
  if (node.kind === 'directory') throw new Errno('EISDIR');
  if (mode === 'w' && node.kind === 'file')
    Object.assign(node, { content: '', mtime: self.clock.now, ctime: self.clock.now });
  return new Handle(
    new FileStream(node, files.disk, mount, { name: spot.path, append: mode === 'a', mayWrite: mode !== 'r' }),
    self,
  );
}

const STANDARD: Readonly<Record<string, number>> = { stdin: 0, stdout: 1, stderr: 2 };

function device(self: Opener, name: string | OpenFile): OpenFile {
  if (typeof name !== 'string') return adopt(name, self);
  const fd = STANDARD[name];
  if (fd !== undefined) return (self.files.get(fd) ?? closedFile).dup();
  if (name !== 'tty') return openDevice(name, self.chance, self);
  const own = [...self.files.values()].find((file) => file.terminal && file.terminal === self.terminal);
  if (!own) throw new Errno('ENXIO');
  return own.dup();
}

/** The file behind a closed descriptor. */
export const closedFile: OpenFile = {
  kind: 'file',
  terminal: undefined,
  *read(): Co<string> {
    throw new Errno('EBADF');
  },
  *write(): Co<void> {
    throw new Errno('EBADF');
  },
  dup: () => closedFile,
  close: () => undefined,
};

/** An open regular file with its offset, which all duplicated handles share. */
class FileStream implements Stream {
  readonly kind = 'file';
  handles = 0;
  name: string;
  readonly node: Inode;
  readonly #disk: Disk;
  readonly #mount: MountEntry;
  readonly #append: boolean;
  readonly #mayWrite: boolean;
  #at = 0;

  constructor(
    node: Inode,
    disk: Disk,
    mount: MountEntry,
    options: { name: string; append: boolean; mayWrite: boolean },
  ) {
    this.name = options.name;
    this.node = node;
    this.#disk = disk;
    this.#mount = mount;
    this.#append = options.append;
    this.#mayWrite = options.mayWrite;
  }

  *read(max: number): Co<string> {
    const data = contentOf(this.node).slice(this.#at, this.#at + max);
    this.#at += data.length;
    return data;
  }

  *write(data: string): Co<void> {
    const node = this.node;
    if (this.#mayWrite && node.kind === 'generated' && node.store) return node.store(data);
    if (!this.#mayWrite || node.kind !== 'file') throw new Errno('EBADF');
    const at = this.#append ? node.content.length : this.#at;
    if (this.#disk.full && this.#mount.type !== 'tmpfs') throw new Errno('ENOSPC');
    this.#disk.allow(this.#mount.tree, node.content.length, at + data.length);
    const fitting = data.slice(0, Math.max(0, roomFor(this.#mount, node, at + data.length) - at));
    const before = at === node.content.length ? node.content : node.content.slice(0, at).padEnd(at, '\0');
    node.content = before + fitting + node.content.slice(at + fitting.length);
    node.mtime = node.ctime = this.#disk.now;
    this.#at = at + fitting.length;
    if (fitting.length < data.length) throw new Errno('ENOSPC');
  }

  lock(kind: LockKind | undefined): boolean {
    const { locks } = this.#disk;
    locks.delete(this);
    if (kind === undefined) return true;
    const isFree = [...locks.values()].every(
      (held) => held.node !== this.node || (held.kind === 'shared' && kind === 'shared'),
    );
    if (isFree) locks.set(this, { node: this.node, kind });
    return isFree;
  }

  release(): void {
    this.lock(undefined);
  }
}
