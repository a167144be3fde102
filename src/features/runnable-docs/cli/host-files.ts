import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { EncodingError, textOfFile } from '../../../text/text-file.ts';

export interface HostFile {
  /** On the host. */
  readonly path: string;
  readonly content: string;
}

const [maxFiles, maxBytes] = [2000, 20_000_000];

/** Symbolic links are left out, so nothing outside the folder is reached. */
function* pathsIn(folder: string, excluded: readonly string[], below = ''): Generator<string> {
  for (const entry of readdirSync(join(folder, below), { withFileTypes: true })) {
    const path = `${below}/${entry.name}`;
    if (excluded.some((each) => resolve(each) === resolve(join(folder, path)))) continue;
    if (entry.isFile()) yield path;
    else if (entry.isDirectory() && !/^(?:\.git|node_modules)$/.test(entry.name))
      yield* pathsIn(folder, excluded, path);
  }
}

/**
 * The text files of a folder, for a host's home directory.
 * @throws Error whose message says why the folder can't be read
 */
export function readHostFiles(folder: string, excluded: readonly string[]): HostFile[] {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
    throw new Error("--files needs a folder, and this isn't one.");
  const files: HostFile[] = [];
  let [count, bytes] = [0, 0];
  for (const path of pathsIn(folder, excluded)) {
    bytes += statSync(join(folder, path)).size;
    if (++count > maxFiles || bytes > maxBytes)
      throw new Error('This folder has more than 2,000 files or 20 MB. Leave some out with --exclude PATH.');
    const data = readFileSync(join(folder, path));
    try {
      files.push({ path: `/root${path}`, content: textOfFile(data).replace(/\r(?=\n)/g, '') });
    } catch (error) {
      if (!(error instanceof EncodingError)) throw error;
      // Pictures and archives are left out, but a text that a page may need is worth a message.
      if (!data.includes(0) && /\.(?:ya?ml|sh|env|conf)$/.test(path))
        throw new Error(`${path.slice(1)}: ${error.message}`, { cause: error });
    }
  }
  return files;
}
