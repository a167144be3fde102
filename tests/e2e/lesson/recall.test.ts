import { expect } from '@playwright/test';
import { readLesson } from '../../support/content.ts';
import { progressKey } from '../../../src/client/storage/progress-store.ts';
import { recallWords } from '../../../src/ui/words/sections/recall.ts';
import { setDay, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

test(
  'a lesson that is begun on another day opens with a reason and commands of the one before',
  { tag: '@full' },
  async ({ page }) => {
    const lookBack = page.locator('.recall_look-back');
    await setDay(page, '2027-01-13');
    await page.goto('/ko/service-modes/');
    await expect(lookBack).toBeHidden();
    await expect.poll(() => page.evaluate(() => localStorage.getItem('swarmbox:last-day'))).not.toBeNull();
    await page.goto('/ko/self-healing/');
    await expect(lookBack).toBeHidden();
    await page.waitForFunction((key) => localStorage.getItem(key), progressKey('self-healing'));
    await setDay(page, '2027-01-14');
    await page.goto('/ko/node-failure/');
    await lookBack.getByText(recallWords.ko.lookBack).click();
    await lookBack.getByText(recallWords.ko.showAnswer).click();
    await expect(lookBack.getByText((await readLesson('self-healing')).review!.answer.ko)).toBeVisible();
    await lookBack.getByText(recallWords.ko.show).first().click();
    await expect(lookBack.locator('pre').first()).toBeVisible();
  },
);

test('a command that is typed from memory gets a tick, until it is undone', async ({ page }) => {
  await page.goto('/en/rebalancing/#scale-trick');
  const known = page.locator('[data-step="scale-trick"]').getByRole('group', { name: recallWords.en.fromMemory });
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.run('docker service scale wbe=1');
  await expect(known.locator('.recall_recalled')).toBeHidden();
  await manager.run('docker service scale -d web=1');
  await expect(known.locator('.recall_recalled')).toBeVisible();
  await page.locator('.time_undo:visible').click();
  await manager.run('hostname');
  await expect(known.locator('.recall_recalled')).toBeHidden();
});
