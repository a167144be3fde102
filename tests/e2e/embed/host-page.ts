import type { Page } from '@playwright/test';
import { openHost, type HostSite } from '../embed-host.ts';
import { test as base } from '../fixtures.ts';

/** Adds `host`, which opens a page of another site with the given HTML and headers, and returns its address. */
export const test = base.extend<{ host: (html: string, headers?: Record<string, string>) => Promise<string> }>({
  host: async ({ page }, use) => {
    const open: HostSite[] = [];
    await use(async (html, headers) => {
      const site = await openHost(html, headers);
      open.push(site);
      await page.goto(site.address);
      return site.address;
    });
    for (const site of open) site.close();
  },
});

export const lesson = '/embed/v1/en/rolling-updates/';

/** A page with a lab in a plain frame. */
export const frame = (baseURL: string | undefined, attributes = '', address = `${lesson}?step=update`): string =>
  `<p>Above</p><iframe ${attributes} src="${baseURL}${address}" width="720" height="420"></iframe>`;

/** A page with a lab in a `<swarm-lab>`. */
export const element = (baseURL: string | undefined, inside: string, attributes = ''): string =>
  `<script src="${baseURL}/embed/v1/embed.js"></script>
  <swarm-lab ${attributes}><a href="https://example.org/">Read on</a>${inside}</swarm-lab>`;

export function errorsOf(page: Page): string[] {
  const found: string[] = [];
  page.on('pageerror', (error) => found.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') found.push(message.text());
  });
  return found;
}
