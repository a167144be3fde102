import type { HTMLElement } from 'node-html-parser';
import { setAttributes } from './html.ts';

/* Astro writes addresses from the root of the server. Relative ones let the site run in any folder. */

/** Attributes that hold an address. */
const addresses = new Set(
  'href src component-url renderer-url before-hydration-url data-index data-later data-page data-worker'.split(' '),
);

/**
 * Makes the addresses of a page relative.
 *
 * @param path its file, from the site's root: `ko/nodes/index.html`
 */
export function makeRelative(page: HTMLElement, path: string): void {
  const root = '../'.repeat(path.split('/').length - 1) || './';
  for (const element of page.getElementsByTagName('*')) {
    if (element.rawTagName === 'base' || !element.rawAttrs.includes('/')) continue;
    const own = Object.entries(element.rawAttributes).filter(
      ([name, value]) => addresses.has(name) && /^\/(?!\/)/.test(value),
    );
    if (own.length > 0)
      setAttributes(element, Object.fromEntries(own.map(([name, value]) => [name, root + value.slice(1)])));
  }
}
