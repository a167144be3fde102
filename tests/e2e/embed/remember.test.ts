import { expect, type Page } from '@playwright/test';
import { commonWords } from '../../../src/ui/words/sections/common.ts';
import { timelineWords } from '../../../src/ui/words/sections/timeline.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { labTime } from '../fixtures.ts';
import { element, test } from './host-page.ts';

const exercise = (setup: string): string =>
  `<script type="application/json">${JSON.stringify({
    hosts: 1,
    setup: [setup],
    steps: ['one', 'two'].map((id) => ({
      id,
      title: `Create ${id}`,
      checks: [{ service: id, running: 1 }],
      solution: [`docker service create --name ${id} nginx`],
    })),
  })}</script>`;

const stored = (page: Page): Promise<string> => page.evaluate(() => Object.values(localStorage).join());

async function started(page: Page): Promise<EmbeddedLab> {
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  return lab!;
}

test('a lesson continues at its step after a reload, with its cluster', async ({ page, host, baseURL }) => {
  await host(element(baseURL, '', 'lesson="rolling-updates" remember'));
  const before = await started(page);
  await page.evaluate(() => document.querySelector('swarm-lab')!.goto('update'));
  await before.expectRow(/^root@swarm-manager:~#$/);
  await before.type('echo 안녕 > note');
  await expect.poll(() => stored(page), labTime).toMatch(/녕.*\\r.*"step":"update"/);
  expect(await before.frame.evaluate(() => Object.keys(localStorage).join())).not.toContain('progress');

  await page.reload();
  const frame = page.frameLocator('swarm-lab iframe');
  await expect(frame.locator('#note')).toHaveText('The lab picks up where you left off.');
  await expect(frame.locator('#run')).toHaveText('Continue the lab');
  await expect(frame.locator('[data-poster]:visible')).toHaveAttribute('data-poster', 'update');
  const after = await started(page);
  await after.type('clear; cat note');
  await after.expectRow(/^안녕$/);
  await expect(after.frame.locator('#full')).toBeHidden();
});

test(
  'a remembered lab that crashed its page waits for the reader',
  { tag: '@full' },
  async ({ page, host, baseURL }) => {
    await host(element(baseURL, exercise('true'), 'remember'));
    const first = await started(page);
    await first.type('echo kept > note');
    await first.type('rm note');
    await expect.poll(() => stored(page), labTime).toMatch(/\\r.*\\r/);
    await page.reload();
    await (await started(page)).expectRow(/rm note$/);
    // A page that crashes doesn't hear that it's closing.
    await page.addInitScript(() => addEventListener('pagehide', (event) => event.stopImmediatePropagation()));
    await page.reload();
    await (await started(page)).expectRow(/rm note$/);

    await page.reload();
    const frame = page.frameLocator('swarm-lab iframe');
    await frame.locator('#run').click();
    const alert = frame.getByRole('alert').filter({ hasText: commonWords.en.pageDied });
    await alert.getByRole('button', { name: /rm note/ }).click();
    await expect(alert).toHaveCount(0);
    const [lab] = await EmbeddedLab.all(page);
    await lab!.type('clear; cat note');
    await lab!.expectRow(/^kept$/);
  },
);

test('an edited exercise keeps what was solved, in a new cluster', async ({ page, host, baseURL }) => {
  await host(element(baseURL, exercise('echo old > version'), 'remember'));
  await (await started(page)).type('docker service create -d --name one nginx');
  await expect.poll(() => stored(page), labTime).toContain('"solved":["one"]');

  await page.evaluate((html) => {
    const lab = Object.assign(document.createElement('swarm-lab'), { innerHTML: html, remember: true });
    lab.addEventListener('progress', ({ detail }) => (document.title = `${detail.score}`));
    document.querySelector('swarm-lab')!.replaceWith(lab);
  }, exercise('echo new > version'));
  const note = page.frameLocator('swarm-lab iframe').locator('#note');
  await expect(note).toHaveText('You’ve solved this step. The lab picks up where you left off.');
  const lab = await started(page);
  await page.evaluate(() => document.querySelector('swarm-lab')!.goto('two'));
  await lab.expectRow(/^root@swarm-manager:~#$/);
  await lab.type('cat version; docker service create -d --name two nginx');
  await lab.expectRow(/^new$/);
  await expect(page).toHaveTitle('100', labTime);
});

test("tabs that were opened earlier keep another tab's work", async ({ page, context, host, baseURL }) => {
  const address = await host(element(baseURL, exercise('true'), 'remember'));
  const older = await started(page);
  await expect.poll(() => stored(page), labTime).toContain('"solved":[]');
  const [unstarted, newer] = [await context.newPage(), await context.newPage()];
  for (const tab of [unstarted, newer]) await tab.goto(address);
  await (await started(newer)).type('docker service create -d --name one nginx');
  await expect.poll(() => stored(page), labTime).toContain('"solved":["one"]');
  await newer.close();
  await expect(unstarted.frameLocator('swarm-lab iframe').locator('#note')).toContainText('You’ve solved this step');
  await unstarted.close();

  // Time passes in the older tab, which isn't work.
  const left = await stored(page);
  await page.evaluate(
    () => new Promise((resolve) => document.querySelector('swarm-lab')!.addEventListener('state', resolve)),
  );
  expect(await stored(page)).toBe(left);

  await older.type('echo 안녕');
  await expect.poll(() => stored(page), labTime).toMatch(/녕.*"solved":\["one"\].*one\\":\\"solved/);
});

test('a lab starts over after damaged storage, and warns when storage is full', async ({ page, host, baseURL }) => {
  await host(element(baseURL, '', 'id="first" hosts="1" remember'));
  await page.evaluate(() => localStorage.setItem('swarmbox:lab:/#first', '{"format":1,"lines":7'));
  await page.reload();
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('', 'QuotaExceededError');
    };
  });
  const lab = await started(page);
  await expect(lab.frame.getByRole('alert').filter({ hasText: 'can’t store' })).toBeVisible();
});

test(
  'two tabs keep their own clusters, and list each other’s',
  { tag: '@full' },
  async ({ page, context, host, baseURL }) => {
    const address = await host(element(baseURL, exercise('true'), 'remember'));
    const first = await started(page);
    const other = await context.newPage();
    await other.goto(address);
    const second = await started(other);
    await first.type('echo 안녕 > note');
    await expect.poll(() => stored(page), labTime).toMatch(/녕.*\\r/);
    await second.type('echo 둘');
    await expect.poll(() => stored(page), labTime).toMatch(/둘.*\\r.*"earlier".*녕/);

    await other.close();
    await page.reload();
    const again = await started(page);
    await again.type('clear; cat note');
    await again.expectRow(/^안녕$/);
    await again.frame.getByRole('button', { name: commonWords.en.labMenu }).click();
    await expect(again.frame.getByRole('group', { name: timelineWords.en.earlier })).toContainText('1 command');
    await again.frame.getByRole('button', { name: timelineWords.en.deleteLabs }).click();
    await again.frame.getByRole('dialog').getByRole('checkbox').check();
    await again.frame.getByRole('button', { name: 'Delete 1 lab' }).click();
    await expect.poll(() => stored(page), labTime).not.toContain('둘');
  },
);
