/** Which pages get Run buttons. The other fields are attributes of `<swarm-lab blocks>`. */
export interface RunButtons {
  /** Only the pages whose paths, without the site's base, are in one of these folders: `['/tutorials/']`. */
  readonly paths?: readonly string[] | undefined;
  /** A selector for the part of a page that has the code blocks. */
  readonly blocks?: string | undefined;
  readonly hosts?: string | undefined;
  readonly swarm?: string | undefined;
  readonly engine?: 28 | 29 | undefined;
}

const literal = (value: unknown): string => JSON.stringify(value).replaceAll('<', '\\u003c');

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
  const folders = [paths].flat().map((path) => `${base}${path}/`.replace(/\/+/g, '/'));
  // Astro's client router replaces the body, and doesn't run this script again.
  return `${load}
for (const type of ['DOMContentLoaded', 'astro:page-load']) document.addEventListener(type, () => {
  const path = decodeURI(location.pathname).replace(/(\\.html|\\/)?$/, '/');
  const isWanted = ${literal(folders.map((folder) => decodeURI(folder)))}.some((folder) => path.startsWith(folder));
  if (!isWanted || document.querySelector('swarm-lab[blocks]')) return;
  const element = document.createElement('swarm-lab');
  for (const [name, value] of Object.entries(${literal({ blocks: '', ...attributes })})) element.setAttribute(name, value);
  document.body.append(element);
});`;
}
