import { unpackArchive } from '../../emulator/host/archives/tar.ts';

/** The files of a tar archive, compressed or not, by path; none for any other text. */
export const filesInArchive = (text: string): Readonly<Record<string, string>> =>
  Object.fromEntries((unpackArchive(text) ?? []).map(({ name, content }) => [name, content]));
