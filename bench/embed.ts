import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Browser } from '@playwright/test';
import type { DistServer } from '../scripts/browser/dist-server.ts';

/** The lesson of which the normal page is measured too. */
const path = '/embed/v1/ko/service-modes/';

/** The start of an embedded lab in a new browser profile. */
export interface EmbedStart {
  /** Milliseconds from pressing its button to its prompt. */
  readonly time: number;
  /** KB after gzip: loaded before the button is pressed, and from then until the prompt. */
  readonly before: number;
  readonly after: number;
}

/** @param pause milliseconds until the button is pressed */
export async function startEmbed(browser: Browser, server: DistServer, pause: number): Promise<EmbedStart> {
  const context = await browser.newContext();
  const page = await context.newPage();
  let loaded = 0;
  page.on('response', (response) => {
    const file = new URL(response.url()).pathname.replace(/\/$/, '/index.html');
    if (response.url().startsWith('http')) loaded += gzipSync(readFileSync(`dist${file}`)).length / 1000;
  });
  await page.goto(server.origin + path, { waitUntil: 'networkidle' });
  await page.waitForTimeout(pause);
  const before = loaded;
  const time = await page.evaluate(
    () =>
      new Promise<number>((resolve) => {
        const start = performance.now();
        document.getElementById('run')!.click();
        const look = (): void => {
          if (document.querySelector('.xterm-rows')?.textContent.includes('root@')) resolve(performance.now() - start);
          else requestAnimationFrame(look);
        };
        look();
      }),
  );
  await context.close();
  return { time, before, after: loaded - before };
}
