/** Which pages get Run buttons. The other fields are attributes of `<swarm-lab blocks>`. */
export interface RunButtons {
  /** Only the pages in these folders, in any language: `['/tutorials/']`. */
  readonly paths?: readonly string[] | undefined;
  /** A selector for the part of a page that has the code blocks. */
  readonly blocks?: string | undefined;
  readonly hosts?: string | undefined;
  readonly swarm?: string | undefined;
  readonly engine?: 28 | 29 | undefined;
}

const literal = (value: unknown): string => JSON.stringify(value).replaceAll('<', '\\u003c');

const escaped = (text: string): string => text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');

/** Matches the pages in some folders, and their translations. A folder may be given with or without the base. */
export function pathPattern(base: string, paths: readonly string[]): RegExp {
  const root = decodeURI(base).slice(0, -1);
  const folders = paths
    .map((path) => `/${decodeURI(path)}/`.replaceAll(/\/+/g, '/'))
    .map((path) => escaped((path.startsWith(`${root}/`) ? path.slice(root.length) : path).slice(0, -1)));
  return new RegExp(`^${escaped(root)}(?:/[a-z]{2}(?:-\\w+)?)?(?:${folders.join('|') || '(?!)'})(?:/|\\.html$|$)`);
}

/**
 * The inline script for the head of every page. It loads the element's script, and adds `<swarm-lab blocks>` to pages
 * that are to have Run buttons and lack one of their own.
 *
 * @param base the site's path, with a slash at both ends
 */
export function pageScript(base: string, script: string, buttons: RunButtons | undefined): string {
  const load = `document.head.append(Object.assign(document.createElement('script'), { src: ${literal(base + script)} }));`;
  if (!buttons) return load;
  const { paths = ['/'], ...attributes } = buttons;
  const pattern = pathPattern(base, [paths].flat()).source;
  // Astro's client router replaces the body, and doesn't run this script again.
  return `${load}
for (const type of ['DOMContentLoaded', 'astro:page-load']) document.addEventListener(type, () => {
  const isWanted = new RegExp(${literal(pattern)}).test(decodeURI(location.pathname));
  if (!isWanted || document.querySelector('swarm-lab[blocks]')) return;
  const element = document.createElement('swarm-lab');
  for (const [name, value] of Object.entries(${literal({ blocks: '', ...attributes })})) element.setAttribute(name, value);
  document.body.append(element);
});`;
}

/** For the preview: sends a page with labs to be checked, and repeats the warnings in the browser's console. */
export const checkScript = (address: string): string => `addEventListener('load', async () => {
  if (!document.querySelector('swarm-lab')) return;
  const body = await (await fetch(location.href)).text();
  const answer = await fetch(${literal(`${address}?page=`)} + encodeURIComponent(location.pathname), { method: 'POST', body });
  for (const mistake of await answer.json()) console.warn('swarmbox: ' + mistake);
});`;
