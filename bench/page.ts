/*
 * `node bench/page.ts`: how long a built lesson page takes, without a cache, from navigation until a prompt takes keys, and
 * until the shell behind it has answered: when one follows a link on another site, at full CPU speed and at a quarter of it,
 * and from an empty tab. Each time a bare page that shows nothing but an xterm with a prompt is opened too: only the ratio of
 * both means something on a machine that others use. So is the lesson with a worker that only prints a prompt: a faster
 * emulator cannot beat that. Then a saved lab after a reload, and an embedded lab from the press of its button. At last the
 * size of the files that the lesson loads.
 *
 * `--runs 15` takes medians of 15 runs instead of 9.
 */
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { findBrowser } from '../scripts/browser.ts';
import { reportSizes } from '../scripts/budgets.ts';
import { serveDist } from '../scripts/dist-server.ts';
import { lessonPath, loadedScripts, timeToPrompt, type PromptTimes } from '../scripts/first-load.ts';
import { serveBarePage } from './bare-page.ts';
import { comeBack } from './come-back.ts';
import { startEmbed, type EmbedStart } from './embed.ts';
import { median } from './measure.ts';
import { serveWithoutEmulator } from './no-emulator.ts';

const { values } = parseArgs({ options: { runs: { type: 'string' } } });
const runs = Number(values.runs ?? 9);

const { executablePath, args } = await findBrowser();
const [server, bare, hollow] = [await serveDist(), await serveBarePage(), await serveWithoutEmulator()];
const browser = await chromium.launch({ executablePath, args: [...args] });

/** Milliseconds that a browser needs for its own new window. Opening the window would slow the page down. */
const windowOpens = 2000;

type OpenedFrom = 'a link' | 'an empty tab';

/** Opens a page in a new browser profile. */
async function measure(address: string, way: OpenedFrom, slowdown = 1): Promise<PromptTimes> {
  const context = await browser.newContext();
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
  if (way === 'a link') await page.goto(bare.linkTo(address));
  await page.waitForTimeout(windowOpens);
  const times = await timeToPrompt(page, address, way === 'a link' ? () => page.click('a') : undefined);
  await context.close();
  return times;
}

interface Run {
  readonly bare: PromptTimes;
  readonly lesson: PromptTimes;
  readonly hollow: PromptTimes;
}

/** Prints the ratio between a time of the lesson and that of the bare page, which draws no prompt of its own. */
function report(what: string, all: readonly Run[], time: (run: Run) => number, target?: number): void {
  const ratios = all.map((run) => time(run) / run.bare.shell).sort((a, b) => a - b);
  const ratio = median(ratios);
  console.log(
    `  ${what}: lesson ${median(all.map(time)).toFixed(0)} ms, ` +
      `bare terminal ${median(all.map(({ bare }) => bare.shell)).toFixed(0)} ms, ` +
      `ratio ${ratio.toFixed(2)} (${ratios.map((each) => each.toFixed(1)).join(' ')})` +
      (target === undefined ? '' : `, target ${target}${ratio > target ? ', MISSED' : ''}`),
  );
}

try {
  for (const [way, slowdown] of [
    ['a link', 1],
    ['a link', 4],
    ['an empty tab', 1],
  ] as const) {
    const all: Run[] = [];
    for (let run = 0; run < runs; run++)
      all.push({
        bare: await measure(bare.address, way, slowdown),
        lesson: await measure(server.origin + lessonPath, way, slowdown),
        hollow: await measure(hollow.origin + lessonPath, way, slowdown),
      });
    console.log(`from ${way}${slowdown > 1 ? `, ${slowdown}× slower CPU` : ''}`);
    report('until the prompt takes keys', all, ({ lesson }) => lesson.drawn, 2);
    report('until the shell answers', all, ({ lesson }) => lesson.shell, 1.5);
    report('the same without an emulator', all, ({ hollow }) => hollow.shell);
  }
  const returns = await comeBack(browser, server, runs);
  console.log(
    `reload of a saved lab: its picture after ${median(returns.map(({ picture }) => picture)).toFixed(0)} ms, ` +
      `${median(returns.map(({ picture, replayed }) => picture / replayed)).toFixed(2)} of the time until it is replayed`,
  );
  const embeds: (EmbedStart & { ratio: number })[] = [];
  for (let run = 0; run < runs; run++) {
    const lesson = await measure(server.origin + lessonPath, 'an empty tab');
    const embed = await startEmbed(browser, server, windowOpens);
    embeds.push({ ...embed, ratio: embed.time / lesson.shell });
  }
  const { before, after } = embeds[0]!;
  console.log(
    `press of the button to prompt, embedded: ${median(embeds.map(({ time }) => time)).toFixed(0)} ms, ` +
      `${median(embeds.map(({ ratio }) => ratio)).toFixed(2)} of the lesson's page; ` +
      `${before.toFixed(1)} KB loaded before, ${after.toFixed(0)} KB after`,
  );
  console.log();
  reportSizes(await loadedScripts(browser, server));
} finally {
  await browser.close();
  server.close();
  bare.close();
  hollow.close();
}
