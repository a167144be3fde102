import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { writeFiles } from '../../../src/publish/write-site.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { serveIn, type FileServer } from '../file-server.ts';
import { labTime } from '../fixtures.ts';
import { code, DocsPage } from '../runnable-docs/docs-site.ts';
import { swarmbox } from '../starter-course.ts';
import { test } from './host-page.ts';

/* A site with the files from `swarmbox embed`, below a path, on a server that has no folder indexes. */

const pages = {
  lesson: '<swarm-lab lesson="health-checks" text="full"></swarm-lab>',
  experiment: '<swarm-lab lesson="health-checks" experiment="fast-release"></swarm-lab>',
  blocks: `<swarm-lab blocks></swarm-lab>${code('docker swarm init')}`,
  other: '<swarm-lab lesson="nodes"></swarm-lab>',
};
let folder: string;
let server: FileServer;

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'own-copy-'));
  swarmbox('embed', folder, '--lessons', 'nodes');
  swarmbox('embed', folder, '--lessons', 'health-checks', '--lang', 'en');
  // The copy has no Korean, so labs fall back to English.
  const head =
    '<!doctype html><html lang="ko"><title>Docs</title><link rel="icon" href="data:,"><script src="embed/v1/embed.js"></script>';
  writeFiles(
    folder,
    Object.entries(pages).map(([name, html]) => [`${name}.html`, head + html]),
  );
  server = await serveIn('/docs/', folder, { hasIndexes: false });
});

test.afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

test('a lesson, an experiment and Run buttons find all their files', async ({ page }) => {
  const earlier = server.requests.length;
  await page.goto(`${server.address}lesson.html`);
  const history = await page.evaluate(() => window.history.length);
  const frame = page.frameLocator('swarm-lab iframe');
  await expect(frame.locator('#text')).toBeVisible();
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  expect(await page.evaluate(() => window.history.length)).toBe(history);

  await page.goto(`${server.address}experiment.html`);
  await frame.getByRole('button', { name: 'Take over' }).click();
  await expect(frame.locator('.xterm-rows').first()).toContainText('root@', labTime);
  await expect(frame.locator('a[data-site]')).toHaveCount(0);

  await page.goto(`${server.address}blocks.html`);
  await new DocsPage(page).run(0);
  expect(server.requests.slice(earlier).filter((each) => !each.startsWith('200') && !each.endsWith('/'))).toEqual([]);
});

test('a lesson that was left out says so', async ({ page }) => {
  await page.goto(`${server.address}other.html`);
  await expect(page.frameLocator('swarm-lab iframe').locator('h1')).toHaveText(/built without the lesson “nodes”/);
});

test('frames also find their page on such a server from another origin', async ({ page, host }) => {
  await host(`<script src="${server.address}embed/v1/embed.js"></script><swarm-lab hosts="1"></swarm-lab>`);
  await expect(page.frameLocator('swarm-lab iframe').locator('#run')).toBeVisible();
});

test('an error names the address that failed', async ({ page }) => {
  const files = `${server.address}embed/v1/`;
  await page.route('**/lab.js?*', (route) => route.abort());
  await page.goto(`${server.address}lesson.html`);
  const frame = page.frameLocator('swarm-lab iframe');
  await frame.locator('#run').click();
  await expect(frame.locator('#said')).toContainText(`${files}lab.js`);

  await page.route('**/en/**', (route) => route.fulfill({ status: 404, body: 'Not found' }));
  await page.reload();
  await expect(page.locator('swarm-lab p')).toContainText(`${files}en/health-checks/index.html`);
  await page.goto(`${server.address}blocks.html`);
  await new DocsPage(page).button(0).click();
  await expect(page.locator('swarm-dock .cover')).toContainText(`${files}en/index.html`);
});
