import { rmSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import type { OfflineState } from '../../../src/ui/offline/offline-copy.ts';
import { offlineWords } from '../../../src/ui/words/sections/offline.ts';
import { test as base, testOnDisk } from '../fixtures.ts';
import { nextRelease } from './next-release.ts';
import { OfflineServer, smallRelease } from './offline-server.ts';

export const folder = '/docs/swarm/';

// oxlint-disable-next-line no-empty-pattern -- Playwright reads the fixtures that a function needs from its pattern.
async function ownServer({}, use: (server: OfflineServer) => Promise<void>): Promise<void> {
  const server = await OfflineServer.start({ [folder]: 'dist' });
  await use(server);
  server.close();
}

/** Tests with service workers and a server of their own. */
export const test = base.extend<{ server: OfflineServer }, { releases: { first: string; second: string } }>({
  serviceWorkers: 'allow',
  server: ownServer,
  releases: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads the fixtures that a function needs from its pattern.
    async ({}, use) => {
      const releases = { first: await smallRelease('first'), second: await smallRelease('second') };
      await use(releases);
      for (const made of Object.values(releases)) rmSync(made, { recursive: true });
    },
    { scope: 'worker' },
  ],
});

/** Tests with a profile on disk, a server of their own, and the folder of a release to replace its site with. */
export const deploymentTest = testOnDisk.extend<{ server: OfflineServer }, { next: string }>({
  server: ownServer,
  next: [
    // oxlint-disable-next-line no-empty-pattern -- Playwright reads the fixtures that a function needs from its pattern.
    async ({}, use) => {
      const next = await nextRelease();
      await use(next);
      rmSync(next, { recursive: true });
    },
    { scope: 'worker' },
  ],
});

export const expectCopy = (page: Page, state: OfflineState['copy']): Promise<void> =>
  expect(page.locator('html')).toHaveAttribute('data-offline', state, { timeout: 120_000 });

export const expectRelease = (page: Page, name: string): Promise<void> =>
  expect(page.locator('body')).toHaveAttribute('data-release', name);

/** Tells a page that the network is back, which makes it look for a new release. */
export const backOnline = (page: Page): Promise<boolean> => page.evaluate(() => dispatchEvent(new Event('online')));

/** Has a page look for a new release. Browsers merge a check into one that is running, which may have the old answer. */
export async function checkForRelease(page: Page, server: OfflineServer): Promise<void> {
  server.requests.length = 0;
  await expect.poll(async () => (await backOnline(page)) && server.requests).toContain(`${folder}service-worker.js`);
}

/**
 * Waits until the new release is offered and its service worker has replaced the old one. Call it before navigating.
 *
 * If something wakes the old worker while it's stopping, Chromium postpones the handover until the next navigation. With
 * a debugger attached, as in every Playwright test, it then stops the old worker although that has the navigation's
 * request, and the page hangs. Without a debugger, the old worker answers first.
 */
export async function finishHandover(page: Page): Promise<void> {
  await expect(page.getByText(offlineWords.en.newRelease)).toBeVisible();
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('ServiceWorker.enable');
  await expect
    .poll(async () => {
      await devtools.send('ServiceWorker.skipWaiting', { scopeURL: new URL(folder, page.url()).href });
      return page.evaluate(async () => (await navigator.serviceWorker.ready).waiting?.state);
    })
    .toBeUndefined();
  await devtools.detach();
}

/** The paths of all files and notes in the cache storage of a page's origin. */
export const storedPaths = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    const keys = await Promise.all((await caches.keys()).map(async (name) => (await caches.open(name)).keys()));
    return keys.flat().map(({ url }) => new URL(url).pathname);
  });

export async function openMenu(page: Page): Promise<void> {
  await page.locator('[data-opens="menu"]:visible').first().click();
  await expect(page.locator('#menu')).toBeVisible();
}
