import { createHash } from 'node:crypto';
import type { HTMLElement } from 'node-html-parser';

/**
 * Everything is loaded from the site itself. Inline styles are allowed, because the terminal and the editor create
 * some.
 */
const policy = [
  "default-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
  "object-src 'none'",
  "base-uri 'self'",
  "form-action 'self'",
];

/**
 * Adds a Content-Security-Policy that allows the site's own files and, by their hashes, the inline scripts of the page.
 * A page that has a policy of its own keeps that.
 */
export function addPolicy(page: HTMLElement): void {
  const metas = page.getElementsByTagName('meta');
  if (metas.some((meta) => meta.getAttribute('http-equiv') === 'Content-Security-Policy')) return;
  const inline = page
    .getElementsByTagName('script')
    .filter((script) => !script.hasAttribute('src') && script.getAttribute('type') !== 'application/json');
  const hashes = new Set(
    inline.map(({ innerHTML }) => `'sha256-${createHash('sha256').update(innerHTML).digest('base64')}'`),
  );
  const scripts = ["script-src 'self'", ...hashes].join(' ');
  const tag = `<meta http-equiv="Content-Security-Policy" content="${[...policy, scripts].join('; ')}">`;
  metas.find((meta) => meta.hasAttribute('charset'))?.insertAdjacentHTML('afterend', tag);
}
