import { expect } from '@playwright/test';
import { lessons } from '../../../src/course/loaders.ts';
import { common as en, finish } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { violations } from '../../support/axe.ts';
import { readLesson } from '../../support/content.ts';
import { test } from '../fixtures.ts';
import { dockOf, forwardButton, goOn, readToEnd } from '../goal-dock.ts';
import { HostTerminal, openLesson, repairFault } from '../host-terminal.ts';
import { haveSolved } from '../stored-progress.ts';

/* The one button of a solved step, and the moments at the end of a lesson, a part and the course. */

test.use({ viewport: { width: 1280, height: 720 } });

test('the text moves on to the command that is left and the explanation, and the button to the next step', async ({
  page,
}) => {
  const manager = await openLesson(page);
  await manager.enter();
  const [dock, button] = [dockOf(page), forwardButton(page)];
  await expect(dock).toContainText('myweb');
  await expect(page.locator('.goal_goal-text:visible')).toHaveCount(0);
  await expect(dock.locator('.goal_checks .goal_no').first()).toBeInViewport({ ratio: 1 });
  // An unmet check says what is wrong in place of its own words.
  await expect(dock.locator('.goal_checks .goal_no').first()).not.toHaveText(/myweb.*myweb/);
  await expect(button).toHaveCount(0);

  await manager.run('docker service create -d --name myweb --replicas 2 -p 80:80 nginx');
  await expect(button).toHaveText(`${en.next}: ${(await readLesson('service-modes')).steps[1]!.title.en}Alt+Enter`);
  await expect(page.locator('main .btn.primary:visible')).toHaveCount(1);
  await expect(dock).toContainText(en.commandLeft);
  // The shortcut gives way to the next step's title.
  await expect(button.locator('.dock_step-title')).toBeInViewport({ ratio: 1 });
  await expect(
    page.locator('.lesson-text_step[data-now] > :is(.command-block_cmd, .blanks_blanks)').nth(1),
  ).toBeInViewport({ ratio: 0.99 });
  await manager.run('docker service ls');
  await expect(page.locator('[data-step="replicated"] > .lesson-text_afterwards > :last-child')).toBeInViewport();
  await expect(manager.screen.locator('textarea')).toBeFocused();
  await button.dblclick();
  await expect(page.locator('[data-step="scale-up"] h2')).toBeInViewport();
});

test('a reload leaves the text at its top, and one press leaves the step', { tag: '@full' }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const manager = await openLesson(page);
  const scrolled = (): Promise<number> => page.locator('#text').evaluate((text) => text.scrollTop);
  await manager.enter();
  await manager.run('docker service create -d --name myweb --replicas 2 -p 80:80 nginx');
  await expect.poll(scrolled).toBeGreaterThan(0);
  await page.locator('#text').evaluate((text) => text.scrollTo({ top: 0 }));
  await page.reload();
  await manager.enter();
  await manager.run('docker service ls');
  expect(await scrolled()).toBe(0);
  await forwardButton(page).click();
  await expect(page.locator('[data-step="scale-up"] h2')).toBeFocused();
});

const firstPart = ['first-swarm', 'services-and-tasks', 'service-modes'];

for (const [milestone, solved, title] of [
  ['lesson', ['service-modes'], fill(finish.titles.lesson, { n: 3 })],
  ['part', firstPart, fill(finish.titles.part, { part: 'Part 1 · First steps' })],
  ['course', Object.keys(lessons), finish.titles.course],
] as const)
  test(`finishing a ${milestone} has a moment of its own`, { tag: '@full' }, async ({ page }) => {
    await haveSolved(page, solved, ['service-modes/three-owners']);
    const manager = await openLesson(page, 'en', '#three-owners');
    await manager.enter();
    const card = page.locator('.finish_finish-card');
    await expect(card).toBeHidden();
    await repairFault(page, manager);
    await readToEnd(page);
    await expect(dockOf(page)).toContainText(en.lessonDone);
    await expect(card.getByRole('heading', { level: 2 })).toHaveText(title);
    await expect(card).toBeInViewport();
    await expect(card.getByRole('link', { name: finish.incident })).toHaveCount(milestone === 'lesson' ? 0 : 1);
    expect(await violations(page, { within: '.work_work > main' })).toEqual([]);
  });

test('lesson 0 earns a hexagon of its own', { tag: '@full' }, async ({ page }) => {
  await haveSolved(page, ['containers']);
  await page.goto(`/en/containers/#${(await readLesson('containers')).steps.at(-1)!.id}`);
  await expect(page.locator('.finish_finish-card .finish_hexagons > span')).toHaveText(['0', '1', '2', '3']);
  await expect(page.locator('.finish_finish-card .finish_hexagons > .finish_done')).toHaveText(['0']);
});

test('a lesson with a skipped step is finished at that step', { tag: '@full' }, async ({ page }) => {
  await haveSolved(page, ['service-modes'], ['service-modes/scale-up']);
  await openLesson(page, 'en', '#three-owners');
  const card = page.locator('.finish_finish-card');
  await expect(card).toContainText(finish.titles.steps);
  await card.getByRole('link').click();
  await expect(dockOf(page)).toContainText(en.startStepFirst.replace(/\.$/, ''));
  await page.getByRole('button', { name: en.bringHere }).click();
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.run('docker service scale -d myweb=4');
  await goOn(page);
  await expect(card).toContainText(fill(finish.titles.lesson, { n: 3 }));
  await expect(forwardButton(page)).toHaveAccessibleName('Project 1');
});
