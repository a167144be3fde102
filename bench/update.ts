/*
 * `node bench/update.ts FOLDER`: what watching a rolling update costs with a CPU four times slower, compared with
 * another build, such as the dist/ of an earlier release. The two take turns.
 */
import { chromium, type Browser } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import type { DiagramName } from '../src/lab/index.ts';
import { frameTime } from './frame-time.ts';
import { median } from './measure.ts';
import { serveSite } from './start-up.ts';

const [rounds, slowdown] = [3, 4];
/** Real milliseconds. */
const [period, idealFrame] = [9000, 1000 / 60];

/** The lesson's service has visitors, and the update outlasts the measurement. */
const path = '/en/failed-updates/';
const command = 'docker service scale -d web=6; sleep 2; docker service update -d --force web';

async function measure(browser: Browser, origin: string, diagram: DiagramName): Promise<[number, number]> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' });
  await page.goto(origin + path);
  await page.waitForFunction(() => document.labPage?.lab.isReady);
  await page.evaluate(
    ([name, line]) => {
      const { diagrams, lab } = document.labPage!;
      diagrams.isUnveiled.value = true;
      diagrams.choose(name);
      lab.send({ type: 'exec', id: 'bench', host: 'swarm-manager', command: line });
    },
    [diagram, command] as const,
  );
  await page.locator(`.diagram_diagram[data-diagram='${diagram}']`).waitFor();
  await page.waitForTimeout(2000);
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable');
  await devtools.send('Emulation.setCPUThrottlingRate', { rate: slowdown });
  const busyTime = async (): Promise<number> =>
    (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value;
  const before = await busyTime();
  const frame = await frameTime(page, period);
  const busy = (1e6 * ((await busyTime()) - before)) / period;
  await page.close();
  return [100 * Math.max(0, 1 - idealFrame / frame), busy];
}

const { executablePath, args } = await findBrowser();
const sites = [await serveSite('dist'), await serveSite(process.argv[2]!)];
const browser = await chromium.launch({ executablePath, args: [...args] });
try {
  for (const diagram of ['replicas', 'history', 'networks'] as const) {
    const results = sites.map((): [number, number][] => []);
    for (let round = 0; round < rounds; round++)
      for (const [i, { origin }] of sites.entries()) results[i]!.push(await measure(browser, origin, diagram));
    const [dropped, busy] = [0, 1].map((i) => results.map((all) => median(all.map((each) => each[i]!))));
    console.log(
      `${diagram}: ${dropped![0]!.toFixed(1)} % of frames dropped, against ${dropped![1]!.toFixed(1)} %; ` +
        `busy ${busy![0]!.toFixed(0)} ms a second, ratio ${(busy![0]! / busy![1]!).toFixed(2)}, target 1.5`,
    );
  }
} finally {
  await browser.close();
  for (const site of sites) site.close();
}
