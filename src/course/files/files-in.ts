import { readdirSync } from 'node:fs';
import { join } from 'node:path';

/** The paths of all files in and below a folder. Symbolic links are left out, so nothing outside it is reached. */
export function filesIn(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return filesIn(path);
    return entry.isFile() ? path : [];
  });
}
