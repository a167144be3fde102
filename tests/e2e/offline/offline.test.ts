import { globSync } from 'node:fs';
import { AxeBuilder } from '@axe-core/playwright';
import { expect } from '@playwright/test';
import type { SaveDetail } from '../../../src/ui/offline/reload.ts';
import { offlineWords } from '../../../src/ui/words/sections/offline.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { HostTerminal } from '../host-terminal.ts';
import {
  backOnline,
  checkForRelease,
  expectCopy,
  expectRelease,
  finishHandover,
  folder,
  openMenu,
  storedPaths,
  test,
} from './offline-fixtures.ts';

const w = offlineWords.en;

/* Offline use as most learners meet it. offline-troubles.test.ts has the rare cases. */

test.describe.configure({ mode: 'default' });

test('after one visit, the whole course works without the server', async ({ page, server }) => {
  const site = server.origin + folder;
  await page.goto(`${site}en/service-modes/`);
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await expectCopy(page, 'complete');
  server.switchOff();
  const failed: string[] = [];
  page.on('requestfailed', (request) => {
    if (request.failure()?.errorText !== 'net::ERR_ABORTED') failed.push(request.url());
  });

  const stored = new Set(await storedPaths(page));
  const built = globSync('{_astro/*.{js,css},search/en.json,en/**/index.html}', { cwd: 'dist' });
  expect(built.length).toBeGreaterThan(400);
  expect(built.filter((file) => !stored.has(folder + file.replace(/index\.html$/, '')))).toEqual([]);
  expect([...stored].filter((path) => /\/ko(\/|\.json)|tools\.js/.test(path))).toEqual([]);

  // This page and its worker were loaded before there was a service worker.
  expect(await manager.output('echo a b | awk "{ print \\$2 }" | docker secret create s - | wc -c')).toBe('26');
  await manager.run('vi stack.yml');
  await expect(page.locator('.monaco-editor .view-lines')).toBeVisible();
  await openMenu(page);
  await expect(page.getByText(w.complete)).toBeVisible();
  await page.keyboard.press('Escape');
  await page.locator('[data-opens="menu"][data-part="all"]').click();
  await page.locator('#menu a[href$="/challenges/"]').click();
  await page.locator('main a[href*="stuck-at-zero"]').first().click();
  await expect(page).toHaveURL(/\/en\/challenges\/[\w-]+\/$/);
  await manager.enter();

  await page.goto(`${site}en/guide/how-swarm-works/#release`);
  const figure = page.frameLocator('iframe[src*="/release/"]');
  await figure.locator('label', { hasText: 'is broken' }).click();
  await expect(figure.locator('.experiment_experiment-picture[aria-busy="false"] .chart_chart')).toBeVisible();

  // Korean was never opened, so it isn't stored.
  await page.goto(`${site}ko/nodes?slides`);
  await expect(page).toHaveURL(`${site}en/nodes/?slides`);
  expect((await page.goto(`${site}en/no/such/page/`))?.status()).toBe(404);
  await expect(page.getByRole('link', { name: 'Go to the home page' })).toBeVisible();
  await page.goto(site);
  await expect(page).toHaveURL(`${site}en/`);
  await page.getByRole('button', { name: en.search }).click();
  await page.getByRole('searchbox').fill('quorum');
  await expect(page.locator('.top_finder a').first()).toBeVisible();
  expect(failed.filter((address) => !address.endsWith('/service-worker.js'))).toEqual([]);

  const devtools = await page.context().newCDPSession(page);
  const { errors, manifest } = await devtools.send('Page.getAppManifest');
  expect({ errors, ...manifest }).toMatchObject({ errors: [], startUrl: site, scope: site, display: 'kStandalone' });
  const widths = await page.evaluate(
    (icons) =>
      Promise.all(icons.map(async ({ url }) => (await createImageBitmap(await (await fetch(url)).blob())).width)),
    manifest.icons ?? [],
  );
  expect(widths).toEqual([192, 512, 512]);

  await page.goto(`${site}en/glossary/`);
  await page.getByRole('link', { name: en.toOtherLabel }).click();
  await expect(page.getByText(w.noLanguage)).toBeVisible();
});

test('another language and the rehearsal are added on first use', { tag: '@full' }, async ({ page, server }) => {
  const site = server.origin + folder;
  for (const path of ['en/glossary/', 'ko/rehearse/']) {
    await page.goto(site + path);
    await expectCopy(page, 'complete');
  }
  server.switchOff();
  expect(await storedPaths(page)).toContain(`${folder}embed/v1/tools.js`);
  const answer = await page.evaluate(
    (address) =>
      new Promise((done, failed) => {
        const worker = new Worker(address);
        worker.onmessage = ({ data }) => done(data);
        worker.onerror = failed;
        worker.postMessage({ name: 'web', files: [], swarm: 'not a swarm' });
      }),
    `${site}embed/v1/tools.js`,
  );
  expect(answer).toHaveProperty('fault');
  const failed: string[] = [];
  page.on('requestfailed', (request) => failed.push(request.url()));
  for (const language of ['ko', 'en']) {
    await page.goto(`${site}${language}/nodes/`);
    await new HostTerminal(page, 'swarm-manager').enter();
    await expect(page.locator('html')).toHaveAttribute('lang', language);
    await expectCopy(page, 'complete');
  }
  expect(failed.filter((address) => address.endsWith('.woff2'))).toEqual([]);
});

