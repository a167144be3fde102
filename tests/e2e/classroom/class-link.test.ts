import { expect } from '@playwright/test';
import { violations } from '../../axe.ts';
import { sharingWords } from '../../../src/ui/words/sections.ts';
import { planWords } from '../../../src/features/plans/words/index.ts';
import { classWords } from '../../../src/features/classroom/words/index.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { readLesson } from '../../content.ts';

const jobs = await readLesson('jobs');

const w = classWords.en;
const plan = planWords.en;

test('without a server, a class link prepares the lab, and the board checks what is handed in', async ({
  page,
  browser,
}) => {
  await page.goto('/en/teach/');
  await expect(page.getByText(w.noServer)).toBeVisible();
  await page.getByRole('combobox', { name: w.lesson }).selectOption('service-modes');
  await page.getByRole('textbox', { name: w.hints }).fill('Read the MODE column.');
  await page.getByRole('textbox', { name: w.files }).fill('/root/note\nfrom your teacher');
  await page.getByRole('combobox', { name: w.steps }).selectOption('1');
  const link = await page.getByRole('textbox', { name: w.link }).inputValue();
  expect(await violations(page)).toEqual([]);

  const learner = await (await browser.newContext()).newPage();
  await learner.goto(link);
  const manager = new HostTerminal(learner, 'swarm-manager');
  await manager.enter();
  expect(await manager.output('cat note')).toBe('from your teacher');
  await manager.run('docker service create --name myweb --replicas 2 nginx');
  await expect(learner.getByText(en.stepClosed)).toBeVisible();
  await learner.getByRole('link', { name: en.toOtherLabel }).click();
  await expect(learner).toHaveURL(link.replace('/en/', '/ko/'));
  await learner.getByRole('link', { name: ko.toOtherLabel }).click();
  await expect(learner).toHaveURL(link);
  await manager.expectPrompt();
  await learner.getByRole('button', { name: en.shareLab }).click();
  const dialog = learner.getByRole('dialog', { name: sharingWords.en.title });
  await dialog.getByText(w.handIn).click();
  const code = await dialog.getByRole('textbox', { name: w.handInCode }).inputValue();
  await dialog.getByRole('textbox', { name: w.handInName }).fill('Dan');
  const saving = learner.waitForEvent('download');
  await dialog.getByRole('button', { name: w.handInFile }).click();
  const file = await (await saving).path();

  await page.goto('/en/board/');
  await page.getByLabel(w.drop).setInputFiles(file);
  const row = page.getByRole('row', { name: /Dan/ });
  await expect(row).toContainText(w.checked);
  await expect(row.getByRole('cell', { name: w.solved })).toHaveCount(1);
  await page.getByRole('textbox', { name: w.chat }).fill(`10:31 From Eve to Everyone: ${code}`);
  await page.getByRole('button', { name: w.codes }).click();
  await expect(page.getByRole('row', { name: /Eve/ })).toContainText(w.codeOnly);
  expect(await violations(page)).toEqual([]);
});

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
  await expect(page.locator('.step[data-now] h2')).toHaveText(first!);
  await page.keyboard.press('PageDown');
  await shown(second!);
  await noted(second!);
  await expect(notes.locator('.next-slide')).toContainText(third!);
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
