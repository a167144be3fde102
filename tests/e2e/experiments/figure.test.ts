import { gzipSync } from 'node:zlib';
import { expect, type Page, type Route } from '@playwright/test';
import { common } from '../../../src/ui/words/en/index.ts';
import { experimentWords } from '../../../src/ui/words/sections/experiment.ts';
import { playerWords } from '../../../src/ui/words/sections/player.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { element, errorsOf, test } from '../embed/host-page.ts';

const w = experimentWords.en;

/** Starts counting what a page downloads from a site. The function returns the bytes after gzip since it was last called. */
function watchDownloads(page: Page, site: string): () => Promise<number> {
  const sizes = new Map<string, Promise<number>>();
  page.on('response', (response) => {
    if (!response.url().startsWith(site) || sizes.has(response.url())) return;
    sizes.set(
      response.url(),
      response.body().then((body) => gzipSync(body).length),
    );
  });
  return async () => {
    const all = await Promise.all(sizes.values());
    sizes.clear();
    return all.reduce((sum, size) => sum + size, 0);
  };
}

test('on another site, a figure fits its content, and costs a tenth of a lab', async ({ page, host, baseURL }) => {
  const errors = errorsOf(page);
  const downloaded = watchDownloads(page, baseURL!);
  await host(element(baseURL, '', 'lesson="health-checks"'));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.type('docker run alpine echo ready');
  await lab!.expectRow(/^ready$/);
  const sizeOfLab = await downloaded();

  await host(element(baseURL, '', 'lesson="health-checks" experiment="fast-release"'));
  const [figure] = await EmbeddedLab.all(page);
  const { frame } = figure!;
  await expect(frame.getByRole('heading', { level: 1 })).toHaveText('How fast can you release?');
  await expect(frame.locator('.chart_chart')).toBeVisible();
  expect(await downloaded()).toBeLessThan(sizeOfLab / 10);
  for (const width of [1000, 390]) {
    await page.setViewportSize({ width, height: 700 });
    await expect.poll(() => frame.evaluate(() => Math.abs(document.body.scrollHeight - innerHeight))).toBeLessThan(2);
  }

  await page.emulateMedia({ media: 'print' });
  await expect(frame.getByRole('row')).toHaveCount(13);
  expect(
    await frame.evaluate(() => document.querySelector('table')!.getBoundingClientRect().bottom - innerHeight),
  ).toBeLessThan(0);
  await page.emulateMedia({ media: 'screen' });

  await page.route(/\/experiments\//, (route) => route.abort(), { times: 1 });
  await frame.getByRole('radio', { name: 'start-first' }).press('Space');
  await frame.getByRole('alert').getByRole('button', { name: w.retry }).click();
  await expect(frame.locator('.experiment_experiment-picture')).toHaveAttribute('aria-busy', 'false');
  await frame.getByRole('button', { name: common.why.label }).click();
  await expect(frame.locator('.why_why-panel')).toContainText('refused');
  expect(errors.filter((error) => !error.includes('ERR_FAILED'))).toEqual([]);
});

test('an experiment without its lesson is told which attributes it needs', async ({ page, host, baseURL }) => {
  const requested = new Promise<Route>((resolve) => void page.route(/\/missing\.js/, resolve));
  await host(element(baseURL, '', 'experiment="which-node"'));
  const [explanation, frame] = [await requested, page.frameLocator('iframe')];
  // On a slow network, no other lab stands in for it meanwhile.
  await expect(frame.locator('#poster')).toBeEmpty();
  await explanation.continue();
  await expect(frame.getByRole('heading')).toContainText('Check the attributes lesson and experiment');
});

test('“How Swarm works” plays each figure when it’s reached, unless motion is unwelcome', async ({ page }) => {
  const downloads: string[] = [];
  page.on('request', (request) => downloads.push(request.url()));
  await page.goto('/en/');
  await page.locator('main').getByRole('link', { name: 'How Swarm works' }).first().click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('How Swarm works');
  downloads.length = 0;
  const element = page.locator('iframe[src*="/server-dies/"]');
  const figure = element.contentFrame();
  const play = figure.getByRole('button', { name: playerWords.en.play });
  await element.scrollIntoViewIfNeeded();
  await figure.getByRole('button', { name: common.pause }).click();
  await expect(play).toBeVisible();
  await figure.getByRole('slider').press('End');
  await expect(figure.locator('.diagram_sentence')).toContainText('to replace 1 task of shop');
  await figure.getByRole('slider').press('Home');
  await expect(figure.locator('.chart_chart')).not.toContainText('is Down');
  expect(downloads.filter((address) => /emulator|lab\.js/.test(address))).toEqual([]);

  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.reload();
  await element.scrollIntoViewIfNeeded();
  await expect(figure.locator('.diagram_sentence')).toContainText('to replace 1 task of shop');
  await expect(play).toBeVisible();
});
