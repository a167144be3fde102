import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { violations } from '../../support/axe.ts';
import { test } from '../fixtures.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';

/* The learner's own output, in place of a sample. */

test.use({ viewport: { width: 1280, height: 720 } });

test('the text points at lines of the terminal for as long as they are there', async ({ page }) => {
  const manager = await openLesson(page);
  const figure = page.locator('[data-step="replicated"] .prose_out');
  const [sample, pointer] = [figure.locator('> pre'), figure.getByRole('button')];
  const marked = manager.screen.locator('[data-marked]');
  const row = [/myweb\s+replicated\s+2\/2/];
  await manager.enter();
  await manager.run('docker service ls');
  await manager.run('docker service create --name myweb --replicas 2 -p 80:80 nginx');
  await expect(sample).toBeVisible();
  await manager.run('docker service list');
  await expect(marked).toHaveText(row);
  await expect(marked.locator('span').first()).toHaveCSS('font-weight', '700');
  await expect(sample).toBeHidden();
  expect(await figure.ariaSnapshot()).toMatch(row[0]!);
  expect(await violations(page, { within: '.work_work' })).toEqual([]);

  await manager.run('seq 60');
  await expect(marked).toHaveCount(0);
  await new HostTerminal(page, 'swarm-worker1').enter();
  await page.setViewportSize({ width: 1000, height: 800 });
  await pointer.click();
  await expect(marked).toHaveText(row);
  await expect(marked).toBeInViewport();

  await manager.run('clear');
  await expect(sample).toBeVisible();
  await page.locator('.time_undo:visible').click();
  await pointer.click();
  await expect(marked).toHaveText(row);

  await page.emulateMedia({ media: 'print' });
  await expect(sample).toBeVisible();
  await expect(figure.locator('.own-output_own-output')).toBeHidden();
});

test('a phone quotes the lines of any host, also after a reload', async ({ page }) => {
  await page.goto('/en/network-faults/');
  const worker = new HostTerminal(page, 'swarm-worker2');
  const own = page.locator('.lesson-text_step[data-now] .own-output_own-output');
  await worker.enter();
  await worker.run('iptables -n -L INPUT');
  await expect(page.getByRole('log', { name: en.transcript })).toContainText('4789');
  // The sample is in a folded solution, which a mark would give away.
  await expect(worker.screen.locator('[data-marked]')).toHaveCount(0);
  const solution = page.locator('.lesson-text_step[data-now] details:has(.prose_out) > summary');
  await solution.click();
  await expect(own).toBeVisible();
  await new HostTerminal(page, 'swarm-manager').enter();
  await page.setViewportSize({ width: 390, height: 844 });
  await page.reload();
  await solution.click();
  await expect(own.locator('mark:visible')).toContainText('4789');
  await own.getByRole('button').click();
  await expect(page.locator('.phone_mbar [aria-current]')).toHaveText(en.lab);
  await expect(worker.screen.locator('[data-marked]', { hasText: '4789' })).toBeInViewport();
});
