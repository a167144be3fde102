/*
 * `node bench/replay.ts`: how long a drill's replay takes to begin, and what a seek costs in idle frames. A seek is timed
 * from the frame in which the slider moves to the frame after the one that shows the result. Busy time is the main
 * thread's CPU time for a seek and the pause after it, which other programs hardly affect.
 *
 *   --project ID      whose first drill is played; by default the largest
 *   --against FOLDER  also measures when the replay of another build begins, such as the dist/ of an earlier release
 *   --runs 5          takes the median of 5 beginnings instead of 3
 */
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { frameTime } from './frame-time.ts';
import { median } from './measure.ts';
import { serveSite, type Site } from './start-up.ts';

const { values } = parseArgs({
  options: {
    project: { type: 'string', default: 'shop-production' },
    against: { type: 'string' },
    runs: { type: 'string', default: '3' },
  },
});
const target = 3;
/** As shares of the slider. They go forward and backward in turn, by different distances. */
const stops = [0.9, 0.1, 0.6, 0.3, 0.8, 0.7, 1, 0, 0.5, 0.2, 0.95, 0.85, 0.9, 0.4, 0.45, 0.05];
const picture = 'dialog .diagram_diagram[data-diagram] .visitors_drill-strip';

const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args: [...args] });

/** Opens the project in a new browser profile, and waits for the results of its test. */
async function tested({ origin }: Site): Promise<Page> {
  // With reduced motion, no replay opens by itself.
  const viewport = { width: 1280, height: 720 };
  const page = await browser.newPage({ viewport, serviceWorkers: 'block', reducedMotion: 'reduce' });
  page.setDefaultTimeout(120_000);
  await page.goto(`${origin}/en/${values.project}/`);
  await page.locator('html[data-prompt]').waitFor();
  await page.locator('.dock_dock').getByRole('button', { name: 'Run the test' }).click();
  await page.locator('.project_drills .project_link').first().waitFor();
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  return page;
}

/** Milliseconds from pressing Watch until the diagram is there. */
const watch = (page: Page): Promise<number> =>
  page.evaluate(async (selector) => {
    const began = performance.now();
    document.querySelector<HTMLElement>('.project_drills .project_link')!.click();
    while (!document.querySelector(selector)) await new Promise(requestAnimationFrame);
    return performance.now() - began;
  }, picture);

/** The milliseconds of a seek to each stop. */
const seek = (page: Page): Promise<number[]> =>
  page
    .getByRole('dialog')
    .getByRole('slider')
    .evaluate(async (slider: HTMLInputElement, shares) => {
      const times = [];
      for (const share of shares) {
        await new Promise((resume) => setTimeout(resume, 300));
        await new Promise(requestAnimationFrame);
        const [began, before] = [performance.now(), slider.ariaValueText];
        slider.valueAsNumber = Math.round(share * Number(slider.max));
        slider.dispatchEvent(new Event('input'));
        do await new Promise(requestAnimationFrame);
        while (slider.ariaValueText === before);
        times.push(performance.now() - began);
      }
      return times;
    }, stops);

async function measureSeeks(page: Page): Promise<void> {
  const replay = page.getByRole('dialog');
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const busy = async (): Promise<number> =>
    1000 * (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value;
  const began = performance.now();
  await replay.getByRole('slider').press('End');
  await replay.getByRole('button', { name: 'Play again' }).waitFor();
  console.log(`the whole recording is there ${((performance.now() - began) / 1000).toFixed(1)} s later`);
  await replay.getByRole('slider').press('Home');
  const idle = await frameTime(page, 2000);
  console.log(`an idle frame takes ${idle.toFixed(1)} ms; seeks in idle frames, target ${target}:`);
  for (const name of ['Replicas', 'History', 'Routes', 'Placement']) {
    await replay.locator('[data-control="layers"] button').first().click();
    await replay.locator('.diagram_diagram-choice', { has: page.getByText(name, { exact: true }) }).click();
    await replay.locator(`.diagram_diagram[data-diagram="${name.toLowerCase()}"]`).waitFor();
    const before = await busy();
    const frames = (await seek(page)).map((time) => time / idle);
    const each = ((await busy()) - before) / stops.length;
    const both = ['forward', 'backward'].map((direction, side) => {
      const own = frames.filter((_, i) => i % 2 === side);
      return `${direction} ${median(own).toFixed(1)} (at most ${Math.max(...own).toFixed(1)})`;
    });
    console.log(
      `  ${name}: ${both.join(', ')}${Math.max(...frames) > target ? ', MISSED' : ''}; busy ${each.toFixed(0)} ms each`,
    );
  }
  await page.keyboard.press('Escape');
  await replay.waitFor({ state: 'detached' });
  console.log(`watching it again begins after ${(await watch(page)).toFixed(0)} ms`);
}

const own = await serveSite('dist');
const sites = [...(values.against === undefined ? [] : [await serveSite(values.against)]), own];
try {
  const times = new Map(sites.map((site) => [site, [] as number[]]));
  const runs = Number(values.runs);
  for (let run = 1; run <= runs; run++)
    for (const site of sites) {
      const page = await tested(site);
      times.get(site)!.push(await watch(page));
      if (site === own && run === runs) await measureSeeks(page);
      await page.close();
    }
  const time = median(times.get(own)!);
  console.log(`the replay begins after ${time.toFixed(0)} ms`);
  if (values.against !== undefined) {
    const other = median(times.get(sites[0]!)!);
    console.log(`  ${values.against}: ${other.toFixed(0)} ms; this build takes ${(time / other).toFixed(2)} of that`);
  }
} finally {
  await browser.close();
  for (const site of sites) site.close();
}
