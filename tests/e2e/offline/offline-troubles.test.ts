import { expect } from '@playwright/test';
import { menuWords } from '../../../src/ui/words/sections/menu.ts';
import { offlineWords } from '../../../src/ui/words/sections/offline.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { startClassServer } from '../classroom/class-server.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { hold } from '../hold.ts';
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

/* Downloads that go wrong, and what else lives beside the site. Part of `npm run test:full`. */

const glossary = `${folder}en/glossary/`;
/** A file that is downloaded after all scripts. */
const late = `${folder}en/service-modes/`;

test('nothing is downloaded before the first prompt', { tag: '@full' }, async ({ page, server, releases }) => {
  server.sites.set(folder, releases.first);
  await page.clock.install();
  const release = await hold(page, /\/worker-[\w-]+\.js$/);
  await page.goto(`${server.origin}${folder}en/service-modes/`);
  const script = page.waitForResponse(/\/Offline\.astro/);
  await page.clock.runFor(3000);
  await script;
  await page.clock.runFor(5000);
  expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([]);
  await expect(page.locator('html')).not.toHaveAttribute('data-offline');
  await release();
  await expect(page.locator('html')).toHaveAttribute('data-prompt');
  await expectCopy(page, 'complete');
});

test('an interrupted download continues where it stopped', { tag: '@full' }, async ({ page, server, releases }) => {
  server.sites.set(folder, releases.first);
  server.drops = (path) => path === late;
  await page.goto(server.origin + glossary);
  await expectCopy(page, 'interrupted');
  server.requests.length = 0;
  server.switchOn();
  await expectCopy(page, 'complete');
  expect(server.requests).toContain(late);
  expect(server.requests.filter((path) => path.includes('/_astro/') && path.endsWith('.js'))).toEqual([]);
});

test(
  'files of a release that arrives during the download are not stored as the earlier one',
  { tag: '@full' },
  async ({ page, server, releases }) => {
    server.sites.set(folder, releases.first);
    server.drops = (path) => {
      if (path === late) server.sites.set(folder, releases.second);
      // The browser does not learn of the new release yet.
      return server.sites.get(folder) === releases.second && path.endsWith('/service-worker.js');
    };
    await page.goto(server.origin + glossary);
    await expectCopy(page, 'interrupted');
    expect(await storedPaths(page)).not.toContain(late);

    server.switchOn();
    await backOnline(page);
    await finishHandover(page);
    server.switchOff();
    await page.goto(server.origin + late);
    await expectRelease(page, 'second');
  },
);

test(
  'a script with other content than the release lists is not stored',
  { tag: '@full' },
  async ({ page, context, server, releases }) => {
    server.sites.set(folder, releases.first);
    await context.route('**/_astro/first.js', (route) =>
      route.fulfill({ contentType: 'text/javascript', body: 'exp' }),
    );
    await page.goto(server.origin + glossary);
    await expectCopy(page, 'interrupted');
    expect(await storedPaths(page)).not.toContain(`${folder}_astro/first.js`);
  },
);

test(
  'a page whose release left the server before it was stored gets no files of the next',
  { tag: '@full' },
  async ({ page, server, releases }) => {
    server.sites.set(folder, releases.first);
    server.drops = (path) => {
      if (path.endsWith('/service-worker.js')) server.sites.set(folder, releases.second);
      return false;
    };
    await page.goto(server.origin + glossary);
    await expect(page.getByText(w.newRelease)).toBeVisible();
    await expectRelease(page, 'first');
    await openMenu(page);
    await expect(page.getByText(menuWords.en.failed)).toBeVisible();
  },
);

for (const [when, estimate] of [
  ['before the download', undefined],
  ['during the download', { quota: 1e10, usage: 0 }],
] as const)
  test(
    `storage that turns out to be full ${when} is left free`,
    { tag: '@full' },
    async ({ page, context, server, releases }) => {
      server.sites.set(folder, releases.first);
      await page.addInitScript(() => Object.defineProperty(navigator, 'connection', { value: { saveData: true } }));
      await page.goto(server.origin + glossary);
      const starts = context.waitForEvent('serviceworker');
      await page.evaluate(() => navigator.serviceWorker.register('../../service-worker.js').then(() => undefined));
      await (
        await starts
      ).evaluate(
        (told) => {
          navigator.storage.estimate = () => Promise.resolve(told);
        },
        estimate ?? { quota: 1e10, usage: 1e10 - 1e6 },
      );
      const devtools = await context.newCDPSession(page);
      const { origin } = server;
      if (estimate) await devtools.send('Storage.overrideQuotaForOrigin', { origin, quotaSize: 2_000_000 });

      await openMenu(page);
      await page.getByRole('button', { name: w.download }).click();
      await expect(page.getByText(w.full)).toBeVisible();
      expect((await storedPaths(page)).filter((path) => path.includes('/_astro/'))).toEqual([]);
      // Only the download asks for the class board's script.
      expect(server.requests.some((path) => path.includes('/_astro/Board.'))).toBe(estimate !== undefined);
      await expect(page.getByText('Menu of the first release')).toBeVisible();

      await devtools.send('Storage.overrideQuotaForOrigin', { origin });
      await (await starts).evaluate(() => Reflect.deleteProperty(navigator.storage, 'estimate'));
      await page.getByRole('button', { name: w.tryAgain }).click();
      await expectCopy(page, 'complete');
    },
  );

