import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join, relative, sep } from 'node:path';
import { filesIn } from './files-in.ts';
import { hasFile, type Folder } from './folder.ts';

export class DiskFolder implements Folder {
  readonly path: string;
  readonly name: string;

  constructor(path: string, name = basename(path)) {
    this.path = path;
    this.name = name;
  }

  entries(): string[] {
    return readdirSync(this.path);
  }

  filesIn(subfolder: string): string[] {
    const root = join(this.path, subfolder);
    if (!statSync(root, { throwIfNoEntry: false })?.isDirectory()) return [];
    return filesIn(root).map((path) => relative(root, path).replaceAll(sep, '/'));
  }

  sizeOf(name: string): number | undefined {
    // `statSync` can throw where a part of the path is a file.
    const stat = existsSync(join(this.path, name)) ? statSync(join(this.path, name)) : undefined;
    return stat?.isFile() ? stat.size : undefined;
  }

  read(name: string): Uint8Array {
    return readFileSync(join(this.path, name));
  }

  pathOf(name: string): string {
    return relative('', join(this.path, name));
  }
}

/** The path of a folder's `lab.ts`; undefined if it has none. */
export const logicPath = (folder: string): string | undefined =>
  hasFile(new DiskFolder(folder), 'lab.ts') ? join(folder, 'lab.ts') : undefined;
