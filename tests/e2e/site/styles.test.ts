import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from '@playwright/test';
import { test } from '../fixtures.ts';

/* These only read the built site. */

const read = (file: string): string => readFileSync(file, 'utf8');
const modulesIn = (text: string): string[] => [...new Set(text.match(/(?<=[ ."])[a-z-]+(?=_[a-z])/g))];

/** The modules that a page has rules of or for. */
function modulesOf(page: string): string[] {
  const links = [...read(page).matchAll(/<link rel="stylesheet" href="([^"?]+)/g)];
  return links.flatMap(([, href]) => modulesIn(read(join(dirname(page), href!))));
}

test('each page links the styles of all that it has rendered', () => {
  const pages = globSync('dist/en/**/index.html');
  expect(pages.length).toBeGreaterThan(100);
  const unstyled = pages.flatMap((page) => {
    const [linked, classes] = [modulesOf(page), read(page).match(/ class="[^"]*"/g) ?? []];
    return modulesIn(classes.join('')).flatMap((name) => (linked.includes(name) ? [] : `${page}: ${name}`));
  });
  expect(unstyled).toEqual([]);
});

test("a page links no other page's styles", () => {
  const [text, lesson] = [modulesOf('dist/en/glossary/index.html'), modulesOf('dist/en/nodes/index.html')];
  for (const name of ['terminal', 'host', 'dock'])
    expect([text.includes(name), lesson.includes(name)], name).toEqual([false, true]);
  for (const name of ['learner-table', 'rehearsal-report', 'workshop', 'incident'])
    expect([...text, ...lesson]).not.toContain(name);
});
