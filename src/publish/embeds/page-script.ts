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

/** What the preview's server tells its pages when a file has changed that a lab may be made of. */
export const savedEvent = 'swarmbox:saved';

/**
 * A module for the preview's pages. It sends a page with labs to be checked, shows its mistakes, and repeats warnings in
 * the console. After a save it does so again, and restarts the labs that have changed.
 */
export const checkScript = (address: string): string => `{
  let checked;
  let shown = {};
  let queue = Promise.resolve();
  const checkSoon = () => (queue = queue.then(check).catch((error) => console.warn('swarmbox: ' + error)));
  const open = () => {
    if (checked === document.body) return;
    [checked, shown] = [document.body, {}];
    checkSoon();
  };
  const check = async () => {
    if (!document.querySelector('swarm-lab')) return;
    const page = checked;
    const body = await (await fetch(location.href)).text();
    const answer = await fetch(${literal(`${address}?page=`)} + encodeURIComponent(location.pathname), { method: 'POST', body });
    if (!answer.ok) return console.warn('swarmbox: the labs could not be checked. See the terminal.');
    const { mistakes, warnings, versions } = await answer.json();
    if (page !== checked) return;
    for (const lab of document.querySelectorAll('swarm-lab')) {
      const key = lab.getAttribute('lesson') || lab.getAttribute('src');
      // An element loads its lab again when it's inserted.
      if (Object.hasOwn(shown, key) && shown[key] !== versions[key]) lab.parentNode.insertBefore(lab, lab.nextSibling);
    }
    shown = versions;
    for (const line of [...mistakes, ...warnings]) console.warn('swarmbox: ' + line);
    document.getElementById('swarmbox-mistakes')?.remove();
    if (mistakes.length === 0) return;
    const make = (tag, cssText, ...children) => {
      const element = document.createElement(tag);
      element.style.cssText = cssText;
      element.append(...children);
      return element;
    };
    const notice = make(
      'details',
      'position: fixed; inset: auto 0 0; z-index: 2147483647; max-height: 50vh; overflow: auto; padding: 12px 16px 48px; border-top: 4px solid #f87171; background: #1c1917; color: #fafaf9; font: 14px/1.5 ui-monospace, monospace',
      make('summary', 'cursor: pointer; font-weight: 700', 'Swarmbox: fix this before you build'),
      ...mistakes.map((line) => make('p', 'margin: 8px 0 0; white-space: pre-wrap; overflow-wrap: anywhere', line)),
    );
    checked.append(Object.assign(notice, { id: 'swarmbox-mistakes', role: 'alert', open: true }));
  };
  open();
  document.addEventListener('astro:page-load', open);
  import.meta.hot?.on(${literal(savedEvent)}, checkSoon);
}`;
