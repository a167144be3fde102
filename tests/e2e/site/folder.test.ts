import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { notFoundWords } from '../../../src/ui/words/sections/not-found.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { serveIn, type FileServer } from '../file-server.ts';
import { test as base } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

const folder = '/docs/swarm/';

const test = base.extend<{ server: FileServer }>({
  // oxlint-disable-next-line no-empty-pattern -- Playwright reads the fixtures that a function needs from its pattern.
  server: async ({}, use) => {
    const server = await serveIn(folder);
    await use(server);
    server.close();
  },
});

/** Collects the errors of a page, violations of its Content-Security-Policy included. */
function errorsOf(page: Page): string[] {
  const found: string[] = [];
  page.on('pageerror', (error) => found.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') found.push(message.text());
  });
  return found;
}

test(
  'the site runs in a folder of a server and requests nothing outside it',
  { tag: '@full' },
  async ({ page, server }) => {
    const errors = errorsOf(page);
    const elsewhere: string[] = [];
    page.on('request', (request) => {
      const url = request.url();
      if (!url.startsWith(server.address) && !/^(?:data|blob):/.test(url)) elsewhere.push(url);
    });

    await page.goto(server.address);
    await expect(page).toHaveURL(`${server.address}en/`);
    await page.getByRole('link', { name: 'Start lesson 1' }).click();
    await expect(page).toHaveURL(`${server.address}en/first-swarm/?route=core`);

    const manager = new HostTerminal(page, 'swarm-manager');
    await manager.enter();
    expect(await manager.output('docker swarm init --advertise-addr 192.168.99.101 | head -1')).toContain(
      'Swarm initialized',
    );
    // These panes load their scripts and styles when they are opened.
    await manager.run('vi stack.yml');
    await expect(page.locator('.monaco-editor .view-lines')).toBeVisible();
    await page.getByRole('tab', { name: en.browser, exact: true }).click();
    await expect(page.locator('.browser_browser')).toBeVisible();

    await page.getByRole('button', { name: en.search }).click();
    await page.getByRole('searchbox').fill('quorum');
    await page.locator('.top_finder a').first().click();
    await expect(page).toHaveURL(new RegExp(`^${server.address}en/`));

    await page.goto(`${server.address}en/service-modes/`);
    await page.getByRole('link', { name: en.toOtherLabel }).click();
    await expect(page).toHaveURL(`${server.address}ko/service-modes/#replicated`);
    await page.reload();
    await new HostTerminal(page, 'swarm-manager').enter();
    await page.getByRole('link', { name: 'Swarmbox' }).click();
    await expect(page).toHaveURL(`${server.address}ko/`);

    expect({ errors, elsewhere }).toEqual({ errors: [], elsewhere: [] });
    expect(server.requests.filter((request) => !request.startsWith('200 '))).toEqual([]);
  },
);

for (const missing of ['nothing', 'ko/nodes/no/such/step/', 'nothing/'])
  test(
    `the page for a missing address leads back into the folder: ${missing}`,
    { tag: '@full' },
    async ({ page, server }) => {
      const response = await page.goto(server.address + missing);
      expect(response?.status()).toBe(404);
      await expect(page.locator('header.top_top')).toHaveCSS('display', 'flex');
      // An address that names no language gets the browser's.
      const [language, words] = missing.startsWith('ko/') ? (['ko', ko] as const) : (['en', en] as const);
      await page.getByRole('button', { name: words.search }).click();
      await page.getByRole('searchbox').fill('quorum');
      await expect(page.locator('.top_finder a').first()).toBeVisible();
      await page.getByRole('button', { name: words.close }).click();
      await page.getByRole('link', { name: notFoundWords[language].home }).click();
      await expect(page).toHaveURL(`${server.address}${language}/`);
      expect(server.requests.filter((request) => !request.startsWith('200 '))).toEqual([`404 ${folder}${missing}`]);
    },
  );
