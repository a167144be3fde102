import { expect, it } from 'vitest';
import { readPage } from '../../../src/publish/html.ts';
import { removeUnusedStyles } from '../../../src/publish/unused-styles.ts';

const styles = {
  neededBy: { 'boot.js': ['terminal', 'goal', 'top'], 'Island.js': ['goal'], 'inlined.js': ['copy'] },
  rendererFiles: { 'page.css': ['app', 'top'] },
  scriptFiles: { 'terminal.css': ['terminal'], 'goal.css': ['goal'], 'top.css': ['top'], 'copy.css': ['copy'] },
};
const links = ['site', 'page', 'terminal', 'goal', 'top', 'copy'].map((name) => `<link href="/${name}.css">`);

it.each([
  ['', 'site page copy'],
  ['<astro-island component-url="/Island.js"></astro-island>', 'site page goal copy'],
  ['<script type="module" src="/boot.js"></script>', 'site page terminal goal copy'],
])('a page with "%s" keeps the sheets %s', (body, kept) => {
  const page = readPage(`<html><head>${links.join('')}</head><body>${body}</body></html>`);
  removeUnusedStyles(page, styles, { 'boot.js': [], 'Island.js': [] });
  const files = page.getElementsByTagName('link').map((link) => link.getAttribute('href'));
  expect(files).toEqual(kept.split(' ').map((name) => `/${name}.css`));
});
