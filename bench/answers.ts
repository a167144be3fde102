/*
 * `node bench/answers.ts [LESSON…]`: the time from a click to the painted result, for the first "Why?" of a lab and for an
 * Undo, in turn (median of 5 rounds). The lab is at the lesson's last step, and has run for another five minutes.
 */
import { chromium, type Page } from '@playwright/test';
import { findBrowser } from '../scripts/browser/find-browser.ts';
import { serveDist } from '../scripts/browser/dist-server.ts';
import { readLesson } from '../tests/support/content.ts';
import { HostTerminal } from '../tests/e2e/host-terminal.ts';
import { setSpeed } from '../tests/e2e/lab-menus.ts';
import { median } from './measure.ts';

const named = process.argv.slice(2);
const rounds = 5;
/** Milliseconds in which a learner reads, and the spare labs for both get ready. */
const rest = 10_000;

/** Clicks without pointing first, as a finger does. */
const timed = (page: Page, action: 'why' | 'undo'): Promise<number> =>
  page.evaluate(async (kind) => {
    const isDone = (): boolean => {
      const screen = document.querySelector('.terminal_screen:not([hidden]) .xterm-rows')?.textContent ?? '';
      return kind === 'why'
        ? !!document.querySelector('#why-answer')
        : screen.includes('~#') && !screen.includes('undo-me');
    };
    const began = performance.now();
    document
      .querySelector<HTMLElement>(kind === 'why' ? '.diagram_diagram-caption .why_ask-why' : '.time_time .time_undo')!
      .click();
    do await new Promise(requestAnimationFrame);
    while (!isDone());
    await new Promise((resolve) => setTimeout(resolve));
    return performance.now() - began;
  }, action);

const { executablePath, args } = await findBrowser();
const server = await serveDist();
const browser = await chromium.launch({ executablePath, args: [...args] });
try {
  for (const id of named.length > 0 ? named : ['self-healing', 'placement', 'failed-updates']) {
    const page = await browser.newPage({ serviceWorkers: 'block' });
    await page.goto(`${server.origin}/en/${id}/#${(await readLesson(id)).steps.at(-1)!.id}`);
    const terminal = new HostTerminal(page, 'swarm-manager');
    await page.waitForTimeout(rest);
    await terminal.enter();
    await terminal.run('docker service create -d --name extra nginx');
    await setSpeed(page, 100);
    await page.waitForTimeout(3000);
    await setSpeed(page, 1);
    const [answers, undos]: [number[], number[]] = [[], []];
    for (let round = 0; round < rounds; round++) {
      await terminal.enter();
      await terminal.run('echo undo-me');
      await page.waitForTimeout(rest);
      answers.push(await timed(page, 'why'));
      await page.keyboard.press('Escape');
      await page.waitForTimeout(1000);
      // This also discards the recorded copy, so the next answer is a first one again.
      undos.push(await timed(page, 'undo'));
    }
    const [answer, undo] = [median(answers), median(undos)];
    console.log(
      `${id}: Undo ${undo.toFixed(0)} ms, answer ${answer.toFixed(0)} ms (${(answer / undo).toFixed(2)} × Undo)`,
    );
    await page.close();
  }
} finally {
  await browser.close();
  server.close();
}
