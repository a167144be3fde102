import { readdirSync, readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Beside } from '../model/index.ts';

/** Bytes of the largest file that a lab gets. Settings are smaller; backups and the like are not needed. */
const largest = 5_000_000;

/** Reads the files that a stack file refers to from disk. */
export function folderBeside(folder: string): Beside {
  const kindOf = (path: string) => statSync(path, { throwIfNoEntry: false });
  return {
    file: (path) => {
      const real = resolve(folder, path);
      const found = kindOf(real);
      if (!found?.isFile() || found.size > largest) return undefined;
      return { content: readFileSync(real, 'utf8'), mode: found.mode & 0o777 };
    },
    names: (path) => {
      const real = resolve(folder, path);
      if (!kindOf(real)?.isDirectory()) return undefined;
      return readdirSync(real, { withFileTypes: true }).map((entry) => entry.name + (entry.isDirectory() ? '/' : ''));
    },
  };
}
