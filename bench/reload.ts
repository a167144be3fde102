/*
 * `node bench/reload.ts`: the CPU time of the page's main thread for reloading a lesson with a saved lab, compared with
 * reloading it without one: at the first step, whose cluster is empty, and at the last, which the page has to prepare.
 *
 *   --site FOLDER  measures another build instead of dist/
 *   --runs 9       takes medians of 9 runs instead of 5
 */
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { asCommand } from '../src/lessons/model/actions.ts';
import { readLesson } from '../tests/support/content.ts';
import { median } from './measure.ts';
import { serveSite } from './start-up.ts';

const { values } = parseArgs({
  options: { site: { type: 'string', default: 'dist' }, runs: { type: 'string', default: '5' } },
});
const lesson = await readLesson('rolling-updates');
const manager = 'swarm-manager';
const patience = { polling: 250, timeout: 300_000 };

/** Waits without polling, which would add to the page's work. */
async function isLive(page: Page): Promise<void> {
  await page.waitForFunction(() => document.labPage !== undefined, undefined, patience);
  await page.evaluate(
    () =>
      new Promise<void>((resolve) => {
        const { lab } = document.labPage!;
        if (lab.phase.is === 'live') resolve();
        else lab.eachRun((run) => run.on('ready', resolve));
      }),
  );
}

/** Lets virtual seconds pass. */
async function wait(page: Page, seconds: number): Promise<void> {
  const until = await page.evaluate((micros) => {
    const { lab } = document.labPage!;
    lab.advanceTo(lab.run!.now + micros);
    return lab.run!.now + micros;
  }, seconds * 1e6);
  await page.waitForFunction((time) => document.labPage!.lab.run!.now >= time, until, patience);
}

/** Types a line key by key, so that the script is as long as a learner's, and gives the command time to finish. */
async function type(page: Page, host: string, line: string, seconds = 75): Promise<void> {
  await page.evaluate(
    ([on, keys]) => {
      const { terminals } = document.labPage!;
      terminals.show(on);
      for (const key of keys) terminals.type(on, key);
    },
    [host, `${line}\r`] as const,
  );
  await page.waitForFunction(() => !document.labPage!.lab.queue.first && document.labPage!.lab.run!.isInSync);
  await wait(page, seconds);
}

async function solveLesson(page: Page): Promise<void> {
  for (const { id, solution, checks } of lesson.steps) {
    await page.evaluate((step) => document.labPage!.lesson!.goTo(step), id);
    await isLive(page);
    for (const command of solution.flatMap((action) => asCommand(lesson, action) ?? []))
      await type(page, command.host, command.line, command.line.endsWith('&') ? 1 : undefined);
    await type(page, manager, 'docker service ps $(docker service ls -q)');
    if (checks.some(({ question }) => question))
      await page.evaluate((step) => {
        const runner = document.labPage!.lesson!;
        for (const { question } of runner.progress.questions(step))
          for (const option of Object.keys(question.options)) if (!runner.results?.met) runner.answer(question, option);
      }, id);
    await page.waitForFunction(() => document.labPage!.lesson!.results?.met, undefined, patience);
  }
}

const createShop = (page: Page): Promise<void> =>
  type(page, manager, 'docker service create --name shop --replicas 3 -p 8080:80 demo/web:1.0');

const labs: Readonly<Record<string, (page: Page) => Promise<unknown>>> = {
  'no saved lab, first step': isLive,
  'no saved lab, last step': async (page) => {
    await page.evaluate((step) => document.labPage!.lesson!.goTo(step), lesson.steps.at(-1)!.id);
    await isLive(page);
  },
  'the whole lesson': solveLesson,
  'two minutes of scrolling output': async (page) => {
    await createShop(page);
    await type(page, manager, 'for i in $(seq 600); do curl -s localhost:8080; sleep 0.2; done', 150);
  },
  'twenty minutes of simulated users': async (page) => {
    await createShop(page);
    await page.evaluate(
      (host) => document.labPage!.lab.send({ type: 'traffic', hosts: [host], port: 8080, expect: 'web' }),
      manager,
    );
    await wait(page, 1200);
  },
};

/** Milliseconds of CPU time from a reload until the lab is live, drawn and saved again. */
async function reload(page: Page): Promise<number> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const busy = async (): Promise<number> =>
    1000 * (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ThreadTime')!.value;
  const before = await busy();
  await page.reload();
  await isLive(page);
  await pause(page);
  await page.waitForFunction(() => !document.querySelector('astro-island[ssr]'), undefined, patience);
  await page.waitForTimeout(1500);
  const took = (await busy()) - before;
  await devtools.detach();
  return took;
}

const pause = (page: Page): Promise<void> => page.evaluate(() => document.labPage!.lab.time.setPaused(true));

const site = await serveSite(values.site);
const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args: [...args] });
try {
  const measured: { name: string; page: Page; times: number[] }[] = [];
  for (const [name, work] of Object.entries(labs)) {
    const page = await browser.newPage({ serviceWorkers: 'block' });
    await page.goto(`${site.origin}/en/${lesson.id}/`);
    await isLive(page);
    await work(page);
    await pause(page);
    await page.evaluate(() => document.labPage!.lab.save());
    measured.push({ name, page, times: [] });
  }
  for (let run = 0; run < Number(values.runs); run++)
    for (const { page, times } of measured) times.push(await reload(page));
  const medians = measured.map(({ times }) => median(times));
  for (const [i, time] of medians.entries()) {
    const [first, last] = medians.map((other) => (time / other).toFixed(2));
    console.log(`${measured[i]!.name}: ${time.toFixed(0)} ms, ${first}× the first step and ${last}× the last`);
  }
} finally {
  await browser.close();
  site.close();
}
