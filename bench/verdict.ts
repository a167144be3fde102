/*
 * `node bench/verdict.ts --against FOLDER`: how long the finale's whole test takes in a page, and how long its results take
 * to return after a reload, as shares of those times in another build, such as the dist/ of an earlier release.
 *
 *   --runs 3  instead of 1; each figure is then a median
 */
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { asInput } from '../src/lessons/model/actions.ts';
import { readLesson } from '../tests/support/content.ts';
import { median } from './measure.ts';
import { serveSite, type Site } from './start-up.ts';

const { values } = parseArgs({ options: { against: { type: 'string' }, runs: { type: 'string', default: '1' } } });
if (values.against === undefined) throw new Error('Name the other build with --against FOLDER.');
const project = await readLesson('shop-production');
const finale = project.steps.at(-1)!;

const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args: [...args] });

async function timeUntilPassed(page: Page, start: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await start();
  await page.waitForFunction(() => document.labPage?.lesson?.results?.met, undefined, { polling: 100 });
  return performance.now() - began;
}

/** In milliseconds: the test, and the reload. */
async function timesOn({ origin }: Site): Promise<number[]> {
  const viewport = { width: 1280, height: 720 };
  const page = await browser.newPage({ viewport, serviceWorkers: 'block', reducedMotion: 'reduce' });
  page.setDefaultTimeout(600_000);
  await page.goto(`${origin}/en/${project.id}/#${finale.id}`);
  await page.locator('html[data-prompt]').waitFor();
  const view = await page.evaluate(() => document.labPage!.lab.run!.view!);
  const inputs = finale.solution.flatMap((action, i) =>
    typeof action === 'object' && 'until' in action ? [] : asInput(project, action, view, `own.${i}`),
  );
  const request = inputs.pop()!;
  await page.evaluate((all) => {
    const { lab } = document.labPage!;
    const solve = function* () {
      for (const input of all) yield { type: 'send', input } as const;
    };
    lab.prepare(solve, () => reportError(new Error('The solution has failed.')));
  }, inputs);
  await page.waitForFunction(() => document.labPage!.lab.phase.is === 'live');
  const test = await timeUntilPassed(page, () => page.evaluate((input) => document.labPage!.lab.send(input), request));
  await page.evaluate(() => document.labPage!.lab.save());
  const reload = await timeUntilPassed(page, () => page.reload());
  await page.close();
  return [test, reload];
}

const sites = [await serveSite(values.against), await serveSite('dist')];
try {
  const rounds = sites.map((): number[][] => []);
  for (let run = 0; run < Number(values.runs); run++)
    for (const [i, site] of sites.entries()) rounds[i]!.push(await timesOn(site));
  for (const [i, name] of ['the test', 'a reload'].entries()) {
    const [other = 0, own = 0] = rounds.map((times) => median(times.map((each) => each[i]!)));
    console.log(`${name}: ${own.toFixed(0)} ms, which is ${(own / other).toFixed(2)} of ${other.toFixed(0)} ms`);
  }
} finally {
  await browser.close();
  for (const site of sites) site.close();
}
