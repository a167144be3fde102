import { expect } from '@playwright/test';
import { test } from '../fixtures.ts';
import { openView, optionsFor, pictureOf, withOwnFonts } from './camera.ts';
import { views } from './views.ts';

/* Compares pages with the pictures in `expected`. After a change on purpose: npm run pictures */

test.use({ launchOptions: [({ launchOptions }, use) => use(withOwnFonts(launchOptions)), { scope: 'worker' }] });

for (const [name, view] of Object.entries(views))
  test.describe(() => {
    test.use(optionsFor(view));

    test(`${name} looks as it did`, async ({ page }) => {
      await openView(page, view);
      // A part that is loaded lazily may still be on its way.
      await expect(async () => {
        expect(await pictureOf(page, view)).toMatchSnapshot(`${name}.png`, { threshold: 0.15, maxDiffPixels: 40 });
      }).toPass({ timeout: 20_000 });
    });
  });