test(
  'copies of the site in two folders, one inside the other, keep their own releases',
  { tag: '@full' },
  async ({ page, server, releases }) => {
    const copies = [
      [folder, 'first'],
      [`${folder}next/`, 'second'],
    ] as const;
    for (const [place, name] of copies) {
      server.sites.set(place, releases[name]);
      await page.goto(`${server.origin}${place}en/glossary/`);
      await expectCopy(page, 'complete');
    }
    server.switchOff();
    for (const [place, name] of copies) {
      await page.goto(`${server.origin}${place}en/glossary/`);
      await expectCopy(page, 'complete');
      await expect(page.getByText(w.newRelease)).toBeHidden();
      await openMenu(page);
      await expect(page.getByText(`Menu of the ${name} release`)).toBeVisible();
    }
  },
);

test(
  'the offline copy is removed when its address no longer has the site',
  { tag: '@full' },
  async ({ page, server, releases }) => {
    server.sites.set(folder, releases.first);
    await page.goto(server.origin + glossary);
    await expectCopy(page, 'complete');
    server.sites.clear();
    await page.reload();
    await expectCopy(page, 'unavailable');
    expect(await storedPaths(page)).toEqual([]);
    await page.getByRole('button', { name: w.reload, exact: true }).click();
    await expect(page.getByText('Another site')).toBeVisible();
  },
);

test(
  "embedded labs register nothing, and neither they nor a class server's API are stored",
  { tag: '@full' },
  async ({ page }) => {
    const classes = await startClassServer();
    try {
      const site = `http://127.0.0.1:${classes.port}/`;
      const startFrame = async (): Promise<void> => {
        expect((await page.goto(`${site}embed/v1/en/nodes/`))?.fromServiceWorker()).toBe(false);
        await new EmbeddedLab(page, page.mainFrame()).start();
      };
      await startFrame();
      expect(await page.evaluate(() => navigator.serviceWorker.getRegistrations())).toEqual([]);

      await page.goto(`${site}en/glossary/`);
      await expectCopy(page, 'complete');
      const ofEmbedsAndApi = async (): Promise<string[]> =>
        (await storedPaths(page)).filter((path) => /^\/(class|embed)\//.test(path));
      const copy = await ofEmbedsAndApi();
      const asked = page.waitForResponse(`${site}class/`);
      expect((await page.goto(`${site}en/teach/`))?.fromServiceWorker()).toBe(true);
      expect({ ok: (await asked).ok(), stored: (await asked).fromServiceWorker() }).toEqual({
        ok: true,
        stored: false,
      });
      await startFrame();
      expect(await ofEmbedsAndApi()).toEqual(copy);
      // The course's own pages show experiments, so the copy has their frames, a folder further down, and their files.
      const unwanted = /^\/class\/|^\/embed\/v1\/(?:(?:embed|frame)\.js|lessons\/|texts\/|\w+\/[\w-]+\/$)/;
      expect(copy.filter((path) => unwanted.test(path))).toEqual([]);
    } finally {
      classes.stop();
    }
  },
);

// The timeline shares files with other parts, so this needs a browser that repeats failed imports, as Chromium 156 does.
test(
  'without service workers, the timeline appears when the network is back',
  { tag: '@full' },
  async ({ page, server }) => {
    await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'serviceWorker'));
    server.drops = (path) => /\/Timeline\./.test(path);
    await page.goto(`${server.origin}${folder}en/service-modes/`);
    const manager = new HostTerminal(page, 'swarm-manager');
    await manager.enter();
    await manager.run('docker node ls');
    await expect(page.getByText(en.failed)).toBeVisible();
    server.switchOn();
    await expect(page.getByRole('slider')).toBeVisible();
    await expect(page.getByText(en.failed)).toHaveCount(0);
  },
);

test(
  'a new release is offered in every tab while the old service worker is still busy',
  { tag: '@full' },
  async ({ page, context, server, releases }) => {
    server.sites.set(folder, releases.first);
    const other = await context.newPage();
    for (const tab of [page, other]) {
      await tab.goto(`${server.origin}${folder}en/glossary/`);
      await expectCopy(tab, 'complete');
    }
    const slow = `${folder}_astro/slow.js`;
    server.holds = (path) => path === slow;
    await other.evaluate((path) => void fetch(path).catch(() => undefined), slow);
    await expect.poll(() => server.requests).toContain(slow);

    server.sites.set(folder, releases.second);
    await checkForRelease(page, server);
    for (const tab of [page, other]) await expect(tab.getByText(w.newRelease)).toBeVisible();
    server.switchOff();
    await page.getByRole('button', { name: w.reload, exact: true }).click();
    await expectRelease(page, 'second');
  },
);
