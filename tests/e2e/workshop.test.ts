import { readFileSync } from 'node:fs';
import { expect } from '@playwright/test';
import { unzipSync } from 'fflate';
import { violations } from '../axe.ts';
import { workshopWords } from '../../src/site/words/workshop.ts';
import { EmbeddedLab } from './embed-host.ts';
import { test } from './fixtures.ts';

const w = workshopWords.en;

test('an exercise is written, checked, tried and taken away', async ({ page }) => {
  test.setTimeout(180_000);
  await page.goto('/en/workshop/');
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
  await expect(page.locator('.proof')).toContainText('Step 1, condition 1:', { timeout: 60_000 });
  await page.getByRole('textbox', { name: w.solution }).fill('docker service scale shop=7');
  await prove.click();
  await expect(page.getByText(w.proved)).toBeVisible({ timeout: 60_000 });

  await page.getByRole('button', { name: w.tryIt }).click();
  const [lab] = await EmbeddedLab.all(page);
  await lab!.expectRow(/^root@swarm-manager:~#$/);
  await expect(lab!.frame.getByText('7 tasks of shop are running')).toBeVisible();

  // The draft stays.
  await page.reload();
  await expect(title.first()).toHaveValue('Grow the shop');
  await page.getByText(w.take).click();
  await expect(page.getByRole('textbox', { name: w.link, exact: true })).toHaveValue(
    /\/embed\/v1\/en\/#exercise=1[\w-]+$/,
  );
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: w.savePackage }).click();
  const files = unzipSync(readFileSync(await (await saving).path()));
  expect(Object.keys(files)).toEqual(expect.arrayContaining(['imsmanifest.xml', 'embed/v1/en/index.html']));
});
