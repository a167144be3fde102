import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, normalize } from 'node:path';
import type { Beside } from '../model/index.ts';

/** Bytes of the largest file that a lab gets. Settings are smaller; backups and the like are not needed. */
const largest = 5_000_000;

/** Reads the files that a stack file refers to from disk. */
export function folderBeside(folder: string): Beside {
  const inside = (path: string): string | undefined => {
    const clean = normalize(path);
    return clean.startsWith('..') || clean.startsWith('/') ? undefined : join(folder, clean);
  };
  const kindOf = (path: string | undefined) =>
    path === undefined ? undefined : statSync(path, { throwIfNoEntry: false });
  return {
    file: (path) => {
      const real = inside(path);
      const found = kindOf(real);
      if (real === undefined || !found?.isFile() || found.size > largest) return undefined;
      return { content: readFileSync(real, 'utf8'), mode: found.mode & 0o777 };
    },
    names: (path) => {
      const real = inside(path);
      if (real === undefined || !kindOf(real)?.isDirectory()) return undefined;
      return readdirSync(real, { withFileTypes: true }).map((entry) => entry.name + (entry.isDirectory() ? '/' : ''));
    },
  };
}
