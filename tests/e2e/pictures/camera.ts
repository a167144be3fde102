import { fileURLToPath } from 'node:url';
import { expect, type LaunchOptions, type Page, type PlaywrightTestOptions } from '@playwright/test';
import sharp from 'sharp';
import type { SavedLab } from '../../../src/client/storage/saved-lab.ts';
import { finish } from '../../../src/course/prove/prove.ts';
import { localLabFor } from '../../../src/lessons/run/outputs.ts';
import { walkthroughTo } from '../../../src/lessons/run/walkthrough.ts';
import { readLesson } from '../../support/content.ts';
import { now } from '../classroom/staged-class.ts';
import { labTime } from '../fixtures.ts';
import type { View } from './views.ts';

/** Makes a browser draw text in the same way on every machine. */
export const withOwnFonts = (options: LaunchOptions): LaunchOptions => ({
  ...options,
  args: [...(options.args ?? []), '--font-render-hinting=none', '--disable-lcd-text'],
  env: { ...process.env, FONTCONFIG_FILE: fileURLToPath(new URL('fonts.conf', import.meta.url)) },
});

export const optionsFor = ({ isPhone, isDark }: View): Partial<PlaywrightTestOptions> => ({
  viewport: isPhone ? { width: 360, height: 740 } : { width: 1280, height: 720 },
  hasTouch: isPhone ?? false,
  colorScheme: isDark ? 'dark' : 'light',
  timezoneId: 'UTC',
  contextOptions: { reducedMotion: 'reduce' },
});

async function replayTo(page: Page, [id, step]: NonNullable<View['lab']>): Promise<void> {
  const lesson = await readLesson(id);
  const local = localLabFor(lesson);
  await finish(local.run(walkthroughTo(lesson, step, local.view)));
  await page.waitForFunction(() => document.labPage?.lab.isReady, undefined, labTime);
  const saved = JSON.stringify({ ...local.lab.script(), now: local.lab.now });
  await page.evaluate((text) => document.labPage!.lab.show(JSON.parse(text) as SavedLab), saved);
}

/** Opens a view with the date and the lab's clock stopped, and waits until it's complete. */
export async function openView(page: Page, { path, lab, shows, stage, act }: View): Promise<void> {
  await page.clock.setFixedTime(now);
  // A lab's clock stands still in a hidden tab, from its first moment and in embeds too.
  await page.addInitScript(() => Object.defineProperty(document, 'hidden', { value: true }));
  await stage?.(page);
  await page.goto(path);
  if (lab) await replayTo(page, lab);
  await act?.(page);
  await expect(page.locator(shows).first()).toBeAttached();
  // Until a step has been prepared, the page draws a recording of it, which may be of another moment.
  await expect.poll(() => page.evaluate(() => document.labPage?.lab.phase.is ?? 'live'), labTime).toBe('live');
  await expect(page.locator('html')).not.toContainClass('starting');
  await page.mouse.move(0, 0);
}

async function screenshot(page: Page, { part }: View): Promise<Buffer> {
  await page.evaluate(() => document.fonts.ready);
  // A poster's download size changes with the code.
  const style = '#cost { visibility: hidden }';
  return (part ? page.locator(part) : page).screenshot({ animations: 'disabled', style });
}

/**
 * A picture of a view that has stopped changing. It has half the size, which averages out how a browser smooths edges,
 * and few colors, which keeps its file small.
 */
export async function pictureOf(page: Page, view: View): Promise<Buffer> {
  let [before, latest]: [Buffer | undefined, Buffer] = [undefined, await screenshot(page, view)];
  while (!before?.equals(latest)) [before, latest] = [latest, await screenshot(page, view)];
  const { width } = await sharp(latest).metadata();
  return sharp(latest)
    .resize(Math.round(width / 2))
    .png({ palette: true, colors: 128, dither: 0, effort: 1 })
    .toBuffer();
}
