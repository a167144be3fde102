import { expect } from '@playwright/test';
import { progressKey } from '../../../src/client/storage/progress-store.ts';
import { revisionWords } from '../../../src/ui/words/sections/revision.ts';
import old from '../../integration/course/first-swarm-revision-1.json' with { type: 'json' };
import { EmbeddedLab } from '../embed-host.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

/* Links, embeds and progress from before lesson 1 changed its steps. */

const key = progressKey('first-swarm');

test('a link to a step that has moved opens it in its new lesson', async ({ page }) => {
  await page.goto('/ko/first-swarm/#rotate', { waitUntil: 'commit' });
  await expect(page).toHaveURL('/ko/nodes/#leave');
  await expect(page.locator('[data-step="leave"]')).toHaveAttribute('data-now');
});

test(
  'someone who finished the old lesson keeps it, and is told about the new steps',
  { tag: '@full' },
  async ({ page }) => {
    await page.goto('/en/first-swarm/');
    const notice = page.getByRole('note').filter({ hasText: revisionWords.en.changed });
    await new HostTerminal(page, 'swarm-manager').enter();
    await expect(notice).toBeHidden();

    await page.goto('/en/');
    await page.evaluate(([name, value]) => localStorage.setItem(name!, value!), [key, JSON.stringify(old.progress)]);
    await page.reload();
    const link = page.locator(`[data-lesson="${key}"]`);
    await expect(link).toHaveClass(/_done\b/);
    await link.click();
    await expect(page.locator('[data-step="first-service"]')).toHaveAttribute('data-now');
    await expect(notice.getByRole('link', { name: 'Replace a leaked token' })).toBeVisible();

    // A tab that was left open has the step in its address, which is no link.
    await page.evaluate(() => history.replaceState({ followed: true }, '', '#on-your-own'));
    await page.reload();
    await expect(page.locator('[data-step="first-service"]')).toHaveAttribute('data-now');
    await expect(notice).toBeVisible();
  },
);

test('an embed that names a removed step starts at the one that replaces it', { tag: '@full' }, async ({ page }) => {
  await page.goto('/embed/v1/en/first-swarm/?step=rotate');
  await expect(page.locator('[data-poster="first-service"]')).toBeVisible();
  await new EmbeddedLab(page, page.mainFrame()).start();
  await expect(page.locator('[data-step="first-service"]')).toHaveAttribute('data-now');
});
