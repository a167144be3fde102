import {
  absolute,
  readProject,
  type ProjectFiles,
  type ProjectResult,
  type ResolvedProject,
} from '../../../../lab/rules/compose-project.ts';
import { isWithin } from '../../../../lab/rules/workloads.ts';
import { decodeText, textOfFile } from '../../../../text/text-file.ts';
import { largestSource } from '../file-sizes.ts';
import type { Content, Folder, Options } from './types.ts';

/** Stand-ins for paths that a page can't know. The root is deep, so that `..` stays inside it. */
export const unknownRoot = '/.project';
export const unknownHome = '/.home';

export const bytesOf = (content: Content): Uint8Array =>
  typeof content === 'string' ? new TextEncoder().encode(content) : content;

/** Undefined for binary content. */
export const textIn = (content: Content): string | undefined =>
  typeof content === 'string' ? content : decodeText(content);

/**
 * A folder in memory.
 *
 * @param name the folder's name, which is the project's unless its files have one
 * @param files by their paths inside it
 */
export function folderOf(name: string, files: Readonly<Record<string, Content>>): Folder {
  const directory = `${unknownRoot}/-/-/-/${name.replaceAll('/', '-') || 'app'}`;
  const contents = new Map(Object.entries(files).map(([path, content]) => [absolute(directory, path), content]));
  const folders = new Map<string, Set<string>>([[directory, new Set()]]);
  for (const path of contents.keys())
    for (let end = path.length; end > directory.length;) {
      const start = path.lastIndexOf('/', end - 1);
      const parent = path.slice(0, start);
      folders.set(parent, (folders.get(parent) ?? new Set<string>()).add(path.slice(start + 1, end)));
      end = start;
    }
  return {
    directory,
    isRealPath: false,
    entry(path) {
      const content = contents.get(path);
      if (content !== undefined) return { kind: 'file', size: bytesOf(content).length };
      return folders.has(path) ? { kind: 'directory', size: 0 } : undefined;
    },
    list: (path) => [...(folders.get(path) ?? [])],
    read: (path) => contents.get(path) ?? '',
  };
}

export function relative(directory: string, path: string): string {
  if (isWithin(path, directory)) return path.slice(directory.length).replace(/^\//, '') || '.';
  return `../${relative(absolute(directory, '..'), path)}`.replace(/\/\.$/, '');
}

export const isWindowsPath = (path: string): boolean => /^\/?[a-z]:[\\/]/i.test(path);

export const isInProject = (folder: Folder, read: ResolvedProject, path: string): boolean =>
  isWithin(path, folder.directory) || isWithin(path, read.directory);

/** The files at or below a path; undefined if there are more than `most`, or anything that isn't a plain file. */
export function filesBelow(folder: Folder, path: string, most: number): string[] | undefined {
  const found: string[] = [];
  const waiting = [path];
  // Links may lead in a circle.
  for (let steps = 0; waiting.length > 0; steps++) {
    const next = waiting.pop()!;
    const kind = folder.entry(next)?.kind;
    if (kind === 'file') found.push(next);
    else if (kind === 'directory') for (const name of folder.list(next)) waiting.push(`${next}/${name}`);
    else return undefined;
    if (found.length > most || steps > 10 * most) return undefined;
  }
  return found.sort();
}

export const isTooLarge = (folder: Folder, path: string): boolean => (folder.entry(path)?.size ?? 0) > largestSource;

/** The reading ends at a file that `isTooLarge`, which is then the last of `filesRead`. */
export function projectIn(folder: Folder, options: Options): ProjectResult {
  const { directory } = folder;
  const files: ProjectFiles = {
    kindOf(path) {
      const kind = folder.entry(path)?.kind;
      return kind === 'other' ? undefined : kind;
    },
    read(path) {
      if (isTooLarge(folder, path)) throw new Error(`${path} is too large`);
      const content = folder.read(path);
      return typeof content === 'string' ? content : textOfFile(content);
    },
  };
  return readProject(files, {
    directory,
    variables: new Map(Object.entries({ HOME: unknownHome, ...options.variables, PWD: directory })),
    files: options.files ?? [],
    envFiles: options.envFiles ?? [],
    profiles: options.profiles ?? [],
    searchesParents: false,
    readsNewerKeys: true,
  });
}
