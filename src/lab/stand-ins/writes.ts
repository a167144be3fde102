import { Errno, type FileSystem } from '../../emulator/host/index.ts';

/* Tries what a container can do with its mounts. */

/** A file that stands for the data that a folder had before the move. */
export const dataMark = '.earlier-data';
const writeMark = '.written';
const tags = /\n#written [^\n]*\n/g;

/** For paths such as those in /proc, files in place of folders, and what is read-only. Returns whether it worked. */
export function tryToWrite(write: () => void): boolean {
  try {
    write();
    return true;
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    return false;
  }
}

const kindOf = (files: FileSystem, path: string): string | undefined =>
  files.exists(path) ? files.stat(path).kind : undefined;

/** A mounted file is written to itself, and a folder gets a file. */
const markIn = (files: FileSystem, path: string): string =>
  kindOf(files, path) === 'directory' ? `${path.replace(/\/$/, '')}/${writeMark}` : path;

const contentOf = (files: FileSystem, path: string): string =>
  kindOf(files, path) === 'file' ? files.readFile(path) : '';

/** Adds a line with a tag, and returns whether that worked. A socket or a device isn't tried. */
export function writeTag(files: FileSystem, path: string, tag: string): boolean {
  if (!/^(file|directory)$/.test(kindOf(files, path) ?? '')) return false;
  const mark = markIn(files, path);
  return tryToWrite(() => files.writeFile(mark, `${contentOf(files, mark)}\n#written ${tag}\n`));
}

export const hasTag = (files: FileSystem, path: string, tag: string): boolean =>
  contentOf(files, markIn(files, path)).includes(`\n#written ${tag}\n`);

export const earlierData = (files: FileSystem, path: string): string => contentOf(files, `${path}/${dataMark}`);

/** The small files at or below a path with their content, as they were before any of these trials. */
export function filesAt(files: FileSystem, path: string): (readonly [path: string, content: string])[] {
  const kind = kindOf(files, path);
  const inside = kind === 'directory' ? [...files.smallFiles(path, 200, Infinity)] : [];
  return (kind === 'file' ? [['', files.readFile(path)] as const] : inside).flatMap(([name, content]) =>
    name.endsWith(dataMark) || name.endsWith(writeMark) ? [] : [[path + name, content.replace(tags, '')] as const],
  );
}
