import { absolute } from '../../../../lab/rules/compose-project.ts';
import { bytesOf, folderOf, textIn } from '../convert/folder.ts';
import type { Content, Folder } from '../convert/types.ts';
import { largestFile } from '../file-sizes.ts';

/** A file beside a stack file. */
export interface FileBeside {
  readonly content: string;
  /** Permissions, such as 0o644. */
  readonly mode: number;
}

/** The folder of a stack file. Paths are relative to it. Only that of an env file, config or secret may lead out of it. */
export interface Beside {
  /** A file; undefined if there is none. */
  readonly file: (path: string) => FileBeside | undefined;
  /** The names in a folder (`.`: this one), with a slash after those of folders; undefined if there is no such folder. */
  readonly names: (path: string) => readonly string[] | undefined;
}

/** A lab's files are texts, so a binary one gets a character for each byte. */
export const labText = (content: Content): string =>
  textIn(content) ?? Array.from(bytesOf(content), (byte) => String.fromCharCode(byte & 0x7f)).join('');

/** A folder as a lab gets it. A file that is too large or can't be read counts as missing. */
export function besideIn(folder: Folder): Beside {
  const at = (path: string): string => absolute(folder.directory, path);
  return {
    file(path) {
      const entry = folder.entry(at(path));
      if (entry?.kind !== 'file' || entry.size > largestFile) return undefined;
      const content = labText(folder.read(at(path)));
      return { content, mode: (entry.access?.mode ?? (content.startsWith('#!') ? 0o755 : 0o644)) & 0o777 };
    },
    names(path) {
      if (folder.entry(at(path))?.kind !== 'directory') return undefined;
      const names = folder.list(at(path)).map((name) => {
        const { kind, isLink } = folder.entry(at(`${path}/${name}`)) ?? {};
        // A link may lead anywhere, also in a circle.
        return kind === 'directory' && !isLink ? `${name}/` : name;
      });
      // A page that has no files has no folder either.
      return names.length > 0 || folder.isRealPath ? names : undefined;
    },
  };
}

/** A folder with these files, by their paths. */
export const besideOf = (files: Readonly<Record<string, string>>): Beside => besideIn(folderOf('', files));
