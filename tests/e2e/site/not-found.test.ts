import { expect } from '@playwright/test';
import { notFoundWords } from '../../../src/ui/words/sections/not-found.ts';
import { test } from '../fixtures.ts';

for (const [locale, path, chosen, language] of [
  ['en-US', '/nothing', '', 'en'],
  ['ko-KR', '/nothing/', '', 'ko'],
  ['en-US', '/nothing', 'ko', 'ko'],
  ['en-US', '/ko/nothing', 'en', 'ko'],
] as const)
  test.describe(() => {
    test.use({ locale });

    test(`${path} is in ${language} for a browser in ${locale} that has chosen "${chosen}"`, async ({ page }) => {
      await page.addInitScript((name) => name && localStorage.setItem('swarmbox:language', name), chosen);
      await page.goto(path);
      await expect(page.locator('html')).toHaveAttribute('lang', language);
      await expect(page.locator('h1')).toHaveText(notFoundWords[language].title);
    });
  });
