import { readFileSync } from 'node:fs';
import { expect, type Locator } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { kitWords } from '../../../src/features/laptop-kit/words/index.ts';
import { violations } from '../../support/axe.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { haveSolved } from '../stored-progress.ts';

const w = kitWords.en;

test('a finished lesson says how to repeat it on the kit, and leads to its files', async ({ page, context }) => {
  const downloaded = async (link: Locator): Promise<Buffer> => {
    const [download] = await Promise.all([page.waitForEvent('download'), link.click()]);
    return readFileSync(await download.path());
  };
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await haveSolved(page, ['stacks']);
  await page.goto('/en/stacks/');
  await new HostTerminal(page, 'swarm-manager').expectPrompt();

  const section = page.locator('.kit_kit-ending');
  const command = 'docker compose exec swarm-manager bash /lessons/stacks/setup.sh';
  const block = section.locator('.command-block_cmd', { hasText: command });
  await expect(block).toBeHidden();
  await section.getByText(w.summary).press('Enter');
  await block.getByRole('button').press('Enter');
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(command);
  await expect(section).toContainText('/lessons/stacks/steps/drift/setup.sh');
  expect(await violations(page, { within: '.work_work > main' })).toEqual([]);

  const script = String(await downloaded(section.getByRole('link', { name: 'Download setup.sh' })));
  await section.getByRole('link', { name: 'setup.sh', exact: true }).click();
  await expect(page.locator('.kit_kit-file:target pre')).toHaveText(script);
  await page.getByRole('link', { name: w.getKit }).click();
  const zipped = unzipSync(await downloaded(page.getByRole('link', { name: 'swarmbox-kit.zip' })));
  expect(strFromU8(zipped['swarmbox-kit/lessons/stacks/setup.sh']!)).toBe(script);
});

test("a lesson's page for the kit has its whole text, with each step's own set-up", async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('/en/real/laptop/placement/');
  const step = page.locator('#spread + .kit_kit-text');
  await expect(step.getByRole('note').first()).toContainText('/lessons/placement/steps/spread/setup.sh');
  await step.locator('.kit_kit-block').first().getByRole('button').click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/^docker /);
  // In the emulator, this explanation waits until its step is solved.
  await expect(page.getByText('The task started even though you didn’t touch the service')).toBeVisible();
  expect(await violations(page, { within: 'main' })).toEqual([]);
});
