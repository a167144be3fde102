import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test as base, type BrowserContext, type Page } from '@playwright/test';

/** The timeout for something that takes time in the lab, such as a command or a node going down. */
export const labTime = { timeout: 60_000 } as const;

/** Collects the uncaught errors of all pages and frames of a context. */
function collectErrors(context: BrowserContext, errors: string[]): void {
  context.on('weberror', (event) => errors.push(`${event.page()?.url()}: ${event.error().stack}`));
}

/** Turns on "Show all controls", unless a test has turned it off: most tests use controls that early lessons hide. */
async function showAllControls(context: BrowserContext): Promise<void> {
  await context.addInitScript(() => {
    try {
      if (window === top && localStorage.getItem('swarmbox:all-controls') === null)
        localStorage.setItem('swarmbox:all-controls', 'on');
    } catch {
      // Blank pages have no storage.
    }
  });
}

/** Sets the date that a page sees, for tests whose results depend on the day. Its clock keeps running from noon. */
export const setDay = (page: Page, day: string): Promise<void> => page.clock.setSystemTime(`${day}T12:00`);

/** The `test` of all browser tests. An uncaught error in any page fails the test, whoever opened that page. */
export const test = base.extend<{ failOnPageErrors: void; closeContexts: void }, { pageErrors: string[] }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the dependencies of a fixture from this pattern.
  pageErrors: [({}, use) => use([]), { scope: 'worker' }],
  browser: [
    async ({ browser, pageErrors }, use) => {
      const newContext = browser.newContext.bind(browser);
      browser.newContext = async (options) => {
        const context = await newContext(options);
        collectErrors(context, pageErrors);
        await showAllControls(context);
        return context;
      };
      await use(browser);
    },
    { scope: 'worker' },
  ],
  failOnPageErrors: [
    async ({ pageErrors }, use) => {
      await use();
      expect(pageErrors.splice(0), 'uncaught errors in the page').toEqual([]);
    },
    { auto: true },
  ],
  // A lab in a context that a test has opened itself would otherwise keep running through the worker's later tests.
  closeContexts: [
    async ({ browser }, use) => {
      const earlier = browser.contexts();
      await use();
      for (const context of browser.contexts()) if (!earlier.includes(context)) await context.close();
    },
    { auto: true },
  ],
});

/**
 * A `test` whose browser has a profile on disk, as learners' browsers do. Use it for everything about storage:
 * Playwright's usual contexts are incognito, and keep large values in IndexedDB in another way.
 */
export const testOnDisk = test.extend({
  context: async ({ playwright, launchOptions, pageErrors }, use) => {
    const profile = await mkdtemp(join(tmpdir(), 'swarmbox-profile-'));
    const context = await playwright.chromium.launchPersistentContext(profile, launchOptions);
    collectErrors(context, pageErrors);
    await showAllControls(context);
    await use(context);
    await context.close();
    await rm(profile, { recursive: true, force: true, maxRetries: 3 });
  },
});