test(
  'a new release is offered and keeps the lab, while another tab keeps the files of its own',
  { tag: '@full' },
  async ({ page, context, server, releases }) => {
    const site = server.origin + folder;
    server.sites.set(folder, releases.first);
    await page.goto(`${site}en/service-modes/`);
    const manager = new HostTerminal(page, 'swarm-manager');
    await manager.enter();
    await expectCopy(page, 'complete');
    await manager.run('echo kept > note');
    const other = await context.newPage();
    await other.goto(`${site}en/glossary/`);
    await expectCopy(other, 'complete');
    await expect(other.getByText(w.newRelease)).toBeHidden();

    server.sites.set(folder, releases.second);
    await checkForRelease(page, server);
    await expect(other.getByText(w.newRelease)).toBeVisible();
    // Of the scripts and style sheets, only what has changed is downloaded.
    expect(server.requests.filter((path) => /_astro\/.*\.(js|css)$/.test(path))).toEqual([`${folder}_astro/second.js`]);
    expect((await new AxeBuilder({ page: other }).include('.offline_new-release').analyze()).violations).toEqual([]);
    await other.getByRole('button', { name: w.later }).click();
    await expect(other.getByText(w.newRelease)).toBeHidden();

    await finishHandover(page);
    server.switchOff();
    await page.evaluate(() =>
      addEventListener('swarmbox:save', (event) => {
        const saving = caches.open('test').then(() => sessionStorage.setItem('saved', 'before the reload'));
        (event as CustomEvent<SaveDetail>).detail.waitUntil(saving);
      }),
    );
    await page.getByRole('button', { name: w.reload, exact: true }).click();
    await expectRelease(page, 'second');
    expect(await page.evaluate(() => sessionStorage.getItem('saved'))).toBe('before the reload');
    await manager.enter();
    expect(await manager.output('cat note')).toBe('kept');
    await expectCopy(page, 'complete');
    await expect(page.getByText(w.newRelease)).toBeHidden();

    // The service worker must not depend on its memory.
    const devtools = await context.newCDPSession(other);
    await devtools.send('ServiceWorker.enable');
    await devtools.send('ServiceWorker.stopAllWorkers');
    await openMenu(other);
    await expect(other.getByText('Menu of the first release')).toBeVisible();
    expect(await other.evaluate(`import('${site}_astro/first.js').then((module) => module.default)`)).toBe('first');

    await other.close();
    await expect
      .poll(
        async () =>
          (await backOnline(page)) && (await storedPaths(page)).filter((path) => /(first|second)\.js/.test(path)),
      )
      .toEqual([`${folder}_astro/second.js`]);
  },
);

test(
  'while the browser asks to save data, the course is downloaded only on request',
  { tag: '@full' },
  async ({ page, server, releases }) => {
    server.sites.set(folder, releases.first);
    await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
    await page.setViewportSize({ width: 360, height: 700 });
    await page.goto(`${server.origin}${folder}en/glossary/`);
    await expectCopy(page, 'on-request');
    expect(server.requests).not.toContain(`${folder}service-worker.js`);
    await openMenu(page);
    expect((await new AxeBuilder({ page }).include('.offline_offline-status').analyze()).violations).toEqual([]);
    await page.getByRole('button', { name: /^Download \(\d+ MB\)$/ }).click();
    await expect(page.getByText(w.complete)).toBeVisible({ timeout: 120_000 });

    // The same goes for the next release. Its pages come from the network, and the stored ones serve when that is down.
    server.sites.set(folder, releases.second);
    await page.reload();
    await expectCopy(page, 'on-request');
    await finishHandover(page);
    await page.getByRole('button', { name: w.reload, exact: true }).click();
    await expectRelease(page, 'second');
    await expectCopy(page, 'on-request');
    expect(server.requests).not.toContain(`${folder}_astro/second.js`);
    server.switchOff();
    await page.reload();
    await expectRelease(page, 'first');
  },
);

test(
  'without service workers, a missing editor is reported plainly and loads when the network is back',
  { tag: '@full' },
  async ({ page, server }) => {
    // As on plain http.
    await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
    await page.goto(`${server.origin}${folder}en/service-modes/`);
    const manager = new HostTerminal(page, 'swarm-manager');
    await manager.enter();
    await expectCopy(page, 'unavailable');
    await manager.run('docker node ls');
    // The first command loads the timeline, which has its own test in offline-troubles.test.ts.
    await expect(page.getByRole('slider')).toBeVisible();
    await page.getByRole('tab', { name: en.editor, exact: true }).click();
    await expect(page.locator('.browser_editor')).toBeVisible();

    server.switchOff();
    server.drops = (path) => /\.css$|CodeEditor/.test(path);
    await manager.run('vi stack.yml');
    await expect(page.locator('.browser_editor').getByText(en.failed)).toBeVisible();

    server.switchOn();
    await backOnline(page);
    // The editor's own style sheet sets this.
    await expect(page.locator('.monaco-editor .overflow-guard')).toHaveCSS('position', 'relative');
    await expect(page.getByText(en.failed)).toHaveCount(0);
  },
);
