import { globSync } from 'node:fs';
import { expect, type Request } from '@playwright/test';
import { test } from '../fixtures.ts';
import { violations } from '../../axe.ts';

/* axe on every page, in both languages and themes, from 320 to 1920 pixels. It takes over half an hour. */

const widths = [320, 768, 1180, 1920];
// `playground/` only redirects.
const pages = globSync('dist/{ko,en}/**/index.html', { exclude: ['dist/*/playground/**'] }).map((file) =>
  file.slice('dist'.length, -'index.html'.length),
);

for (const path of pages.sort())
  test(`axe finds nothing at any width: ${path}`, { tag: '@full' }, async ({ page }) => {
    const found: string[] = [];
    // Playwright's `networkidle` never comes on some pages, even when nothing is loading.
    const loading = new Set<Request>();
    page.on('request', (request) => loading.add(request));
    page.on('requestfinished', (request) => loading.delete(request));
    page.on('requestfailed', (request) => loading.delete(request));
    for (const theme of ['light', 'dark'] as const) {
      // A task that is fading in has too little contrast for a moment, so turn animations off.
      await page.emulateMedia({ colorScheme: theme, reducedMotion: 'reduce' });
      // The whole booklet takes minutes to check, and only repeats the handouts.
      await page.goto(path.endsWith('/handouts/') ? `${path}?lessons=ingress,jobs` : path);
      await expect.poll(() => [...loading].map((request) => request.url())).toEqual([]);
      // Other labs are in the HTML, but the playground's appears later.
      if (path.endsWith('/lab/')) await expect(page.locator('.lower')).toBeAttached();
      await expect(page.locator('astro-island[ssr], html:not([data-prompt]) .lower, .preparing')).toHaveCount(0);
      for (const width of widths) {
        await page.setViewportSize({ width, height: 800 });
        for (const violation of await violations(page)) found.push(`${theme} ${width}: ${violation}`);
        const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
        if (overflow > 0) found.push(`${theme} ${width}: ${overflow} pixels too wide`);
      }
    }
    expect(found).toEqual([]);
  });
