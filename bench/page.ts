/*
 * `node bench/page.ts`: how long the first visit of a built lesson takes, from following a link until its shell has
 * printed the prompt. The variants of a run take turns, so their ratios mean something on a machine that others use.
 *
 *   --against FOLDER  also measures another build, such as the dist/ of an earlier release; may be repeated
 *   --optimizations   also measures the page without each of its start-up optimizations
 *   --slowdown 4      slows the CPU down by this factor; may be repeated, and is 1 and 4 by default
 *   --runs 15         takes medians of 15 runs instead of 9
 *   --more            also measures the reload of a saved lab, an embedded lab, and the size of the files
 */
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { reportSizes } from '../scripts/size/budgets.ts';
import { serveDist } from '../scripts/browser/dist-server.ts';
import { lessonPath, loadedScripts, timeToPrompt } from '../scripts/size/first-load.ts';
import { comeBack } from './come-back.ts';
import { startEmbed } from './embed.ts';
import { median } from './measure.ts';
import { optimizations, serveSite, type Site } from './start-up.ts';

const { values } = parseArgs({
  options: {
    against: { type: 'string', multiple: true, default: [] },
    optimizations: { type: 'boolean' },
    slowdown: { type: 'string', multiple: true, default: ['1', '4'] },
    runs: { type: 'string', default: '9' },
    more: { type: 'boolean' },
  },
});
const runs = Number(values.runs);

const server = await serveDist();
const own = await serveSite('dist');
const others = new Map<string, Site>();
for (const folder of values.against) others.set(folder, await serveSite(folder));
for (const [name, pattern] of values.optimizations ? Object.entries(optimizations) : [])
  others.set(`without "${name}"`, await serveSite('dist', pattern));

const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args: [...args] });

/** Milliseconds that a browser needs for its own new window. Opening the window would slow the page down. */
const windowOpens = 1000;

/** Opens the lesson in a new browser profile. */
async function firstVisit({ origin }: Site, slowdown: number): Promise<number> {
  const context = await browser.newContext({ serviceWorkers: 'block' });
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
  await page.goto(`${origin}/link`);
  await page.waitForTimeout(windowOpens);
  const time = await timeToPrompt(page, origin + lessonPath, () => page.click('a'));
  await context.close();
  return time;
}

async function compareFirstVisits(slowdown: number): Promise<void> {
  const times = new Map([own, ...others.values()].map((site) => [site, [] as number[]]));
  const sites = [...times.keys()];
  for (let run = 0; run < runs; run++) {
    for (const site of sites) times.get(site)!.push(await firstVisit(site, slowdown));
    // No variant is always the first of a round.
    sites.push(sites.shift()!);
  }
  const time = median(times.get(own)!);
  console.log(`first visit, CPU ${slowdown}× slower: ${time.toFixed(0)} ms`);
  for (const [name, site] of others) {
    const other = median(times.get(site)!);
    const difference = `${other >= time ? '+' : ''}${(other - time).toFixed(0)} ms`;
    console.log(
      `  ${name}: ${other.toFixed(0)} ms (${difference}); this build takes ${(time / other).toFixed(2)} of that`,
    );
  }
}

async function measureMore(): Promise<void> {
  const returns = await comeBack(browser, server, runs);
  console.log(
    `reload of a saved lab: its snapshot after ${median(returns.map(({ picture }) => picture)).toFixed(0)} ms, ` +
      `replayed after ${median(returns.map(({ replayed }) => replayed)).toFixed(0)} ms`,
  );
  const embeds = [];
  for (let run = 0; run < runs; run++) {
    const embed = await startEmbed(browser, server, windowOpens);
    embeds.push({ ...embed, ratio: embed.time / (await firstVisit(own, 1)) });
  }
  const { before, after } = embeds[0]!;
  console.log(
    `press of the button to prompt, embedded: ${median(embeds.map(({ time }) => time)).toFixed(0)} ms, ` +
      `${median(embeds.map(({ ratio }) => ratio)).toFixed(2)} of the lesson's page; ` +
      `${before.toFixed(1)} KB loaded before, ${after.toFixed(0)} KB after\n`,
  );
  reportSizes(await loadedScripts(browser, server));
}

try {
  for (const slowdown of values.slowdown) await compareFirstVisits(Number(slowdown));
  if (values.more) await measureMore();
} finally {
  await browser.close();
  for (const site of [server, own, ...others.values()]) site.close();
}
