/*
 * `node bench/offline.ts`: how long another lesson takes from navigation until its shell answers, on a line of 400 kbit/s
 * and 400 ms once the offline download has finished, compared with the same on localhost. Both browsers have a profile on
 * disk and have seen one lesson; they take turns, so only the ratio means something on a machine that others use. The
 * target is measured against localhost without a service worker, so that the service worker's own cost counts.
 *
 * `--runs 15` takes medians of 15 lessons instead of 9.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { chromium, type Page } from '@playwright/test';
import { lessons } from '../src/course/loaders.ts';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { serveDist } from '../scripts/browser/dist-server.ts';
import { lessonPath, timeToPrompt } from '../scripts/size/first-load.ts';
import { median } from './measure.ts';

const target = 1.2;
/** Bytes per millisecond, and milliseconds for a round trip. */
const [bandwidth, latency] = [50, 400];
/** Milliseconds in which a page finishes what it does after its prompt. */
const rest = 2000;

/**
 * A line to a port of this machine that can be made slow. The browser's own throttling would not apply to all requests
 * of workers.
 */
async function lineTo(port: number): Promise<{ origin: string; slowDown: () => void; close: () => void }> {
  let isSlow = false;
  /** When all connections together have sent what they have so far. */
  let freeAt = 0;
  const pass = (from: Socket, to: Socket): void => {
    let sent = Promise.resolve();
    const send = (bytes: number, act: () => void): void => {
      if (isSlow) freeAt = Math.max(freeAt, performance.now()) + bytes / bandwidth;
      const arrives = isSlow && new Promise((go) => setTimeout(go, freeAt + latency / 2 - performance.now()));
      sent = sent.then(() => arrives).then(act);
    };
    from.on('data', (data) => send(data.length, () => to.write(data)));
    from.on('close', () => send(0, () => to.end()));
    from.on('error', () => to.destroy());
  };
  const server = createServer({ noDelay: true }, (browser) => {
    const site = connect({ port, host: '127.0.0.1', noDelay: true });
    pass(browser, site);
    pass(site, browser);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return { origin, slowDown: () => (isSlow = true), close: () => server.close() };
}

const { values } = parseArgs({ options: { runs: { type: 'string' } } });
const runs = Number(values.runs ?? 9);
const others = Object.keys(lessons).filter((id) => !lessonPath.includes(`/${id}/`));

const { executablePath, args } = await findBrowser();
const server = await serveDist();
const line = await lineTo(Number(new URL(server.origin).port));
const profiles = mkdtempSync(join(tmpdir(), 'swarmbox-bench-'));

async function visitor(origin: string, serviceWorkers: 'allow' | 'block'): Promise<Page> {
  const options = { executablePath, args: [...args], serviceWorkers };
  const context = await chromium.launchPersistentContext(join(profiles, serviceWorkers), options);
  const page = await context.newPage();
  await page.goto(origin + lessonPath);
  const state = serviceWorkers === 'allow' ? 'complete' : 'unavailable';
  await page.locator(`html[data-offline="${state}"]`).waitFor({ timeout: 300_000 });
  return page;
}

async function open(page: Page, origin: string, lesson: string): Promise<number> {
  const shell = await timeToPrompt(page, `${origin}/ko/${lesson}/`);
  await page.waitForTimeout(rest);
  // A running lab would take time from the other browser.
  await page.goto(`${origin}/ko/glossary/`);
  await page.waitForTimeout(rest);
  return shell;
}

const [local, remote] = [await visitor(server.origin, 'block'), await visitor(line.origin, 'allow')];
try {
  line.slowDown();
  const times: { local: number; slow: number }[] = [];
  for (let run = 0; run < runs; run++) {
    const lesson = others[run % others.length]!;
    times.push({ local: await open(local, server.origin, lesson), slow: await open(remote, line.origin, lesson) });
  }
  const ratios = times.map(({ local, slow }) => slow / local).sort((a, b) => a - b);
  const ratio = median(ratios);
  console.log(
    `another lesson until its shell answers: slow line ${median(times.map(({ slow }) => slow)).toFixed(0)} ms, ` +
      `localhost ${median(times.map(({ local }) => local)).toFixed(0)} ms, ` +
      `ratio ${ratio.toFixed(2)} (${ratios.map((each) => each.toFixed(1)).join(' ')}), ` +
      `target ${target}${ratio > target ? ', MISSED' : ''}`,
  );
} finally {
  await Promise.all([local, remote].map((page) => page.context().close()));
  line.close();
  server.close();
  rmSync(profiles, { recursive: true, force: true });
}
