import { folderOf, type Folder } from '../convert/index.ts';
import { decodeText } from '../../../../text/text-file.ts';
import { besideOf, type Beside } from '../supply/index.ts';

/** The files that a page was given, by their paths. */
export interface GivenFiles {
  /** What was typed or pasted. It takes the place of an opened file with the same path. */
  readonly texts?: Readonly<Record<string, string>>;
  /** The files of a folder, which are only read when needed. `null` is a subfolder that wasn't looked into. */
  readonly opened?: Readonly<Record<string, Blob | null>> | undefined;
}

export type ReadBlob = (blob: Blob) => Uint8Array;

/** In bytes. Nothing that Compose or Swarm reads is nearly as large. */
const largest = 5_000_000;

/** Undefined for a file that is too large, or has changed on the disk since it was chosen. */
function bytesOf(blob: Blob, read: ReadBlob): Uint8Array | undefined {
  try {
    return blob.size > largest ? undefined : read(blob);
  } catch {
    return undefined;
  }
}

const withoutContent = (files: object): Record<string, string> =>
  Object.fromEntries(Object.keys(files).map((path) => [path, '']));

/**
 * The files as the converter reads them.
 *
 * @param onFailure gets the path of a file that can't be read. The converter's result is wrong then
 */
export function projectFolder(
  name: string,
  { texts = {}, opened = {} }: GivenFiles,
  read: ReadBlob,
  onFailure: (path: string) => void,
): Folder {
  const folder = folderOf(name, { ...withoutContent(opened), ...texts });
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
export function besideIn({ texts = {}, opened = {} }: GivenFiles, read: ReadBlob): Beside {
  const textAt = (path: string): string | undefined => {
    if (Object.hasOwn(texts, path)) return texts[path];
    const blob = Object.hasOwn(opened, path) && opened[path];
    const bytes = blob ? bytesOf(blob, read) : undefined;
    return bytes && labText(bytes);
  };
  return {
    names: besideOf({ ...withoutContent(opened), ...texts }).names,
    file(path) {
      const text = textAt(path);
      return text === undefined ? undefined : besideOf({ [path]: text }).file(path);
    },
  };
}

/** A lab's files are texts, so a binary one gets a character for each byte. */
export const labText = (bytes: Uint8Array): string =>
  decodeText(bytes) ?? Array.from(bytes, (byte) => String.fromCharCode(byte & 0x7f)).join('');
