import type { Process, Stat } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';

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

export function* forEachBelow(self: Process, path: string, recursive: boolean, act: (path: string) => void): Co<void> {
  act(path);
  if (recursive && isDirectory(self, path))
    for (const entry of self.space.files.list(path)) yield* forEachBelow(self, `${path}/${entry}`, true, act);
}

/** The path of a name in a directory, which keeps the spelling that the user gave it. */
export const below = (directory: string, name: string): string => `${directory.replace(/\/$/, '')}/${name}`;
