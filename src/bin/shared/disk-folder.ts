import {
  accessSync,
  constants,
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve, sep } from 'node:path';
import type { Folder, OutputFile } from '../../convert/index.ts';

/** A project on disk. What the user may not read, such as a database's folder, counts as neither file nor directory. */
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
        return { kind, size, ...(sep === '/' && { access: { mode, uid, gid } }) };
      } catch (error) {
        return (error as NodeJS.ErrnoException).code === 'EACCES' ? { kind: 'other', size: 0 } : undefined;
      }
    },
    list: (each) => readdirSync(native(each)),
    read: (each) => readFileSync(native(each)),
  };
}

/** Whether writing to a folder can't overwrite anything. */
export const isFree = (path: string): boolean =>
  lstatSync(path, { throwIfNoEntry: false }) === undefined ||
  (existsSync(path) && statSync(path).isDirectory() && readdirSync(path).length === 0);

export function writeFiles(folder: string, files: readonly OutputFile[]): void {
  for (const { path, content, isPrivate } of files) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content, { flag: 'wx', mode: isPrivate ? 0o600 : 0o644 });
  }
}
