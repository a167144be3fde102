import { AxeBuilder } from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { experimentWords } from '../../../src/ui/words/sections/experiment.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

const w = experimentWords.en;

test('an experiment is compared by keyboard and taken over, and the lesson’s lab stays as it was', async ({ page }) => {
  await page.goto('/en/ingress/#host-mode');
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  const opener = page.getByRole('link', { name: w.open });
  await expect(opener).toBeHidden();
  await manager.run(
    'docker service create -q --name local --mode global -p published=9090,target=80,mode=host demo/web:1.0',
  );
  await manager.run('sleep 1; curl -s 192.168.99.102:9090');
  await expect(opener).toBeVisible(labTime);
  const services = await manager.output('docker service ls -q');

  await opener.press('Enter');
  const { frame } = (await EmbeddedLab.all(page))[0]!;
  const results = frame.getByRole('status', { name: w.results });
  await expect(results).toContainText('10.0.0.');
  await expect(frame.locator('[data-diagram]')).toBeVisible();
  for (const key of ['Tab', 'ArrowRight']) await page.keyboard.press(key);
  await expect(frame.getByRole('radio', { name: 'host' })).toBeChecked();
  await expect(results).toContainText(/192\.168\.99\.101 last run: 10\.0\.0\./);
  await expect(frame.getByRole('list', { name: w.commands }).locator('mark').first()).toHaveText(/mode=host/);
  expect((await new AxeBuilder({ page }).include('.card_experiment-dialog').analyze()).violations).toEqual([]);

  await page.keyboard.press('Escape');
  await expect(opener).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(frame.getByRole('radio', { name: 'host' })).toBeChecked();

  await frame.getByRole('button', { name: w.takeOver }).click();
  const taken = new EmbeddedLab(page, frame);
  await taken.expectRow(/^root@swarm-manager:~#$/);
  await taken.type('docker service inspect --format "mode {{(index .Spec.EndpointSpec.Ports 0).PublishMode}}" web');
  await taken.expectRow(/^mode host$/);
  await taken.type('echo removed $(docker service rm web)');
  await taken.expectRow(/^removed web$/);
  await frame.getByRole('button', { name: w.back }).click();
  await expect(frame.getByRole('radio', { name: 'host' })).toBeChecked();

  await page.getByRole('button', { name: w.backToLab }).click();
  expect(await manager.output('docker service ls -q')).toBe(services);

  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('.card_experiment-still [data-diagram]')).toBeVisible();
  await expect(page.locator('.card_experiment-still button', { hasText: 'web.1' }).first()).toBeVisible();
  await expect(page.locator('.card_experiment-card tbody tr:visible')).toHaveCount(4);
});

test('on a phone, Back leads from an experiment to its lesson', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 750 });
  await page.goto('/en/ingress/#host-mode');
  await page.locator('html[data-prompt]').waitFor(labTime);
  const dialog = page.locator('.card_experiment-dialog');
  const open = () => page.locator('[data-experiment]').dispatchEvent('click');
  await open();
  await expect(dialog).toBeVisible();
  await page.goBack();
  await expect(dialog).toBeHidden();
  await expect(page).toHaveURL(/ingress\/#host-mode$/);

  // Its own button leaves no entry behind.
  await open();
  await page.getByRole('button', { name: w.backToLab }).click();
  await expect.poll(() => page.evaluate('navigation.canGoForward')).toBe(true);
  await expect(page).toHaveURL(/ingress\/#host-mode$/);
});

test('without JavaScript, an experiment is a still and a table', async ({ browser }) => {
  const page = await (await browser.newContext({ javaScriptEnabled: false })).newPage();
  for (const address of ['/ko/ingress/', '/embed/v1/ko/ingress/which-node/']) {
    await page.goto(address);
    await expect(page.locator('.card_experiment-still [data-diagram]')).toBeVisible();
    await expect(page.getByRole('row', { name: /^host .* 192\.168\.99\.101$/ })).toBeVisible();
    await expect(page.locator('[data-experiment]')).toBeHidden();
  }
});
