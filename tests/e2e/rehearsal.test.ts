import { expect } from '@playwright/test';
import { fill } from '../../src/site/words/index.ts';
import { rehearsalWords } from '../../src/site/words/sections.ts';
import { violations } from '../axe.ts';
import { test } from './fixtures.ts';
import { HostTerminal } from './host-terminal.ts';

test('a stack file is rehearsed, and its lab opens where a finding can be seen', async ({ page }) => {
  const r = rehearsalWords.en;
  await page.setViewportSize({ width: 360, height: 800 });
  await page.goto('/en/rehearse/');
  const file = page.getByLabel(r.file, { exact: true });
  const start = page.getByRole('button', { name: r.start, exact: true });
  await file.fill('services: { web: { image: nginx, restarts: always } }');
  await start.click();
  await expect(page.getByText(/Additional property restarts is not allowed/).first()).toBeVisible({ timeout: 60_000 });

  await file.fill('services: { db: { image: redis:7 } }');
  await page.getByLabel(r.name).fill('shop');
  await start.click();
  const finding = page.getByRole('listitem').filter({ hasText: 'If the new image of db ends at once' });
  await expect(finding.getByText('failure_action: rollback')).toBeVisible({ timeout: 60_000 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  expect(await violations(page)).toEqual([]);

  await page.setViewportSize({ width: 1280, height: 800 });
  const notes = page.locator('details', { hasText: fill(r.notes, { n: '' }).trim() }).first();
  await notes.locator('summary').click();
  await finding.getByRole('button', { name: r.see }).click();
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  // The failing task is started anew every five seconds, so that its state changes while one looks.
  const state = "docker service inspect --format '{{.UpdateStatus.State}} {{.Spec.TaskTemplate.ContainerSpec.Image}}'";
  expect(await manager.output(`${state} shop_db`)).toMatch(/^paused busybox:/);

  await page.goBack();
  await expect(finding.getByRole('button', { name: r.see })).toBeInViewport();
  await expect(notes).toHaveAttribute('open');
  await expect(file).toHaveValue('services: { db: { image: redis:7 } }');
  const saved = page.waitForEvent('download');
  await page.getByRole('button', { name: r.save }).click();
  expect((await saved).suggestedFilename()).toBe('shop-rehearsal.md');
});
