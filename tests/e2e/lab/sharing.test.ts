import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { violations } from '../../support/axe.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { secretWords } from '../../../src/ui/words/sections/secret.ts';
import { sharingWords } from '../../../src/ui/words/sections/sharing.ts';
import { playgroundWords } from '../../../src/features/playground/words/index.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';
import { pressInLabMenu } from '../lab-menus.ts';
import { expectStored } from '../stored-labs.ts';

const w = sharingWords.en;

test('a lab is shared by a link, opened after a question, and continues from its last state', async ({
  page,
  browser,
}) => {
  const manager = await openLesson(page);
  await manager.enter();
  await manager.run('docker service create -d --name shop --replicas 2 nginx');
  await manager.run('echo "안녕" > note');
  await pressInLabMenu(page, en.shareLab);
  const dialog = page.getByRole('dialog', { name: w.title });
  await expect(dialog.locator('mark')).toHaveText(['안녕']);
  await expect(dialog.getByRole('textbox')).toBeHidden();
  expect(await violations(page, { within: 'dialog' })).toEqual([]);
  await dialog.getByRole('radio', { name: secretWords.en.confirm }).check();
  // A value is asked about once.
  await dialog.getByRole('button', { name: w.close }).click();
  await pressInLabMenu(page, en.shareLab);
  await expect(dialog.getByRole('textbox')).toHaveValue(/\/en\/lab\/#1[\w-]+$/);
  expect(await violations(page, { within: 'dialog' })).toEqual([]);
  await expect(dialog.getByRole('radio')).toHaveCount(0);
  const link = await dialog.getByRole('textbox').inputValue();
  // The moment before the note was written.
  await dialog.getByRole('combobox').selectOption({ index: 1 });
  await expect(dialog.getByRole('textbox')).not.toHaveValue(link);
  await expect(dialog.getByRole('textbox')).toHaveValue(/#1[\w-]+$/);
  const earlier = await dialog.getByRole('textbox').inputValue();
  const saving = page.waitForEvent('download');
  await dialog.getByRole('button', { name: w.file }).click();
  const file = await (await saving).path();
  expect(readFileSync(file, 'utf8')).toBe(earlier);

  const friend = await (await browser.newContext()).newPage();
  const workers: string[] = [];
  friend.on('worker', (worker) => workers.push(worker.url()));
  await friend.goto(link);
  await expect(friend.getByRole('heading', { name: w.found })).toBeVisible();
  await expect(friend.getByRole('group', { name: w.poster })).toContainText('Leader');
  expect(await violations(friend)).toEqual([]);
  expect(workers).toEqual([]);
  await friend.getByRole('button', { name: w.open }).click();
  const theirs = new HostTerminal(friend, 'swarm-manager');
  await theirs.enter();
  expect(await theirs.output('cat note; docker service ls --format "{{.Name}}"')).toBe('안녕\nshop');
  // The tasks may still have been starting when the lab was shared.
  await expect.poll(() => theirs.output('docker service ls --format "{{.Replicas}}"'), labTime).toBe('2/2');
  await theirs.run('echo mine > note');
  await expectStored(friend, 'echo mine > note');
  // After a reload, the lab opens without a question.
  await friend.reload();
  await theirs.enter();
  expect(await theirs.output('cat note')).toBe('mine');

  await friend.goto('/en/lab/');
  await friend.getByLabel(playgroundWords.en.openFile).setInputFiles(file);
  await friend.getByRole('button', { name: w.open }).click();
  await theirs.enter();
  expect(await theirs.output('cat note')).toContain('No such file');
  await friend.context().close();
});

test('a truncated link is reported, and a new lab starts anyway', { tag: '@full' }, async ({ page }) => {
  await page.goto('/ko/lab/#1eJyrVkrLz1eyUkpKLFKqBQAdegQ0');
  await expect(page.getByRole('alert')).toHaveText(sharingWords.ko.faults.damaged);
  await page.getByRole('link', { name: playgroundWords.ko.startingPoints['M3+2'].name }).click();
  await expect(page.getByRole('alert')).toBeHidden();
  const last = new HostTerminal(page, 'swarm-manager3');
  await last.enter();
  expect(await last.output(`docker node ls --format '{{.Hostname}}' | wc -l`)).toBe('5');
  await expect(page.getByRole('region', { name: ko.lab })).toBeVisible();
});
