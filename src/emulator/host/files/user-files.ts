import { isInGroup, permits } from '../process/execute.ts';
import { Errno } from '../errno.ts';
import type { Stat } from './file-types.ts';
import { checkCreation, checkMove } from './file-limits.ts';
import { SETGID, type Files } from './files.ts';
import type { FileSystem, Process } from '../types.ts';

const [READ, WRITE, SEARCH] = [4, 2, 1];
const STICKY = 0o1000;

export const parentOf = (path: string): string => path.replace(/\/+$/, '').replace(/\/[^/]*$/, '') || '/';

/**
 * Throws EACCES unless a process may enter a directory and all those above it (recording 202). Paths are absolute here,
 * so those above the working directory count as entered: a relative path wouldn't lead through them.
 */
export function checkSearch({ user, cwd, space, host }: Process, directory: string): void {
  if (user.uid === 0 || host.olderRules?.has('containers are lenient')) return;
  const { files } = space;
  for (let at = directory; at !== '/' && !cwd.startsWith(`${at}/`); at = parentOf(at)) {
    const stat = files.exists(at) ? files.stat(at) : undefined;
    if (stat?.kind === 'directory' && !permits(stat, user, SEARCH)) throw new Errno('EACCES');
  }
}

/**
 * A file system with the rights of a process's user: calls that the rights of a file or its directory forbid throw EACCES or
 * EPERM, and new files belong to the user. Root may do everything, but it changes owners only with `mayChown`.
 */
export function filesFor(files: FileSystem, self: Process): FileSystem {
  const { user } = self;
  if (user.uid === 0) return self.space.mayChown === false ? withoutChown(files) : files;
  const own = { uid: user.uid, gid: user.gid };
  const reach = (path: string): void => checkSearch(self, parentOf(path));
  const check = (path: string, bits: number): void => {
    reach(path);
    if (!permits(files.stat(path), user, bits)) throw new Errno('EACCES');
  };
  /** Gives the user a new file, which keeps the group that its directory has passed on. */
  const claim = (path: string): void =>
    files.chown(path, own.uid, files.stat(parentOf(path)).mode & SETGID ? files.stat(path).gid : own.gid);
  /** Adding and removing names needs write access to the directory. */
  const change = (path: string): void => check(parentOf(path), WRITE);
  const lstat = (path: string): Stat => files.stat(path, { followLink: false });
  const take = (path: string): void => {
    change(path);
    const folder = files.stat(parentOf(path));
    if ((folder.mode & STICKY) !== 0 && ![lstat(path).uid, folder.uid].includes(user.uid)) throw new Errno('EPERM');
  };
  const owned = (path: string): void => {
    reach(path);
    if (files.stat(path).uid !== user.uid) throw new Errno('EPERM');
  };
  /** The first directory of a path that exists. */
  const above = (path: string): string => (files.exists(path) ? path : above(parentOf(path)));
  const guarded: Partial<FileSystem> = {
    stat(path, options) {
      reach(path);
      return files.stat(path, options);
    },
    readFile(path) {
      check(path, READ);
      return files.readFile(path);
    },
    list(path) {
      check(path, READ);
      return files.list(path);
    },
    writeFile(path, content, options) {
      if (files.exists(path)) check(path, WRITE);
      else check(above(parentOf(path)), WRITE);
      files.writeFile(path, content, files.exists(path) ? options : { ...options, ...own });
    },
    writeProgram(path, program) {
      change(path);
      files.writeProgram(path, program);
      claim(path);
    },
    mkdir(path, options) {
      const first = above(path);
      if (first !== path) check(first, WRITE);
      files.mkdir(path, options);
      for (let made = path; made !== first && made !== '/'; made = parentOf(made)) claim(made);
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
      if (options?.recursive && lstat(path).kind === 'directory' && files.list(path).length > 0) check(path, WRITE);
      files.remove(path, options);
    },
    chmod(path, mode) {
      owned(path);
      files.chmod(path, mode);
    },
    chown(path, uid, gid) {
      owned(path);
      if (uid !== user.uid || !(isInGroup(user, gid) || gid === files.stat(path).gid)) throw new Errno('EPERM');
      files.chown(path, uid, gid);
    },
    touch(path, mtime) {
      if (files.stat(path).uid !== user.uid) check(path, WRITE);
      files.touch(path, mtime);
    },
  };
  return overriding(files, guarded);
}

/** A file system in which new files count towards the lab's limits. */
export function withLimits(files: Files): FileSystem {
  return overriding(files, {
    writeFile(path, content, options) {
      checkCreation(files, path);
      files.writeFile(path, content, options);
    },
    writeProgram(path, program) {
      checkCreation(files, path);
      files.writeProgram(path, program);
    },
    mkdir(path, options) {
      checkCreation(files, path);
      files.mkdir(path, options);
    },
    symlink(target, path) {
      checkCreation(files, path);
      files.symlink(target, path);
    },
    rename(from, to) {
      checkMove(files, from, to);
      files.rename(from, to);
    },
  });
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
