import { folderOf, type Folder } from '../convert/index.ts';
import { largestFile } from '../file-sizes.ts';
import { besideIn, type Beside } from '../supply/index.ts';

/** The files that a page was given, by their paths. */
export interface GivenFiles {
  /** What was typed or pasted. It takes the place of an opened file with the same path. */
  readonly texts?: Readonly<Record<string, string>>;
  /** The files of a folder, which are only read when needed. `null` is a subfolder that wasn't looked into. */
  readonly opened?: Readonly<Record<string, Blob | null>> | undefined;
}

export type ReadBlob = (blob: Blob) => Uint8Array;

/** Undefined for a file that is too large, or has changed on the disk since it was chosen. */
function bytesOf(blob: Blob, read: ReadBlob): Uint8Array | undefined {
  try {
    return blob.size > largestFile ? undefined : read(blob);
  } catch {
    return undefined;
  }
}

/** @param onFailure gets the path of a file that can't be read, and is taken for empty. Any result is wrong then */
export function projectFolder(
  name: string,
  { texts = {}, opened = {} }: GivenFiles,
  read: ReadBlob,
  onFailure: (path: string) => void,
): Folder {
  const folder = folderOf(name, { ...Object.fromEntries(Object.keys(opened).map((path) => [path, ''])), ...texts });
  const blobs = new Map<string, { path: string; blob: Blob | null }>(
    Object.entries(opened).flatMap(([path, blob]) =>
      Object.hasOwn(texts, path) ? [] : [[`${folder.directory}/${path}`, { path, blob }] as const],
    ),
  );
  return {
    ...folder,
    entry(at) {
      const { blob } = blobs.get(at) ?? {};
      if (blob === undefined) return folder.entry(at);
      return blob ? { kind: 'file', size: blob.size } : { kind: 'other', size: 0 };
    },
    read(at) {
      const { path = '', blob } = blobs.get(at) ?? {};
      const content = blob ? bytesOf(blob, read) : folder.read(at);
      if (content === undefined) onFailure(path);
      return content ?? '';
    },
  };
}

/** The files as a rehearsal reads them. One that can't be read counts as missing. */
export function givenBeside(files: GivenFiles, read: ReadBlob): Beside {
  const unreadable = new Set<string>();
  const beside = besideIn(projectFolder('', files, read, (path) => unreadable.add(path)));
  return {
    ...beside,
    file(path) {
      const file = beside.file(path);
      return unreadable.has(path) ? undefined : file;
    },
  };
}
