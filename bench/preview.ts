/*
 * `node bench/preview.ts`: the time from saving a file of the sample course until `swarmbox dev` shows the change in
 * Chromium, beside a plain reload of the same page. Run `npm run build` first.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { chromium } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';

const rounds = 7;
const course = mkdtempSync(join(tmpdir(), 'swarmbox-preview-'));
cpSync('examples', course, { recursive: true });
const server = spawn(process.execPath, ['scripts/swarmbox.mjs', 'dev', course, '--port', '0']);
const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args: [...args] });

const text = join(course, 'non-root/en.mdx');
try {
  const [line] = (await once(createInterface(server.stdout), 'line')) as [string];
  const page = await browser.newPage();
  await page.goto(`${/http\S+/.exec(line)![0]}/en/non-root/`);

  /** The median milliseconds from an action until the next version of the page shows its step. */
  async function measure(act: (round: number) => unknown): Promise<number> {
    const times: number[] = [];
    for (let round = 0; round < rounds; round++) {
      await page.locator('html[data-prompt]').waitFor();
      const loaded = page.waitForEvent('domcontentloaded');
      const start = performance.now();
      act(round);
      await loaded;
      await page.locator('.lesson-text_step[data-now] h2').waitFor();
      times.push(performance.now() - start);
    }
    return times.sort((a, b) => a - b)[rounds >> 1]!;
  }

  const reload = await measure(() => page.reload());
  const changes = {
    'a change to the text': () => writeFileSync(text, readFileSync(text, 'utf8').replace('<Goal>', '<Goal>Now. ')),
    'a change to the lab': (round: number) =>
      // A new file on a host changes the set-up, so the lesson's outputs are recorded again.
      writeFileSync(join(course, 'non-root/files/note.txt'), String(round)),
  };
  console.log(`a reload: ${reload.toFixed(0)} ms`);
  for (const [name, change] of Object.entries(changes)) {
    const time = await measure(change);
    console.log(`${name}: ${time.toFixed(0)} ms, ${(time / reload).toFixed(1)} times a reload`);
  }
} finally {
  await browser.close();
  server.kill();
  rmSync(course, { recursive: true });
}
