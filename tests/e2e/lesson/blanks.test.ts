import { expect, type Locator, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { recallWords } from '../../../src/ui/words/sections/recall.ts';
import { violations } from '../../support/axe.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { phone, tab } from '../phone/phone.ts';

const w = recallWords.en;
const blanksIn = (page: Page, step: string): Locator => page.locator(`[data-step="${step}"] .blanks_blanks`);
const run = (blanks: Locator): Locator => blanks.getByRole('button', { name: en.run }).first();

test("an empty blank doesn't run, a wrong value does, and the right one gets a tick", async ({ page }) => {
  await page.goto('/en/secrets/#clean');
  const [blanks, manager] = [blanksIn(page, 'clean'), new HostTerminal(page, 'swarm-manager')];
  const field = blanks.getByRole('textbox', { name: 'Blank 1 of 1, after rm' });
  await manager.expectPrompt();
  await run(blanks).click();
  await expect(blanks.getByText(w.fillFirst)).toBeVisible();
  await expect(field).toBeFocused();
  expect(await violations(page)).toEqual([]);
  await field.fill(' my_mysql_password_v2 ');
  await field.press('Enter');
  await expect.poll(() => manager.text(), labTime).toContain('is in use');
  expect((await manager.text()).match(/secret rm/g)).toHaveLength(1);
  await expect(blanks.getByText(w.wrongCommand)).toBeVisible();
  await expect(field).toHaveAttribute('aria-invalid', 'true');
  await expect(blanks.getByText(w.done)).toBeHidden();
  await manager.enter();
  await manager.run('docker secret rm my_mysql_password');
  await expect(blanks.getByText(w.done)).toBeVisible();
  await expect(blanks.getByText(w.wrongCommand)).toBeHidden();
  await blanks.getByText(w.show).click();
  await expect(blanks.locator('.blanks_whole code')).toHaveText('docker secret rm my_mysql_password');
});

test.describe('on a phone', () => {
  test.use(phone);

  test('a wrong value that makes the command wait forever can be stopped without the keyboard', async ({ page }) => {
    await page.goto('/en/placement/#role');
    const [blanks, manager] = [blanksIn(page, 'role'), new HostTerminal(page, 'swarm-manager')];
    await blanks.getByRole('combobox').selectOption('node.labels.role==manager');
    await run(blanks).tap();
    await page.getByRole('button', { name: 'Ctrl+C' }).tap(labTime);
    await manager.expectPrompt();
    await expect(page.locator('[data-diagram]')).toContainText('labels.role==manager');
  });

  test('the suggestions lead to the blanks, which offer choices and hosts', async ({ page }) => {
    await page.goto('/en/secrets/#inside');
    await tab(page, 'lab').tap();
    await new HostTerminal(page, 'swarm-manager').expectPrompt();
    await page
      .getByRole('group', { name: en.suggestions })
      .getByRole('button', { name: /ls -l ___$/ })
      .tap();
    const blanks = blanksIn(page, 'inside');
    await expect(blanks).toBeInViewport();
    await expect(blanks.getByRole('textbox')).toHaveCount(0);
    await blanks.getByRole('combobox', { name: /^Blank 1/ }).selectOption('/run/secrets');
    await run(blanks).tap();
    await expect(blanks.getByRole('combobox', { name: w.host })).toBeFocused();
    const host = await page.evaluate(() => {
      const { tasks, nodes } = document.labPage!.lab.run!.view!.swarm!;
      return nodes[Object.values(tasks).find(({ serviceName }) => serviceName === 'mysql')!.nodeId]!.hostname;
    });
    await blanks.getByRole('combobox', { name: w.host }).selectOption(host);
    await run(blanks).tap();
    await expect.poll(() => new HostTerminal(page, host).text(), labTime).toContain('mysql_root_password');
  });
});
