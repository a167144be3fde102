import { accessSync, constants, lstatSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { resolve, sep } from 'node:path';
import type { Folder } from '../model/convert/types.ts';
import { besideIn, type Beside } from '../model/supply/beside.ts';

/** A folder on disk. What the user may not read, such as a database's folder, counts as neither file nor directory. */
export function diskFolder(path: string): Folder {
  // On Windows, `C:\app` becomes `/C:/app`.
  const native = (each: string): string => (sep === '/' ? each : each.slice(1));
  return {
    directory: sep === '/' ? resolve(path) : `/${resolve(path).replaceAll(sep, '/')}`,
    isRealPath: sep === '/',
    entry(each) {
      try {
        const found = statSync(native(each));
        const kind = found.isFile() ? 'file' : found.isDirectory() ? 'directory' : 'other';
        accessSync(native(each), constants.R_OK);
        const { size, mode, uid, gid } = found;
        const isLink = lstatSync(native(each)).isSymbolicLink();
        return { kind, size, isLink, ...(sep === '/' && { access: { mode, uid, gid } }) };
      } catch (error) {
        return (error as NodeJS.ErrnoException).code === 'EACCES' ? { kind: 'other', size: 0 } : undefined;
      }
    },
    list: (each) => readdirSync(native(each)),
    read: (each) => readFileSync(native(each)),
  };
}

export const folderBeside = (path: string): Beside => besideIn(diskFolder(path));
