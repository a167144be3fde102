import { parse, type HTMLElement } from 'node-html-parser';

/**
 * Reads a built page. Its `toString()` differs from the text only in the slashes of elements that have no end, such as
 * `<br/>`. To search all of it, prefer `getElementsByTagName`: a selector takes many times as long.
 */
export const readPage = (html: string): HTMLElement =>
  parse(html, { comment: true, blockTextElements: { script: true, style: true } });

/** Changes attributes. The parser's `setAttribute` alone would remove the backslashes from the element's others, such as `props`. */
export function setAttributes(element: HTMLElement, values: Readonly<Record<string, string>>): void {
  for (const [name, value] of Object.entries(values)) element.setAttribute(name, value);
  element.rawAttrs = Object.entries<string | null>(element.rawAttributes)
    .map(([name, value]) => (value === null ? name : `${name}="${value.replaceAll('"', '&quot;')}"`))
    .join(' ');
}
