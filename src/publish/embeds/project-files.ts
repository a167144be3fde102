import { readdirSync, type Dirent } from 'node:fs';
import { join } from 'node:path';

const skipped = /^(?:\..*|node_modules|site-packages|dist|_build)$/;

function entriesOf(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
  } catch {
    // A folder that is gone or closed to this user has nothing for the site.
    return [];
  }
}

/** The paths of the matching files in and below a folder of somebody's site, without its packages and hidden folders. */
export const projectFiles = (folder: string, name: RegExp): string[] =>
  entriesOf(folder).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return skipped.test(entry.name) ? [] : projectFiles(path, name);
    return entry.isFile() && name.test(entry.name) ? path : [];
  });
