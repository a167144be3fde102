import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { violations } from '../../support/axe.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

/** Lets a minute pass on the lab's clock, and waits until it has either moved on or come to rest. */
async function waitAMinute(page: Page): Promise<void> {
  const until = await page.evaluate(() => {
    const { lab } = document.labPage!;
    const time = lab.run!.now + 60_000_000;
    lab.advanceTo(time);
    return time;
  });
  await page.waitForFunction((time) => {
    const { lab } = document.labPage!;
    return lab.run!.now >= time + (lab.isResting ? 0 : 1_000_000);
  }, until);
}

test('a settled lab rests until the next key, unless the learner keeps it running', async ({ page }) => {
  await page.goto('/en/service-modes/');
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.expectPrompt();
  const sign = page.getByRole('button', { name: en.resting });
  // The step's checks may keep the clock running for a moment, and say so only after the first minute.
  const letRest = async (): Promise<void> => {
    await waitAMinute(page);
    await expect.poll(() => waitAMinute(page).then(() => sign.isVisible())).toBe(true);
  };
  await letRest();
  expect(await violations(page, { within: '.resting' })).toEqual([]);

  expect(await terminal.output('echo awake')).toContain('awake');
  await expect(sign).toHaveCount(0);
  const box = await page.locator('.screens').boundingBox();
  await letRest();
  expect(await page.locator('.screens').boundingBox()).toEqual(box);
  await expect(sign.getByText(en.keepRunning)).toBeInViewport({ ratio: 1 });
  await sign.press('Enter');
  await expect(page.locator('.screens :focus')).toBeAttached();
  await waitAMinute(page);
  await expect(sign).toHaveCount(0);
});
