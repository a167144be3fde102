import type { Process, Stat } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { matches } from '../../text/pattern.ts';

export const lstat = (self: Process, path: string): Stat | undefined => {
  try {
    return self.space.files.stat(self.resolve(path), { followLink: false });
  } catch {
    return undefined;
  }
};

export const isDirectory = (self: Process, path: string): boolean => {
  try {
    return self.space.files.stat(self.resolve(path)).kind === 'directory';
  } catch {
    return false;
  }
};

/** Calls `act` for a path, and if `recursive` for everything below it except symbolic links. */
export function* forEachBelow(
  self: Process,
  path: string,
  recursive: boolean,
  act: (path: string) => Co<void>,
): Co<void> {
  yield* act(path);
  if (!recursive || !isDirectory(self, path)) return;
  for (const entry of self.space.files.list(self.resolve(path)).map((name) => below(path, name)))
    if (lstat(self, entry)?.kind !== 'symlink') yield* forEachBelow(self, entry, true, act);
}

/** The path of a name in a directory, which keeps the spelling that the user gave it. */
export const below = (directory: string, name: string): string => `${directory.replace(/\/$/, '')}/${name}`;

/** Gives a file the mode and time of another, and its owner if the process may. */
export function copyAttributes({ disk, user, space }: Process, { mode, uid, gid, mtime }: Stat, to: string): void {
  disk.chmod(to, mode);
  disk.touch(to, mtime);
  if (user.uid === 0 && space.mayChown !== false) disk.chown(to, uid, gid);
}

/** Whether a pattern, as of `--exclude`, matches a path, or its end from any directory on. */
export const matchesAny = (patterns: readonly string[], path: string): boolean =>
  patterns.some((pattern) => matches(pattern, path) || matches(`*/${pattern}`, path));
