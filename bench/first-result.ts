/*
 * `node bench/first-result.ts --against FOLDER`: how long a learner waits from pressing Run the test until the first
 * drill's result, as a share of that time in another build, such as the dist/ of an earlier release. Each project is
 * tested as it starts. The builds take turns, and each figure is a median.
 *
 *   --runs 5  instead of 3
 */
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { median } from './measure.ts';
import { serveSite, type Site } from './start-up.ts';

const { values } = parseArgs({ options: { against: { type: 'string' }, runs: { type: 'string', default: '3' } } });
if (values.against === undefined) throw new Error('Name the other build with --against FOLDER.');
const projects = ['servers', 'releases', 'orders', 'payments', 'vacation', 'production'].map((name) => `shop-${name}`);

const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args: [...args] });

/** In milliseconds. */
async function firstResult({ origin }: Site, project: string): Promise<number> {
  const viewport = { width: 1280, height: 720 };
  const page = await browser.newPage({ viewport, serviceWorkers: 'block', reducedMotion: 'reduce' });
  page.setDefaultTimeout(120_000);
  await page.goto(`${origin}/en/${project}/`);
  await page.locator('html[data-prompt]').waitFor();
  const button = page.locator('.dock_dock').getByRole('button', { name: 'Run the test', disabled: false });
  const time = await button.evaluate(async (element: HTMLElement) => {
    const began = performance.now();
    element.click();
    while (!document.querySelector('.project_drills :is(.project_link, [data-state="failed"])'))
      await new Promise(requestAnimationFrame);
    return performance.now() - began;
  });
  await page.close();
  return time;
}

const sites = [await serveSite(values.against), await serveSite('dist')];
try {
  for (const project of projects) {
    const times = sites.map((): number[] => []);
    for (let run = 0; run < Number(values.runs); run++)
      for (const [i, site] of sites.entries()) times[i]!.push(await firstResult(site, project));
    const [other = 0, own = 0] = times.map((each) => median(each));
    console.log(`${project}: ${own.toFixed(0)} ms, which is ${(own / other).toFixed(2)} of ${other.toFixed(0)} ms`);
  }
} finally {
  await browser.close();
  for (const site of sites) site.close();
}
