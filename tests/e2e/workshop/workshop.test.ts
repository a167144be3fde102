import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { violations } from '../../support/axe.ts';
import { lessonEditorWords, workshopWords } from '../../../src/features/workshop/words/index.ts';
import { exampleIn } from '../../../src/features/workshop/ui/editor/example.ts';
import { common } from '../../../src/ui/words/en/index.ts';
import { test } from '../fixtures.ts';

const [w, words] = [workshopWords.en, lessonEditorWords.en];

test('the proof that Export has started can be cancelled', async ({ page }) => {
  await page.goto('/en/workshop/#exercise');
  await expect(page.getByText(words.noMistakes)).toBeVisible();
  // The proof's worker never starts, so only Cancel can end it.
  await page.evaluate(() => (Worker.prototype.postMessage = () => undefined));
  await page.getByRole('button', { name: words.export, exact: true }).click();
  const cancel = page.locator('.workshop_findings').getByRole('button', { name: common.cancel });
  await cancel.click();
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  await expect(cancel).toHaveCount(0);
});

test('an exercise is written, checked, tried and taken away', async ({ page }) => {
  await page.goto('/en/workshop/#exercise');
  const title = page.getByRole('textbox', { name: w.title, exact: true });
  const json = page.getByRole('textbox', { name: 'exercise.json' });

  // Mistakes stand at their place in the form, and lead to their line in the JSON.
  await title.first().fill('Grow the shop');
  const running = page.getByRole('textbox', { name: 'running' });
  await running.fill('six');
  await expect(page.getByRole('group', { name: 'Condition 1' })).toContainText('Step 1, condition 1, running: must be');
  await page.getByRole('button', { name: /^exercise\.json:11 / }).click();
  await expect(json).toContainText('"title": "Grow the shop"');
  await expect(page.locator('.cm-activeLine')).toContainText('"running": "six"');
  await page.getByRole('tab', { name: words.form }).click();
  await running.fill('7');
  await expect(page.getByText(words.noMistakes)).toBeVisible();
  expect(await violations(page, { within: '.workshop_source' })).toEqual([]);

  // The solution makes six tasks, not seven.
  const exportButton = page.getByRole('button', { name: words.export, exact: true });
  await exportButton.click();
  await expect(page.locator('.workshop_findings')).toContainText('Step 1, condition 1: not met');
  await expect(page.getByRole('region', { name: w.take }).getByRole('button')).toHaveText([w.saveJson]);
  await exportButton.click();
  await page.getByRole('textbox', { name: w.solution }).fill('docker service scale shop=7');
  await page.getByRole('button', { name: words.prove }).click();
  await expect(page.getByText(words.proved)).toBeVisible();

  const preview = page.frameLocator('.workshop_stage iframe:not(.workshop_loading)');
  await expect(preview.locator('.dock_dock').getByText('shop is running 7 tasks')).toBeVisible();

  // The draft stays.
  await page.reload();
  await expect(title.first()).toHaveValue('Grow the shop');
  await exportButton.click();
  await expect(page.getByRole('textbox', { name: w.link, exact: true })).toHaveValue(
    /\/embed\/v1\/en\/#exercise=1[\w-]+$/,
  );
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: w.savePackage }).click();
  const files = unzipSync(readFileSync(await (await saving).path()));
  expect(Object.keys(files)).toEqual(expect.arrayContaining(['imsmanifest.xml', 'embed/v1/en/index.html']));
});

test('a lesson is edited beside its preview, checked and exported', { tag: '@full' }, async ({ page }) => {
  await page.goto('/en/workshop/');
  const preview = page.frameLocator('.workshop_stage iframe:not(.workshop_loading)');
  const terminal = preview.locator('.xterm-rows');
  const edit = async (name: string, before: string, after: string): Promise<void> => {
    await page.getByRole('tab', { name }).click();
    await page.getByRole('textbox', { name }).press('ControlOrMeta+a');
    await page.keyboard.insertText((exampleIn('en').files.get(name) as string).replace(before, after));
  };
  await preview.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(preview.locator('.dock_dock.dock_met')).toBeVisible();
  await preview.getByLabel('Next step').click();

  // New words leave the lab as it is.
  await edit('en.mdx', 'Run three replicas', 'Start three copies');
  await expect(preview.locator('.dock_dock').getByText('Start three copies')).toBeVisible();
  await expect(terminal).toContainText('Creating service shop_web');
  await preview.getByText('One on each node').click();
  await expect(preview.locator('.prose_out:not(.prose_listing)')).toContainText('shop_web.3');

  await edit('lab.yaml', 'running: 3', 'runing: 4');
  await page.getByRole('tab', { name: 'en.mdx' }).click();
  await page.getByRole('button', { name: /^lab\.yaml:7 / }).click();
  await expect(page.getByRole('textbox', { name: 'lab.yaml' })).toBeFocused();
  await expect(page.locator('.workshop_text:not([hidden]) .cm-activeLine')).toContainText('runing');
  expect(await violations(page)).toEqual([]);

  // A new check gets a new lab, at the same step.
  await edit('lab.yaml', 'running: 3', 'running: 4');
  await preview.locator('.dock_dock', { hasText: /\b4\b/ }).locator('.dock_link').click();
  await expect(preview.locator('.dock_dock-checks .goal_checks')).toContainText('shop_web is running 4 tasks');
  await page.getByRole('button', { name: words.prove }).click();
  await expect(page.getByRole('button', { name: /^lab\.yaml:6 .*not met by the solution/ })).toBeVisible();

  await page.reload();
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: words.export }).click();
  const files = unzipSync(readFileSync(await (await saving).path()));
  expect(strFromU8(files['scale-the-shop-course/scale-the-shop/en.mdx']!)).toContain('Start three copies');
});

test('two tabs write one exercise, and starting again keeps it', { tag: '@full' }, async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [page, other]) await tab.goto('/en/workshop/#exercise');
  const titles = (tab: typeof page) => tab.getByRole('textbox', { name: w.title, exact: true });
  await page.getByRole('button', { name: w.addStep }).click();
  await expect(titles(other).last()).toHaveValue(w.example.newStep);
  await titles(other).first().fill('Mine');
  await page.reload();
  await expect(titles(page).first()).toHaveValue('Mine');
  await expect(titles(page)).toHaveCount(3);

  page.on('dialog', (dialog) => void dialog.accept());
  await page.getByRole('button', { name: words.startNew.lesson }).click();
  await expect(other.getByRole('tab', { name: 'lab.yaml' })).toBeVisible();
  await page.getByText('Earlier drafts (1)').click();
  expect(await violations(page, { within: '.workshop_earlier-drafts' })).toEqual([]);
  await page.getByRole('button', { name: `${w.earlier.open}: Mine` }).click();
  await expect(titles(page)).toHaveCount(3);
});
