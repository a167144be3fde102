import { expect } from '@playwright/test';
import { createLab, headerOf, runCommand, topologyOf } from '../../src/lab/index.ts';
import { twinLine } from '../../src/twin/index.ts';
import { common as en } from '../../src/site/words/en.ts';
import { fill } from '../../src/site/words/index.ts';
import { denseMapWords, playgroundWords } from '../../src/site/words/sections.ts';
import { violations } from '../axe.ts';
import { test } from './fixtures.ts';
import { HostTerminal } from './host-terminal.ts';

const w = playgroundWords.en;

test('a lab of one’s own has a name, and is found again after a reload, Back, and under a new name', async ({
  page,
}) => {
  await page.goto('/en/lab/');
  await page.getByRole('button', { name: fill(w.more, { what: w.workers }) }).click();
  await page.getByLabel(w.beginning).selectOption('shop');
  await page.getByLabel(w.name, { exact: true }).fill('Shop & Söhne');
  await page.getByRole('button', { name: w.start }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Shop & Söhne');
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  expect(await manager.output("docker service ls --format '{{.Name}} {{.Replicas}}'")).toContain('shop_web 4/4');
  await manager.run('echo mine > note');

  await page.reload();
  await manager.enter();
  expect(await manager.output('cat note; docker node ls -q | wc -l')).toBe('mine\n6');
  await page.getByRole('button', { name: `${en.undo}: cat note` }).click();
  await expect.poll(() => manager.text()).not.toContain('cat note');
  await manager.enter();

  await page.goBack();
  await page.getByRole('button', { name: `${w.rename}: Shop & Söhne` }).click();
  await page.getByLabel(fill(w.newName, { name: 'Shop & Söhne' })).fill('Second shop');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: w.yours })).toBeFocused();
  expect(await violations(page)).toEqual([]);
  await page.getByRole('link', { name: fill(w.open, { name: 'Second shop' }) }).click();
  await manager.enter();
  expect(await manager.output('cat note')).toBe('mine');
  await page.getByRole('link', { name: w.all }).click();
  await page.getByRole('button', { name: `${w.delete}: Second shop` }).click();
  await page.getByRole('button', { name: w.yes }).click();
  await expect(page.getByText('Second shop', { exact: true })).toBeHidden();
});

test('a swarm’s description becomes a copy of it, on a phone too', async ({ page }) => {
  const lab = createLab(headerOf(topologyOf({ nodes: 4, managers: 3, swarm: true }), 'original'));
  const run = async (line: string): Promise<string> => (await runCommand(lab, 'swarm-manager', line)).stdout;
  await run('docker service create -q --name web --replicas 4 -e TOKEN=hunter2 -p 80 nginx:1.25');
  const described = await run(twinLine);

  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/en/lab/');
  const field = page.getByLabel(w.paste);
  await field.fill('docker: command not found');
  await expect(page.getByText(w.faults.empty)).toBeVisible();
  await field.fill(described);
  await expect(page.getByText(fill(w.replaced, { variables: 1, configs: 0, others: 0 }))).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.getByRole('button', { name: w.makeTwin }).click();
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  expect(await manager.output('docker service ls')).toBe((await run('docker service ls')).trimEnd());
});

test('with thirty hosts, every failing task is in view, and one key leads to each', async ({ page }) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await page.goto('/en/lab/');
  const more = async (what: string, times: number): Promise<void> => {
    for (let i = 0; i < times; i++) await page.getByRole('button', { name: fill(w.more, { what }) }).click();
  };
  await more(w.managers, 4);
  await more(w.workers, 21);
  await page.getByRole('button', { name: w.start }).click();
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.run('docker service create -d --name web --replicas 294 nginx:1.25');
  await manager.run('docker service create -d --name bad --replicas 6 --restart-delay 1h alpine:3.19 false');
  const problems = page.locator('[data-problem]');
  await expect(problems).toHaveCount(6, { timeout: 60_000 });
  for (const each of await problems.all()) await expect(each).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: fill(denseMapWords.en.problems, { n: 6 }) }).click();
  await expect(problems.nth(0)).toBeFocused();
  await page.keyboard.press('n');
  await expect(problems.nth(1)).toBeFocused();

  await manager.run('docker network create -d overlay back');
  await manager.run('docker service create -d --name proxy --network back -p 8080:80 nginx:1.25');
  await page.getByRole('button', { name: en.layers.networks }).click();
  await expect(page.getByRole('radio', { name: /^back .* proxy$/ })).toBeChecked();
  await expect(page.locator('.tiles .joined')).toHaveCount(1);
  await page.getByRole('button', { name: en.layers.ports }).click();
  await expect(page.locator('.tile').getByText('8080', { exact: true })).toHaveCount(30);
  expect(await violations(page)).toEqual([]);
});
