import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { BuiltScripts } from '../../../src/publish/astro/built-scripts.ts';
import { readPage } from '../../../src/publish/html.ts';
import { addPreloads } from '../../../src/publish/preloads.ts';
import { makeRelative } from '../../../src/publish/relative-addresses.ts';
import { addPolicy } from '../../../src/publish/security-policy.ts';

/** A page after a change. */
function changed(html: string, change: (page: ReturnType<typeof readPage>) => void): string {
  const page = readPage(html);
  change(page);
  return page.toString();
}

const relativeTo = (path: string, html: string): string => changed(html, (page) => makeRelative(page, path));

test.each([
  ['index.html', '<a href="./ko/"></a>'],
  ['ko/index.html', '<a href="../ko/"></a>'],
  ['ko/nodes/index.html', '<a href="../../ko/"></a>'],
])('an address from the root is told from the folder of %s', (path, link) => {
  expect(relativeTo(path, '<a href="/ko/"></a>')).toBe(link);
});

test('every address of a tag is made relative, and its other attributes stay as they are', () => {
  const props = String.raw`props="{&quot;a&quot;:&quot;\&quot;b\n&quot;}" title="a > b" client="only" ssr`;
  const island = (root: string): string =>
    `<astro-island ${props} component-url="${root}_astro/a.js" renderer-url="${root}_astro/b.js"></astro-island>`;
  expect(relativeTo('ko/index.html', island('/'))).toBe(island('../'));
});

test('what is no address of this site stays', () => {
  for (const html of [
    '<a href="https://docs.docker.com/"></a>',
    '<a href="//elsewhere/"></a>',
    '<a href="#text"></a>',
    '<base href="/">',
    '<button data-run="/bin/sh"></button>',
    '<p>an attribute like href="/x" in a text</p>',
    '<!-- <a href="/x"> -->',
    '<script>if (a<b) c = \'<a href="/x">\'</script>',
  ])
    expect(relativeTo('ko/index.html', html)).toBe(html);
});

test('a page with a lab names all that its prompt needs, and what comes later; no other page does', () => {
  const scripts = new BuiltScripts();
  scripts.worker = '_astro/worker-e.js';
  scripts.imports['_astro/page.a.js'] = ['_astro/first.b.js', '_astro/shared.c.js'];
  scripts.imports['_astro/first.b.js'] = ['_astro/shared.c.js', '_astro/page.a.js'];
  const preloaded = (html: string): string => changed(html, (page) => addPreloads(page, scripts));
  const script = (name: string): string => `<script type="module" src="/_astro/${name}"></script>`;
  const data = '<script type="application/json" id="lab-page"';
  const waiting = `<template>${script('menu.h.js')}</template>`;
  expect(
    preloaded(`<head>${data}>{}</script>${script('page.a.js')}${script('search.g.js')}</head><body>${waiting}</body>`),
  ).toBe(
    `<head>${data} data-worker="/_astro/worker-e.js">{}</script>${script('page.a.js')}` +
      '<script data-later="/_astro/search.g.js"></script><link rel="modulepreload" href="/_astro/first.b.js">' +
      `<link rel="modulepreload" href="/_astro/shared.c.js"></head><body>${waiting}</body>`,
  );
  const without = `<head>${script('page.a.js')}</head>`;
  expect(preloaded(without)).toBe(without);
});

test('the policy names each script that stands in the page, and no data', () => {
  const html = changed(
    '<meta charset="utf-8"><script>one()</script><script type="module" src="a.js"></script><script type="application/json">{}</script>',
    addPolicy,
  );
  const hashes = html.match(/'sha256-[^']+'/g);
  expect(hashes).toEqual([`'sha256-${createHash('sha256').update('one()').digest('base64')}'`]);
  expect(html).not.toContain("'unsafe-eval'");
});
