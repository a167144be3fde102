import { globSync } from 'node:fs';
import { expect, type Request } from '@playwright/test';
import { lessons } from '../../../src/course/loaders.ts';
import { test } from '../fixtures.ts';
import { violations } from '../../support/axe.ts';

/*
 * No page is too wide at any width, and axe finds nothing on it. axe is slow, so only pages of their own kind are checked
 * in every theme and width. Those that share a template, such as lessons, take turns.
 */

const widths = [320, 768, 1180, 1920];
const themes = ['light', 'dark'] as const;
// `playground/` only redirects.
const pages = globSync('dist/{ko,en}/**/index.html', { exclude: ['dist/*/playground/**'] }).map((file) =>
  file.slice('dist'.length, -'index.html'.length),
);

function sharesTemplate(path: string): boolean {
  const [, , name = '', below] = path.split('/');
  return Boolean(below) || Object.hasOwn(lessons, name);
}

for (const [turn, path] of pages.sort().entries())
  test(`the page fits every width, and axe finds nothing: ${path}`, { tag: '@full' }, async ({ page }) => {
    const found: string[] = [];
    // Playwright's `networkidle` never comes on some pages, even when nothing is loading.
    const loading = new Set<Request>();
    page.on('request', (request) => loading.add(request));
    page.on('requestfinished', (request) => loading.delete(request));
    page.on('requestfailed', (request) => loading.delete(request));
    const isSampled = sharesTemplate(path);
    const axeWidths = isSampled ? [widths[Math.floor(turn / themes.length) % widths.length]] : widths;
    for (const theme of isSampled ? [themes[turn % themes.length]!] : themes) {
      // A task that is fading in has too little contrast for a moment, so turn animations off.
      await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' });
      // The whole booklet takes minutes to check, and only repeats the handouts.
      await page.goto(path.endsWith('/handouts/') ? `${path}?lessons=ingress,jobs` : path);
      await expect.poll(() => [...loading].map((request) => request.url())).toEqual([]);
      // Other labs are in the HTML, but the playground's appears later.
      if (/^\/\w+\/lab\/$/.test(path)) await expect(page.locator('.work_lower')).toBeAttached();
      await expect(
        page.locator('astro-island[ssr], html:not([data-prompt]) .work_lower, .terminal_preparing'),
      ).toHaveCount(0);
      for (const width of widths) {
        await page.setViewportSize({ width, height: 800 });
        if (axeWidths.includes(width))
          for (const violation of await violations(page)) found.push(`${theme} ${width}: ${violation}`);
        const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
        if (overflow > 0) found.push(`${theme} ${width}: ${overflow} pixels too wide`);
      }
    }
    expect(found).toEqual([]);
  });
