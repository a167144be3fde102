import type { FileSystem } from '../../host/index.ts';

/** How many files are shown, and how long they can be. Volumes may contain databases. */
const most = { files: 20, characters: 1_000 };

/**
 * The small files below a directory, as relative path and content, sorted by name.
 * @param labels those of the volume: `shown=20000` shows longer files
 */
export function textsIn(
  files: FileSystem,
  directory: string,
  labels?: Readonly<Record<string, string>> | null,
): (readonly [string, string])[] {
  return files.smallFiles(directory, most.files, Number(labels?.['shown'] ?? most.characters));
}
