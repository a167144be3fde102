import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { violations } from '../../support/axe.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

/** Lets an hour and a half pass on the lab's clock, and waits until it has either moved on or come to rest. */
async function spendBudget(page: Page): Promise<void> {
  const until = await page.evaluate(() => {
    const { lab } = document.labPage!;
    const time = lab.run!.now + 5_400_000_000;
    lab.advanceTo(time);
    return time;
  });
  await page.waitForFunction((time) => {
    const { lab } = document.labPage!;
    return lab.run!.now >= time + (lab.isResting ? 0 : 1_000_000);
  }, until);
}

test('a lab rests until the next key and then says for how long, unless the learner keeps it running', async ({
  page,
}) => {
  await page.goto('/en/service-modes/');
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.expectPrompt();
  const sign = page.getByRole('button', { name: en.resting });
  const letRest = async (): Promise<void> => {
    await spendBudget(page);
    await expect(sign).toBeVisible();
  };
  const box = await page.locator('.terminal_screens').boundingBox();
  await letRest();
  expect(await page.locator('.terminal_screens').boundingBox()).toEqual(box);
  expect(await violations(page, { within: '.terminal_resting' })).toEqual([]);

  await page.clock.setFixedTime(Date.now() + 10 * 60_000);
  expect(await terminal.output('echo awake')).toContain('awake');
  await expect(sign).toHaveCount(0);
  const notice = page.getByText('The clock rested for 10 minutes.');
  await expect(notice).toBeVisible();
  await terminal.output('echo again');
  await expect(notice).toHaveCount(0);

  await letRest();
  await expect(sign.getByText(en.keepRunning)).toBeInViewport({ ratio: 1 });
  await sign.press('Enter');
  await expect(page.locator('.terminal_screens :focus')).toBeAttached();
  await spendBudget(page);
  await expect(sign).toHaveCount(0);
});
