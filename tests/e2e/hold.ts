import { expect, type Page } from '@playwright/test';

/** The script that all pages share, which opens the dialogs of the top bar. */
export const topBar = /\/page\.[^/]*\.js$/;
/** The lessons' data: hosts, steps and checks. */
export const lessons = /\/lessons\/[^/]+\/[^/]+\.json/;

/**
 * Holds back a page's scripts, as a slow connection does. The returned function waits until the page has asked for one
 * of them, so that a test which holds back nothing fails, and lets them through.
 */
export async function hold(page: Page, scripts: RegExp): Promise<() => Promise<void>> {
  let isAsked = false;
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(scripts, async (route) => {
    isAsked = true;
    await released;
    await route.continue();
  });
  return async () => {
    await expect.poll(() => isAsked, `a script like ${scripts.source}`).toBe(true);
    release();
  };
}
