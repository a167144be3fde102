import { expect } from '@playwright/test';
import { review } from '../../../src/features/review/words/en/review.ts';
import { setDay, test } from '../fixtures.ts';
import { forwardButton, readToEnd } from '../goal-dock.ts';
import { HostTerminal, repairFault } from '../host-terminal.ts';

test('a finished lesson comes back for review with other names, which leaves the lesson as it was', async ({
  page,
}) => {
  const manager = new HostTerminal(page, 'swarm-manager');
  const solve = async (everywhere: string, replicated: string, replicas: number): Promise<void> => {
    await manager.expectPrompt();
    await repairFault(page, manager);
    const services = await manager.output("docker service ls --format '{{.Name}} {{.Replicas}}'");
    expect(services).toContain(`${everywhere} 4/4`);
    expect(services).toContain(`${replicated} ${replicas}/${replicas}`);
    await expect(page.locator('.lesson-text_ending')).toBeVisible();
  };
  const progress = () => page.evaluate(() => localStorage.getItem('swarmbox:progress:service-modes'));
  const due = page.locator('.front-page_review-due');

  await setDay(page, '2027-01-13');
  await page.goto('/en/service-modes/#three-owners');
  await solve('agent', 'api', 5);
  await manager.run('echo in the lesson');
  await page.goto('/en/');
  await expect(due).toHaveText('Nothing is due today. Your next task is due in 2 days.');
  const before = await progress();
  expect(before).toContain('solved');

  await setDay(page, '2027-01-15');
  await page.reload();
  await expect(due).toHaveText('You have 1 task to practice today.');
  await due.click();
  await page.getByRole('link', { name: review.start }).first().press('Enter');
  await manager.expectPrompt();
  // As in a lesson, nothing comes after the goal.
  await expect(page.locator('.lesson-text_step > :last-child .goal_goal')).toBeVisible();
  await page.getByRole('button', { name: 'Hint' }).click();
  await solve('monitor', 'orders', 7);
  await expect(page.locator('.lesson-text_ending')).toContainText('this task will come back tomorrow');
  await readToEnd(page);
  await expect(forwardButton(page)).toHaveAccessibleName(review.back);
  await forwardButton(page).click();
  await expect(page.locator('.practice_tasks > li').first()).toContainText(review.done);

  await page.goto('/en/review/service-modes/');
  await expect(page.locator('.lesson-text_step')).toContainText('it takes six copies');
  await expect(page.locator('.dock_dock')).toContainText('Find which of probe, search and mailer');

  await page.goto('/en/');
  await expect(due).toHaveText("You're done for today. Your next task is due tomorrow.");

  expect(await progress()).toBe(before);
  await page.goto('/en/service-modes/');
  await expect.poll(() => manager.text()).toContain('echo in the lesson');
});
