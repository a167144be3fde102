import { parse, TextNode, type HTMLElement } from 'node-html-parser';

/** Reads a built page. Its `toString()` differs from the text only in the slashes of elements that have no end, such as `<br/>`. */
export const readPage = (html: string): HTMLElement =>
  parse(html, { comment: true, blockTextElements: { script: true, style: true } });

/** Changes attributes. The parser's `setAttribute` alone would remove the backslashes from the element's others, such as `props`. */
export function setAttributes(element: HTMLElement, values: Readonly<Record<string, string>>): void {
  for (const [name, value] of Object.entries(values)) element.setAttribute(name, value);
  element.rawAttrs = Object.entries<string | null>(element.rawAttributes)
    .map(([name, value]) => (value === null ? name : `${name}="${value.replaceAll('"', '&quot;')}"`))
    .join(' ');
}

/** Puts the JSON of each island's `props` in single quotes, so that its many double quotes need no escaping. */
export function shortenProps(page: HTMLElement): void {
  for (const island of page.querySelectorAll('astro-island'))
    island.rawAttrs = island.rawAttrs.replace(
      /\bprops="([^"]*)"/,
      (_, json: string) => `props='${json.replaceAll("'", '&#39;').replaceAll('&quot;', '"')}'`,
    );
}

/** Drops the end tags of empty SVG shapes, of which each page's icons have dozens. They become text, so do this last. */
export function shortenShapes(page: HTMLElement): void {
  for (const shape of page.querySelectorAll('svg path, svg use, svg circle, svg rect'))
    if (shape.childNodes.length === 0) shape.replaceWith(new TextNode(`<${shape.rawTagName} ${shape.rawAttrs}/>`));
}
