import { expect } from '@playwright/test';
import { planWords } from '../../../src/features/plans/words/index.ts';
import { violations } from '../../support/axe.ts';
import { readLesson } from '../../support/content.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

const plan = planWords.en;
const [jobs, failure, stacks] = [
  await readLesson('jobs'),
  await readLesson('node-failure'),
  await readLesson('stacks'),
];

test('keys turn the slides of a lesson, and the teacher’s window follows and turns them too', async ({ page }) => {
  await page.goto('/en/jobs/?slides');
  const opening = page.waitForEvent('popup');
  await page.getByRole('link', { name: plan.window }).click();
  const notes = await opening;
  const [first, second, third] = jobs.steps.map(({ title }) => title.en);
  const noted = (title: string): Promise<void> =>
    expect(notes.getByRole('heading', { name: title, exact: true, level: 2 }).first()).toBeVisible();
  const shown = (title: string): Promise<void> =>
    expect(page.getByRole('heading', { name: title, exact: true })).toBeVisible();
  await noted(first!);
  // A step that is longer than the screen has several pages.
  const more = page.getByRole('button', { name: plan.more });
  const text = page.locator('#text');
  await expect(more).toBeVisible();
  const toLastPage = async (): Promise<void> => {
    while (await text.evaluate((pane) => pane.scrollHeight - pane.scrollTop - pane.clientHeight > 28))
      await page.keyboard.press('PageDown');
    await expect(more).toBeHidden();
  };
  await toLastPage();
  await expect(page.locator('.lesson-text_step[data-now] h2')).toHaveText(first!);
  await page.keyboard.press('PageDown');
  await shown(second!);
  await noted(second!);
  await expect(notes.locator('.plans_next-slide')).toContainText(third!);
  expect(await violations(notes)).toEqual([]);
  await toLastPage();
  await notes.getByRole('button', { name: plan.next, exact: true }).click();
  await shown(third!);
  await notes.keyboard.press('ArrowLeft');
  await shown(second!);
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.enter();
  await page.keyboard.press('ArrowRight');
  await shown(second!);
});

test('a command that doesn’t fit on a slide waits for the next one', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('/en/first-swarm/?slides');
  await expect(page.getByRole('button', { name: plan.more })).toBeVisible();
  const command = page.locator('.lesson-text_step[data-now] .command-block_cmd').first();
  const [box, text] = [(await command.boundingBox())!, (await page.locator('#text').boundingBox())!];
  const belowMiddle = text.y + text.height - (box.y + box.height / 2);
  await page.setViewportSize({ width: 1280, height: Math.round(720 - belowMiddle) });
  await expect(command).toHaveCSS('opacity', '0');
  await page.keyboard.press('PageDown');
  await expect(command).toHaveCSS('opacity', '1');
  await expect(command).toBeInViewport({ ratio: 0.99 });
});

test('a booklet has the chosen handouts in their order, and the answers apart', { tag: '@full' }, async ({ page }) => {
  await page.goto(`/en/teach/handouts/?lessons=${stacks.id},${failure.id}`);
  await expect(page.locator('.plans_handouts h2:visible')).toContainText([stacks.title.en, failure.title.en]);
  await expect(page.locator('.plans_handouts .sharing_qr:visible')).toHaveCount(2);
  await expect(page.getByText(plan.onlyHere)).toBeVisible();
  await expect(page.locator('.plans_handouts .recall_recalled')).toHaveCount(0);
  await expect(page.locator('.plans_question-sheet h3:visible')).toContainText([stacks.title.en, failure.title.en]);
  await expect(page.locator('.plans_answer-key h3:visible')).toHaveCount(2);
  expect(await violations(page)).toEqual([]);
  await page.getByRole('checkbox', { name: plan.withAnswers }).uncheck();
  await expect(page.locator('.plans_answer-key')).toBeHidden();
});
