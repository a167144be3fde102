import type { HTMLElement } from 'node-html-parser';
import type { ScriptGraph, StyleGraph } from './toolkit.ts';

/**
 * Astro links the styles of every script that a route could have, such as the lab's on a page without one. This only keeps
 * a script's file if the page has a script that needs it, and hasn't got its sheets with the rendered components.
 */
export function removeUnusedStyles(page: HTMLElement, styles: StyleGraph, scripts: ScriptGraph['imports']): void {
  const present = new Set([
    ...page.getElementsByTagName('script').map((script) => script.getAttribute('src')),
    ...page.getElementsByTagName('astro-island').map((island) => island.getAttribute('component-url')),
  ]);
  // A script without a file has been written into its pages, where it can't be recognized.
  const needed = Object.entries(styles.neededBy).flatMap(([script, sheets]) =>
    present.has(`/${script}`) || !(script in scripts) ? sheets : [],
  );
  const links = page
    .getElementsByTagName('link')
    .map((link) => ({ link, file: link.getAttribute('href')?.slice(1) ?? '' }));
  const rendered = links.flatMap(({ file }) => styles.rendererFiles[file] ?? []);
  const missing = new Set(needed.filter((sheet) => !rendered.includes(sheet)));
  for (const { link, file } of links) {
    const sheets = file in styles.rendererFiles ? undefined : styles.scriptFiles[file];
    if (sheets?.every((sheet) => !missing.has(sheet))) link.remove();
  }
}
