import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { test } from '../fixtures.ts';
import { chooseInDock, dockOf } from '../goal-dock.ts';
import { HostTerminal } from '../host-terminal.ts';
import { pressInLabMenu } from '../lab-menus.ts';

/* What a lesson's page keeps in sight, and what it leaves out. */

/** The visible texts that are smaller than 12 px. */
const smallTexts = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const found: string[] = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { parentElement, textContent } = walker.currentNode;
      const isSmall = parseFloat(getComputedStyle(parentElement!).fontSize) < 12;
      if (isSmall && textContent!.trim() !== '' && parentElement!.checkVisibility()) found.push(textContent!);
    }
    return found;
  });

test('the goal is in sight, and controls appear with their steps or with the switch', async ({ page }) => {
  // Undoes the fixture's setting, once.
  await page.addInitScript(() => {
    if (sessionStorage.getItem('visited') === null) localStorage.removeItem('swarmbox:all-controls');
    sessionStorage.setItem('visited', 'yes');
  });
  await page.goto('/en/first-swarm/');
  await new HostTerminal(page, 'swarm-manager').expectPrompt();
  await expect(dockOf(page)).toBeInViewport({ ratio: 0.99 });
  await expect(dockOf(page)).toContainText('swarm-manager');
  const power = page.getByRole('button', { name: 'Power off swarm-worker1' });
  const editor = page.getByRole('tab', { name: en.editor });
  await expect(page.getByRole('group', { name: 'swarm-worker1', exact: true })).toContainText(en.notInSwarm);
  await expect(power).toBeHidden();
  await expect(editor).toBeHidden();
  await pressInLabMenu(page, en.allControls);
  await expect(power).toBeVisible();
  await expect(editor).toBeVisible();
  expect(await smallTexts(page)).toEqual([]);
  await pressInLabMenu(page, en.allControls);
  await page.reload();
  await page.evaluate(() => (location.hash = '#power-off'));
  await expect(power).toBeVisible();
  await expect(editor).toBeHidden();
});

for (const size of [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
])
  test(`a wrong prediction is corrected before the next step: ${size.width} × ${size.height}`, async ({ page }) => {
    await page.setViewportSize(size);
    await page.goto('/en/first-swarm/#requests');
    const step = page.locator('[data-step="requests"]');
    await step.locator('.goal_quiz label').last().click();
    await step.getByRole('button', { name: en.run, exact: true }).first().click();
    await expect(step.locator('.goal_goal')).toHaveClass(/_met\b/);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    if (size.width < 900) await page.getByRole('button', { name: en.forward.explanation }).click();
    await expect(step.getByText(en.verdict.wrong)).toBeInViewport({ ratio: 1 });
    await expect(step.locator('.goal_verdict .goal_because')).toBeInViewport({ ratio: 1 });
    await expect(step.locator('.goal_quiz label').last()).toHaveClass(/_bad\b/);
    await expect(step.locator('.goal_quiz label').first()).toContainText(en.answer);
    // A prediction isn't graded as a question is.
    await expect(step.getByRole('region', { name: en.predict }).getByText(en.wrong)).toHaveCount(0);
    await expect(step.locator('.lesson-text_afterwards > :first-child')).toBeInViewport();
    expect(await smallTexts(page)).toEqual([]);
  });

test('a step opens on the terminal of its first command, with the cluster in front of the editor', async ({ page }) => {
  await page.goto('/en/first-swarm/#join-one');
  const selected = (name: string) => page.getByRole('tab', { name, exact: true, selected: true });
  await expect(selected('swarm-worker1')).toBeVisible();
  await new HostTerminal(page, 'swarm-worker1').expectPrompt();
  await page.getByRole('tab', { name: en.editor }).click();
  await chooseInDock(page, en.back);
  await expect(selected('swarm-manager')).toBeVisible();
  await expect(selected(en.cluster)).toBeVisible();
});

test('in a short window, notices leave the terminal ten rows', async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' }));
  await page.setViewportSize({ width: 1024, height: 730 });
  await page.goto('/en/first-swarm/');
  await page.getByRole('button', { name: en.run, exact: true }).click();
  const manager = new HostTerminal(page, 'swarm-manager');
  await expect(dockOf(page)).toContainText(en.goalMet);
  await manager.enter();
  await manager.run('dokcer ps');
  await expect(page.locator('.work_lower > .notice_notice')).toHaveCount(2);
  await expect
    .poll(() => page.locator('.terminal_screen:not([hidden]) .xterm-rows > div').count())
    .toBeGreaterThanOrEqual(10);
  await expect(page.locator('.time_time')).toBeInViewport({ ratio: 0.99 });
});

test('a step opens on the host of a task that its set-up starts', async ({ page }) => {
  await page.goto('/en/network-faults/');
  await expect(page.getByRole('tab', { name: 'swarm-worker1', exact: true, selected: true })).toBeVisible();
});
