import { expect } from '@playwright/test';
import { violations } from '../../support/axe.ts';
import { secretWords } from '../../../src/ui/words/sections/secret.ts';
import { sharingWords } from '../../../src/ui/words/sections/sharing.ts';
import { classWords } from '../../../src/features/classroom/words/index.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { test } from '../fixtures.ts';
import { forwardButton, readToEnd } from '../goal-dock.ts';
import { HostTerminal } from '../host-terminal.ts';
import { pressInLabMenu } from '../lab-menus.ts';

const w = classWords.en;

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
  await page.getByRole('radio', { name: secretWords.en.confirm }).check();
  const link = await page.getByRole('textbox', { name: w.link }).inputValue();
  expect(await violations(page)).toEqual([]);

  const learner = await (await browser.newContext()).newPage();
  await learner.goto(link);
  const manager = new HostTerminal(learner, 'swarm-manager');
  await manager.enter();
  expect(await manager.output('cat note')).toBe('from your teacher');
  await manager.run('docker service create --name myweb --replicas 2 -p 80:80 nginx');
  await readToEnd(learner);
  await expect(learner.getByText(en.stepClosed)).toBeVisible();
  await expect(forwardButton(learner)).toBeDisabled();
  await learner.getByRole('link', { name: en.toOtherLabel }).click();
  await expect(learner).toHaveURL(link.replace('/en/', '/ko/'));
  await learner.getByRole('link', { name: ko.toOtherLabel }).click();
  await expect(learner).toHaveURL(link);
  await manager.expectPrompt();
  await pressInLabMenu(learner, en.shareLab);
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
