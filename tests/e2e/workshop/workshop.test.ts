import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { violations } from '../../support/axe.ts';
import { lessonEditorWords, workshopWords } from '../../../src/features/workshop/words/index.ts';
import { exampleIn } from '../../../src/features/workshop/ui/lesson/example.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { test } from '../fixtures.ts';

const w = workshopWords.en;

test('an exercise is written, checked, tried and taken away', async ({ page }) => {
  await page.goto('/en/workshop/#exercise');
  const json = page.getByRole('textbox', { name: w.json });
  const title = page.getByRole('textbox', { name: w.title, exact: true });

  // Form and JSON follow each other, and mistakes stand at their place.
  await title.first().fill('Grow the shop');
  await expect(json).toHaveValue(/"title": "Grow the shop"/);
  await json.fill((await json.inputValue()).replace('"shop", 6', '"shop", "six"'));
  const condition = page.getByRole('group', { name: 'Condition 1' });
  await expect(condition).toContainText('Step 1, condition 1, value 2: must be a whole number');
  await condition.getByRole('textbox', { name: w.values.n }).fill('7');
  await expect(page.getByText(w.fine)).toBeVisible();
  expect(await violations(page, { within: '.workshop' })).toEqual([]);

  // The solution makes six tasks, not seven.
  const prove = page.getByRole('button', { name: w.proveIt });
  await prove.click();
  await expect(page.locator('.proof')).toContainText('Step 1, condition 1:');
  await page.getByRole('textbox', { name: w.solution }).fill('docker service scale shop=7');
  await prove.click();
  await expect(page.getByText(w.proved)).toBeVisible();

  await page.getByRole('button', { name: w.tryIt }).click();
  const [lab] = await EmbeddedLab.all(page);
  await lab!.expectRow(/^root@swarm-manager:~#$/);
  await expect(lab!.frame.locator('.dock').getByText('shop is running 7 tasks')).toBeVisible();

  // The draft stays.
  await page.reload();
  await expect(title.first()).toHaveValue('Grow the shop');
  await page.getByRole('tabpanel').getByText(w.take).click();
  await expect(page.getByRole('textbox', { name: w.link, exact: true })).toHaveValue(
    /\/embed\/v1\/en\/#exercise=1[\w-]+$/,
  );
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: w.savePackage }).click();
  const files = unzipSync(readFileSync(await (await saving).path()));
  expect(Object.keys(files)).toEqual(expect.arrayContaining(['imsmanifest.xml', 'embed/v1/en/index.html']));
});

test('a lesson is edited beside its preview, checked and exported', { tag: '@full' }, async ({ page }) => {
  const words = lessonEditorWords.en;
  await page.goto('/en/workshop/');
  const preview = page.frameLocator('.stage iframe:not(.loading)');
  const terminal = preview.locator('.xterm-rows');
  const edit = async (name: string, before: string, after: string): Promise<void> => {
    await page.getByRole('tab', { name }).click();
    await page.getByRole('textbox', { name }).press('ControlOrMeta+a');
    await page.keyboard.insertText((exampleIn('en').files.get(name) as string).replace(before, after));
  };
  await preview.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(preview.locator('.dock.met')).toBeVisible();
  await preview.getByLabel('Next step').click();

  // New words leave the lab as it is.
  await edit('en.mdx', 'Run three replicas', 'Start three copies');
  await expect(preview.locator('.dock').getByText('Start three copies')).toBeVisible();
  await expect(terminal).toContainText('docker stack deploy');
  await preview.getByText('One on each node').click();
  await expect(preview.locator('.out:not(.listing)')).toContainText('shop_web.3');

  await edit('lab.yaml', 'running: 3', 'runing: 4');
  await page.getByRole('tab', { name: 'en.mdx' }).click();
  await page.getByRole('button', { name: /^lab\.yaml:7 / }).click();
  await expect(page.getByRole('textbox', { name: 'lab.yaml' })).toBeFocused();
  await expect(page.locator('.text:not([hidden]) .cm-activeLine')).toContainText('runing');
  expect(await violations(page)).toEqual([]);

  // A new check gets a new lab, at the same step.
  await edit('lab.yaml', 'running: 3', 'running: 4');
  await preview.locator('.dock', { hasText: /\b4\b/ }).locator('.link').click();
  await expect(preview.locator('.dock-checks .checks')).toContainText('shop_web is running 4 tasks');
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
  await page.getByRole('button', { name: w.addStep }).click();
  await expect(other.getByRole('textbox', { name: w.json })).toHaveValue(new RegExp(w.example.newStep));
  await other.getByRole('textbox', { name: w.title, exact: true }).first().fill('Mine');
  await page.reload();
  const json = page.getByRole('textbox', { name: w.json });
  const both = new RegExp(`Mine.*${w.example.newStep}`, 's');
  await expect(json).toHaveValue(both);

  page.on('dialog', (dialog) => void dialog.accept());
  await page.getByRole('button', { name: w.startAgain }).click();
  await expect(json).not.toHaveValue(both);
  await page.getByText('Earlier drafts (1)').click();
  expect(await violations(page, { within: '.workshop' })).toEqual([]);
  await page.getByRole('button', { name: `${w.earlier.open}: Mine` }).click();
  await expect(json).toHaveValue(both);
});
