import { statSync } from 'node:fs';
import { join } from 'node:path';

/** The file that a `src` leads to, or why it leads to none. */
export type Found = { path: string } | { problem: string };

const isFile = (path: string): boolean => {
  try {
    return statSync(path).isFile();
  } catch {
    return false;
  }
};

/** Whether a link names a site of its own. */
export const isElsewhere = (link: string): boolean => /^(?:[a-z]+:|\/\/)/i.test(link);

/** The path that a link leads to, as it's spelled on disk. */
export function pathOf(link: string, page: string): string {
  const { pathname } = new URL(link, `http://site${page}`);
  return pathname.replace(/(?:%[\da-f]{2})+/gi, (bytes) => new URLSearchParams(`a=${bytes}`).get('a')!);
}

/**
 * The file that an exercise's address leads to, or why there is none.
 * @param path the address from the server's root, decoded
 * @param base the site's path, with a slash at both ends
 * @param folders those whose files are served at the base
 */
export function findOnSite(src: string, path: string, base: string, folders: readonly string[]): Found {
  const fileAt = (name: string): string | undefined => folders.map((folder) => join(folder, name)).find(isFile);
  const found = path.startsWith(base) ? fileAt(path.slice(base.length)) : undefined;
  if (found !== undefined) return { path: found };
  const name = src.replace(/^(?:\.{0,2}\/)+/, '');
  const advice = fileAt(name) ? ` Write src="${base}${name}".` : '';
  const problem = path.startsWith(base) ? 'where the site has no file' : `outside the site's base, ${base}`;
  return { problem: `src="${src}" leads to ${path}, ${problem}.${advice}` };
}
