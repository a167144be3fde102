/*
 * `node bench/visitors.ts`: what the visitors cost the home page, in turn within one run (medians of 3 rounds). A frame's
 * time is the mean time between frames, which is how smooth the page feels. Busy time is the main thread's CPU time.
 */
import { chromium } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { serveDist } from '../scripts/browser/dist-server.ts';
import { frameTime } from './frame-time.ts';
import { median } from './measure.ts';

const [rounds, target] = [3, 1.5];
/** Real milliseconds of each measurement. */
const period = 4000;

const { executablePath, args } = await findBrowser();
const server = await serveDist();
const browser = await chromium.launch({ executablePath, args: [...args] });
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const metrics = async (): Promise<Record<string, number>> =>
    Object.fromEntries((await devtools.send('Performance.getMetrics')).metrics.map(({ name, value }) => [name, value]));
  /** What the page does by itself during one period, once it has settled. */
  const work = async (): Promise<{ busy: number; draws: number }> => {
    await page.waitForTimeout(2500);
    const before = await metrics();
    await page.waitForTimeout(period);
    const after = await metrics();
    const added = (name: string): number => after[name]! - before[name]!;
    return { busy: (1e6 * added('TaskDuration')) / period, draws: added('LayoutCount') + added('RecalcStyleCount') };
  };
  const send = (port?: number): Promise<boolean> =>
    page.evaluate((to) => document.labPage!.lab.send({ type: 'visitors', ...(to && { port: to }) }), port);

  await page.goto(`${server.origin}/en/`);
  await page.locator('.visitors_dots i').first().waitFor();
  const ratios: number[] = [];
  for (let round = 0; round < rounds; round++) {
    await send();
    const without = { ...(await work()), frame: await frameTime(page, period) };
    await send(8080);
    const visited = { ...(await work()), frame: await frameTime(page, period) };
    for (const [name, { frame, busy }] of Object.entries({ 'without visitors': without, 'with visitors': visited }))
      console.log(
        `${name}: a frame takes ${frame.toFixed(1)} ms, and the main thread is busy ${busy.toFixed(0)} ms a second`,
      );
    ratios.push(visited.frame / without.frame);
  }
  const ratio = median(ratios);
  console.log(
    `frame time with visitors: ratio ${ratio.toFixed(2)}, target ${target}${ratio > target ? ', MISSED' : ''}`,
  );

  await page.evaluate(() => document.labPage!.lab.time.setPaused(true));
  console.log(`paused: ${(await work()).draws} layouts and style calculations, target 0`);
  await page.evaluate(() => {
    document.labPage!.lab.time.setPaused(false);
    // A headless browser has no tab that could hide this one.
    document.labPage!.lab.time.setHidden(true);
  });
  console.log(`hidden: ${(await work()).draws} layouts and style calculations, target 0`);
} finally {
  await browser.close();
  server.close();
}
