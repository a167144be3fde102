import { existsSync, globSync, readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { parse, type HTMLElement } from 'node-html-parser';
import { packageRepository, packageVersion } from '../../../src/cli/package-folder.ts';
import { manualFiles } from '../../../src/publish/manual/manual-files.ts';
import { createSearch, type SearchEntry } from '../../../src/ui/search/search.ts';
import { violations } from '../../support/axe.ts';
import { test } from '../fixtures.ts';

const origin = 'https://site.invalid';
const fileOf = (path: string): string => `dist${path.replace(/\/$/, '/index.html')}`;
const pathsOf = (pattern: string): string[] =>
  globSync(`dist/${pattern}/index.html`).map((file) => file.slice('dist'.length, -'index.html'.length));

const parsed = new Map<string, HTMLElement>();
function pageAt(path: string): HTMLElement {
  if (!parsed.has(path)) parsed.set(path, parse(readFileSync(fileOf(path), 'utf8')));
  return parsed.get(path)!;
}

/** The links and pictures of a page that stay on the site. */
const targetsOf = (path: string): URL[] =>
  pageAt(path)
    .querySelectorAll('a[href], img')
    .map((each) => new URL(each.getAttribute('href') ?? each.getAttribute('src')!, origin + path))
    .filter((target) => target.origin === origin);

const exists = ({ pathname, hash }: URL): boolean =>
  existsSync(fileOf(pathname)) &&
  (hash === '' || pageAt(pathname).getElementById(decodeURIComponent(hash.slice(1))) !== null);

test('no link in the manual, or to it, is dead', () => {
  const dead = pathsOf('{en,ko}/{docs,docs/*,embed,teach,serve,workshop,menu}').flatMap((path) =>
    targetsOf(path)
      .filter((target) => `${path} ${target.pathname}`.includes('/docs/') && !exists(target))
      .map(({ href }) => `${path}: ${href}`),
  );
  expect(dead).toEqual([]);
});

test('the index lists every page of the manual, in both languages', () => {
  const pages = pathsOf('en/docs/*');
  expect(pages).toContain('/en/docs/classroom/');
  expect(pages).toHaveLength(manualFiles().length);
  const linkedFrom = (...paths: string[]): string[] => paths.flatMap(targetsOf).map(({ pathname }) => pathname);
  const records = pages.filter((path) => /\/\d+-/.test(path));
  for (const index of ['/en/docs/', '/ko/docs/'])
    expect([...linkedFrom(index), ...records]).toEqual(expect.arrayContaining(pages));
  expect(linkedFrom('/en/docs/decisions/')).toEqual(expect.arrayContaining(records));
});

test('the sidebar leads to every page', async ({ page }) => {
  await page.goto('/en/docs/scorm/');
  const sidebar = page.getByRole('navigation', { name: 'Manual' });
  await expect(sidebar.locator('[aria-current]')).toHaveText('SCORM packages');
  await expect(sidebar.locator('a')).toHaveCount(manualFiles().length);
  await sidebar.getByText('The emulator', { exact: true }).click();
  await sidebar.getByRole('link', { name: 'Networks' }).click();
  await expect(page).toHaveURL('/en/docs/networks/');
  await expect(page.locator('footer.footer_site')).toContainText(`Swarmbox ${packageVersion()}`);
  const [repository] = await page.locator('footer.footer_site .footer_release a').all();
  expect(await repository?.getAttribute('href')).toBe(packageRepository());
  expect(await violations(page)).toEqual([]);
});

test('the search leads to a section of the manual', () => {
  const find = createSearch(JSON.parse(readFileSync('dist/search/en.json', 'utf8')) as SearchEntry[]);
  expect(find('Grades in Moodle')[0]?.entry.url).toBe('en/docs/scorm/#grades-in-moodle');
});

test(
  'a reader on a phone gets from the Korean site to a page of the manual and back',
  { tag: '@full' },
  async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.emulateMedia({ colorScheme: 'dark' });
    await page.goto('/ko/real/');
    await page.locator('footer.footer_site a[href$="docs/"]').click();
    await page.getByRole('link', { name: 'Teaching a class' }).click();
    await expect(page).toHaveURL('/en/docs/classroom/');
    await expect(page.locator('.manual_topic img').first()).not.toHaveJSProperty('naturalWidth', 0);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
    expect(await violations(page)).toEqual([]);
    await page.locator('[data-language="ko"]').click();
    await expect(page).toHaveURL('/ko/docs/');
  },
);
