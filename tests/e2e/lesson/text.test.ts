import { expect, type Locator, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { violations } from '../../support/axe.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { element, test } from '../embed/host-page.ts';
import { labTime } from '../fixtures.ts';

/* Questions about causes, folded notes and listings. */

/** Runs a step's commands in order, including those with blanks. */
async function runCommands(step: Locator): Promise<void> {
  await step.locator('[data-run]').first().click();
  for (const summary of await step.locator('.blanks_whole > summary').all()) await summary.click();
  for (const button of (await step.locator('[data-run]').all()).slice(1)) await button.click();
}

async function rollBackTwice(page: Page): Promise<Locator> {
  await page.goto('/en/failed-updates/#rollback-twice');
  await runCommands(page.locator('#rollback-twice'));
  await expect(page.locator('.explain_explain')).toBeVisible(labTime);
  return page.locator('.explain_explain');
}

test('each answer gets its own reply, and brings up the explanation', async ({ page }) => {
  const explain = await rollBackTwice(page);
  const reply = explain.locator('.explain_reply:visible');
  await expect(explain.locator('.explain_explained')).toBeHidden();
  await expect(reply).toHaveCount(0);
  await explain.getByText('The paused update was still waiting').click();
  await expect(reply).toContainText(`${en.explain.wrong} The first rollback ended that update.`);
  await expect(explain.locator('.explain_explained')).toBeVisible();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Space');
  await expect(reply).toContainText(en.explain.right);
  expect(await violations(page)).toEqual([]);
});

test('the first answer is still there after a reload', async ({ page }) => {
  const explain = await rollBackTwice(page);
  await explain.getByText('The paused update was still waiting').click();
  await explain.locator('[data-right] label').click();
  await page.reload();
  await expect(explain.locator('.explain_reply:visible')).toContainText(
    'The first rollback ended that update.',
    labTime,
  );
});

test('an embed explains on request, without an answer', async ({ page, host, baseURL }) => {
  await host(element(baseURL, '', 'lesson="failed-updates" step="rollback-twice" text="full"'));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await runCommands(lab!.frame.locator('.lesson-text_step[data-now]'));
  const tell = lab!.frame.getByText(en.explain.tell);
  await expect(tell).toBeVisible(labTime);
  await expect(lab!.frame.locator('.explain_explained')).toBeHidden();
  await tell.press('Enter');
  await expect(lab!.frame.locator('.explain_explained')).toBeVisible();
});

test('print has the explanation, the replies and the folded notes', async ({ page }) => {
  await page.goto('/en/upgrades/');
  const note = page.getByText('The engine keeps writing to those files');
  await expect(note).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(note).toBeVisible();
  await expect(page.locator('.explain_explained')).toBeVisible();
  await expect(page.locator('.explain_reply:visible')).toHaveCount(3);
});

for (const colorScheme of ['light', 'dark'] as const)
  test(`a listing's colors are readable, on new lines too: ${colorScheme}`, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await page.goto('/en/stacks/#release');
    await page.locator('#release ins').last().scrollIntoViewIfNeeded();
    expect(await violations(page)).toEqual([]);
  });

test.describe('without JavaScript, on a phone', () => {
  test.use({ javaScriptEnabled: false, viewport: { width: 390, height: 844 } });

  test('the explanation is there', async ({ page }) => {
    await page.goto('/en/failed-updates/');
    await expect(page.locator('.explain_explained')).toBeVisible();
  });

  test('a listing wraps and marks its new lines, but a selection has the exact text', async ({ page }) => {
    await page.goto('/en/front-door/');
    const listing = page.locator('#route .prose_listing', { hasText: 'site.yml' });
    await expect(listing.locator('ins').first()).toHaveText('labels:');
    for (const file of await page.locator('#route .prose_out pre').all())
      expect(await file.evaluate((pre) => pre.scrollWidth - pre.clientWidth)).toBe(0);
    await listing.locator('pre').selectText();
    const selected = await page.evaluate(() => String(getSelection()));
    await expect(listing.locator('[data-copy]')).toHaveAttribute('data-copy', `${selected}\n`);
  });
});
