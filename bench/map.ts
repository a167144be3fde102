/*
 * `node bench/map.ts`: how long a frame of the front page takes while a service with 300 tasks on thirty hosts is updated,
 * compared with the same page at rest: the mean time between frames, in turn within one run (median of 3 rounds).
 */
import { chromium } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { serveDist } from '../scripts/browser/dist-server.ts';
import type { LabHeader } from '../src/lab/index.ts';
import { frameTime } from './frame-time.ts';
import { median } from './measure.ts';

const [hosts, tasks, rounds, target] = [30, 300, 3, 1.5];
/** Real milliseconds of each measurement. */
const period = 5000;

/** Replaces the lab in a page by one with thirty hosts. */
function withHosts(html: string): string {
  return html.replace(/(id="lab-page"[^>]*>)(.*?)(?=<\/script>)/, (_, tag: string, json: string) => {
    const page = JSON.parse(json) as { header: LabHeader };
    const all = Array.from({ length: hosts }, (_none, i) => ({
      name: i === 0 ? 'swarm-manager' : `swarm-worker${i}`,
      address: `192.168.99.${101 + i}`,
    }));
    const topology = { hosts: all, swarm: all.map(({ name }) => name) };
    return tag + JSON.stringify({ ...page, setup: [], header: { ...page.header, topology } });
  });
}

const { executablePath, args } = await findBrowser();
const server = await serveDist();
const browser = await chromium.launch({ executablePath, args: [...args] });
try {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  await page.route('**/en/', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: withHosts(await response.text()) });
  });
  await page.goto(`${server.origin}/en/`);
  await page.locator('.home-lab_opens-terminal').click();
  const run = async (command: string): Promise<void> => {
    await page.locator('.terminal_screen').first().click();
    await page.keyboard.type(`${command}\n`);
  };
  const settled = (): Promise<unknown> =>
    page.waitForFunction(
      (count) => {
        const [web] = Object.values(document.labPage!.drawn.view?.swarm?.services ?? {});
        return web?.running === count && !document.querySelector('.map_slots');
      },
      tasks,
      { timeout: 300_000, polling: 500 },
    );
  await page.locator('.xterm-rows', { hasText: 'root@' }).waitFor();
  await run(`docker service create --detach --name web --replicas ${tasks} nginx:1.25`);
  await settled();
  const ratios: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const rest = await frameTime(page, period);
    await run(`docker service update --detach --image nginx:1.${round % 2 ? 25 : 27} --update-parallelism 20 web`);
    await page.locator('.map_slots').waitFor();
    const busy = await frameTime(page, period);
    console.log(`a frame takes ${rest.toFixed(1)} ms at rest, ${busy.toFixed(1)} ms during an update`);
    ratios.push(busy / rest);
    await settled();
  }
  const ratio = median(ratios);
  console.log(
    `${hosts} hosts, ${tasks} tasks: ratio ${ratio.toFixed(2)}, target ${target}${ratio > target ? ', MISSED' : ''}`,
  );
} finally {
  await browser.close();
  server.close();
}
