/*
 * `node bench/tenfold-pages.ts [NAME…]`: what each action in a page costs with a small input, and with one that is ten
 * times as large. It prints real time, and the CPU time of the page and its workers, which a busy machine distorts less.
 *
 *   --site FOLDER  measures another build instead of dist/
 */
import { parseArgs } from 'node:util';
import { chromium } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { pageTasks, type Timed } from './page-tasks.ts';
import { serveSite } from './start-up.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { site: { type: 'string', default: 'dist' } },
});

const site = await serveSite(values.site);
const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args: [...args] });
const devtools = await browser.newBrowserCDPSession();

/** Milliseconds of CPU time, by process. */
async function rendererTimes(): Promise<Map<number, number>> {
  const { processInfo } = await devtools.send('SystemInfo.getProcessInfo');
  return new Map(processInfo.flatMap(({ type, id, cpuTime }) => (type === 'renderer' ? [[id, 1000 * cpuTime]] : [])));
}

async function costsOf(name: string, scale: number): Promise<Map<string, { real: number; cpu: number }>> {
  const costs = new Map<string, { real: number; cpu: number }>();
  const timed: Timed = async (action, work) => {
    const [before, began] = [await rendererTimes(), performance.now()];
    await work();
    const real = performance.now() - began;
    const cpu = [...(await rendererTimes())].reduce((sum, [id, time]) => sum + time - (before.get(id) ?? 0), 0);
    costs.set(action, { real, cpu });
  };
  const viewport = { width: 1280, height: 720 };
  const context = await browser.newContext({ baseURL: site.origin, viewport, serviceWorkers: 'block' });
  context.setDefaultTimeout(300_000);
  await pageTasks[name]!(await context.newPage(), scale, timed);
  await context.close();
  return costs;
}

const compared = (small: number, large: number): string =>
  `${small.toFixed(0)} → ${large.toFixed(0)} ms (${(large / small).toFixed(1)})`;

try {
  for (const name of positionals.length > 0 ? positionals : Object.keys(pageTasks)) {
    const [small, large] = [await costsOf(name, 1), await costsOf(name, 10)];
    for (const [action, { real, cpu }] of small) {
      const other = large.get(action)!;
      console.log(
        `${name}: ${action}`.padEnd(44),
        compared(real, other.real).padEnd(28),
        'CPU',
        compared(cpu, other.cpu),
      );
    }
  }
} finally {
  await browser.close();
  site.close();
}
