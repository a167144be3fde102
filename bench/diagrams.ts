/*
 * `node bench/diagrams.ts`: what the diagrams cost, in turn within one run. A frame's time is the mean time between
 * frames. Busy time is the main thread's CPU time.
 */
import { chromium, type Browser, type Page } from '@playwright/test';
import { serveDist } from '../scripts/browser/dist-server.ts';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { lessonPath, timeToPrompt } from '../scripts/size/first-load.ts';
import { diagramNames } from '../src/lab/details/names.ts';
import { frameTime } from './frame-time.ts';
import { median } from './measure.ts';

const [visits, target] = [7, 1.2];
/** Real milliseconds of each measurement. */
const period = 4000;
const diagramCode = /\/draw\.[\w-]+\.js$/;
const windowOptions = { viewport: { width: 1280, height: 720 }, serviceWorkers: 'block' } as const;

/** Something for every diagram to show, and an update that goes on and on. */
const setUp = [
  'docker node promote swarm-worker1 swarm-worker2',
  'docker network create -d overlay app',
  'echo x | docker secret create key -',
  'docker service create -d --name db --network app --secret key --mount source=data,target=/data redis',
  'docker service create -q --name shop --network app --replicas 6 -p 8000:80 --reserve-memory 64M demo/web:1.0',
  'while true; do docker service update -q --force shop; done >/dev/null &',
  'while sleep 1; do curl -s localhost:8000; done >/dev/null',
].join('\n');

async function measureFrames(page: Page, origin: string): Promise<void> {
  const devtools = await page.context().newCDPSession(page);
  await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
  const cpuTime = async (): Promise<number> =>
    (await devtools.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value;
  const measure = async (): Promise<{ frame: number; busy: string; reads: number }> => {
    await page.waitForTimeout(1000);
    const counting = page.evaluate(async (time) => {
      let n = 0;
      const stop = document.labPage!.lab.run!.on('message', ({ type }) => void (n += Number(type === 'details')));
      await new Promise((resolve) => setTimeout(resolve, time));
      stop();
      return n;
    }, period);
    const before = await cpuTime();
    const reads = await counting;
    const busy = ((1e6 * ((await cpuTime()) - before)) / period).toFixed(0);
    return { frame: await frameTime(page, period), busy, reads };
  };

  await page.goto(`${origin}/en/playground/`);
  await page.locator('.diagram_diagram[data-diagram]').waitFor();
  const idle = await measure();
  console.log(`idle: a frame takes ${idle.frame.toFixed(1)} ms, and the main thread is busy ${idle.busy} ms a second`);
  await page.evaluate(
    (command) => document.labPage!.lab.send({ type: 'exec', id: 'bench', host: 'swarm-manager', command }),
    setUp,
  );
  await page.waitForTimeout(2 * period);
  for (const name of diagramNames) {
    await page.evaluate((each) => document.labPage!.diagrams.choose(each), name);
    const { frame, busy } = await measure();
    const ratio = frame / idle.frame;
    console.log(
      `${name}: frame time ratio ${ratio.toFixed(2)}, target ${target}${ratio > target ? ', MISSED' : ''}; busy ${busy} ms a second`,
    );
  }
  await page.locator('.diagram_diagram').evaluate((element: HTMLElement) => (element.style.display = 'none'));
  const { busy, reads } = await measure();
  console.log(`hidden: ${reads} details sent, target 0; busy ${busy} ms a second`);
}

/** If the prompt waited for a diagram, it would be late when the diagram's code is. */
async function measurePrompt(browser: Browser, origin: string): Promise<void> {
  const visit = async (isLate: boolean): Promise<number> => {
    const context = await browser.newContext(windowOptions);
    await context.route(diagramCode, (route) => (isLate ? undefined : route.continue()));
    const page = await context.newPage();
    const time = await timeToPrompt(page, origin + lessonPath, () =>
      page.goto(origin + lessonPath, { waitUntil: 'commit' }),
    );
    await context.close();
    return time;
  };
  const [usual, late]: [number[], number[]] = [[], []];
  for (let i = 0; i < visits; i++) {
    usual.push(await visit(false));
    late.push(await visit(true));
  }
  console.log(
    `first prompt if the diagram never arrives: ratio ${(median(late) / median(usual)).toFixed(2)}, target 1`,
  );
}

const { executablePath, args } = await findBrowser();
const server = await serveDist();
const browser = await chromium.launch({ executablePath, args: [...args] });
try {
  await measurePrompt(browser, server.origin);
  await measureFrames(await browser.newPage(windowOptions), server.origin);
} finally {
  await browser.close();
  server.close();
}
