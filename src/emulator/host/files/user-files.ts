import { permits } from '../process/execute.ts';
import { Errno } from '../errno.ts';
import type { Stat } from './file-types.ts';
import type { FileSystem, User } from '../types.ts';

const [READ, WRITE] = [4, 2];
const STICKY = 0o1000;

const parentOf = (path: string): string => path.replace(/\/+$/, '').replace(/\/[^/]*$/, '') || '/';

/**
 * A file system with the rights of a user: calls that the rights of a file or its directory forbid throw EACCES or
 * EPERM, and new files belong to the user. Root may do everything, but it changes owners only with `mayChown`.
 */
export function filesFor(files: FileSystem, user: User, mayChown = true): FileSystem {
  if (user.uid === 0) return mayChown ? files : withoutChown(files);
  const own = { uid: user.uid, gid: user.gid };
  const check = (stat: Stat, bits: number): void => {
    if (!permits(stat, user, bits)) throw new Errno('EACCES');
  };
  /** Adding and removing names needs write access to the directory. */
  const change = (path: string): void => check(files.stat(parentOf(path)), WRITE);
  const lstat = (path: string): Stat => files.stat(path, { followLink: false });
  const take = (path: string): void => {
    change(path);
    const folder = files.stat(parentOf(path));
    if ((folder.mode & STICKY) !== 0 && ![lstat(path).uid, folder.uid].includes(user.uid)) throw new Errno('EPERM');
  };
  const owned = (path: string): void => {
    if (files.stat(path).uid !== user.uid) throw new Errno('EPERM');
  };
  /** The first directory of a path that exists. */
  const above = (path: string): string => (files.exists(path) ? path : above(parentOf(path)));
  const guarded: Partial<FileSystem> = {
    readFile(path) {
      check(files.stat(path), READ);
      return files.readFile(path);
    },
    list(path) {
      check(files.stat(path), READ);
      return files.list(path);
    },
    writeFile(path, content, options) {
      if (files.exists(path)) check(files.stat(path), WRITE);
      else check(files.stat(above(parentOf(path))), WRITE);
      files.writeFile(path, content, files.exists(path) ? options : { ...options, ...own });
    },
    writeProgram(path, program) {
      change(path);
      files.writeProgram(path, program);
      files.chown(path, own.uid, own.gid);
    },
    mkdir(path, options) {
      const first = above(path);
      if (first !== path) check(files.stat(first), WRITE);
      files.mkdir(path, options);
      for (let made = path; made !== first && made !== '/'; made = parentOf(made)) files.chown(made, own.uid, own.gid);
    },
    symlink(target, path) {
      change(path);
      files.symlink(target, path);
    },
    rename(from, to) {
      take(from);
      if (files.exists(to)) take(to);
      else change(to);
      files.rename(from, to);
    },
    remove(path, options) {
      take(path);
      if (options?.recursive && lstat(path).kind === 'directory' && files.list(path).length > 0)
        check(files.stat(path), WRITE);
      files.remove(path, options);
    },
    chmod(path, mode) {
      owned(path);
      files.chmod(path, mode);
    },
    chown(path, uid, gid) {
      owned(path);
      if (uid !== user.uid) throw new Errno('EPERM');
      files.chown(path, uid, gid);
    },
    touch(path, mtime) {
      const stat = files.stat(path);
      if (stat.uid !== user.uid) check(stat, WRITE);
      files.touch(path, mtime);
    },
  };
  return overriding(files, guarded);
}

export const USUAL_UMASK = 0o022;

/** A file system in which the default modes of new files and directories follow a umask. */
export function withUmask(files: FileSystem, umask: number): FileSystem {
  if (umask === USUAL_UMASK) return files;
  return overriding(files, {
    writeFile: (path, content, options) =>
      files.writeFile(path, content, files.exists(path) ? options : { mode: 0o666 & ~umask, ...options }),
    mkdir: (path, options) => files.mkdir(path, { mode: 0o777 & ~umask, ...options }),
  });
}

function withoutChown(files: FileSystem): FileSystem {
  return overriding(files, {
    chown(path, uid, gid) {
      const before = files.stat(path);
      if (before.uid !== 0 || uid !== 0 || ![0, before.gid].includes(gid)) throw new Errno('EPERM');
      files.chown(path, uid, gid);
    },
  });
}

function overriding(files: FileSystem, guarded: Partial<FileSystem>): FileSystem {
  return new Proxy(files, {
    get(target, key: keyof FileSystem) {
      const value = guarded[key] ?? target[key];
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}
