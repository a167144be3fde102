import type { Source } from './parts.ts';

/** A path without `.`, `..` and extra slashes. */
export function cleanPath(path: string): string {
  const isAbsolute = path.startsWith('/');
  const names: string[] = [];
  for (const name of path.split('/').filter((each) => each !== '' && each !== '.'))
    if (name === '..' && (isAbsolute || (names.at(-1) ?? '..') !== '..')) names.pop();
    else names.push(name);
  return `${isAbsolute ? '/' : ''}${names.join('/')}` || '.';
}

export const absolute = (directory: string, path: string): string =>
  cleanPath(path.startsWith('/') ? path : `${directory}/${path}`);

export const directoryOf = (file: string): string => cleanPath(`${file}/..`);

/** A path on the host that a Compose file names. An absolute one stays as it is, also one of Windows. */
export function hostPath({ directory, variables, resolvesPaths }: Source, path: string): string {
  if (!resolvesPaths || /^(\/|\\\\|[a-z]:[\\/])/i.test(path)) return path;
  return absolute(directory, path.startsWith('~') ? `${variables.get('HOME') ?? ''}/${path.slice(1)}` : path);
}
