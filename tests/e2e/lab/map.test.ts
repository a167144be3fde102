import { expect, type Locator } from '@playwright/test';
import { common as en, timeline as w } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { violations } from '../../support/axe.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

/** The names below an element of which more than the prefix is cut off. */
const cutNames = (within: Locator): Promise<string[]> =>
  within
    .locator('.short-name_short-name > .clip')
    .evaluateAll((stems) => stems.flatMap((stem) => (stem.scrollWidth > stem.clientWidth ? stem.textContent : [])));

test(
  'five hosts keep their names and actions in a narrow window, and Now leads back from the past',
  { tag: '@full' },
  async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 800 });
    await page.goto('/en/voting-app/');
    const manager = new HostTerminal(page, 'swarm-manager');
    await manager.enter();
    await manager.run('for s in vote result; do docker service create -d --name votes_$s nginx; done');
    await expect(page.locator('.workload-marks_cell [data-look=new]')).toHaveCount(2);
    await expect(page.locator('.workload-marks_cell .workloads_who b')).toHaveText([/^votes_/, /^votes_/]);

    const host = page.getByRole('group', { name: 'swarm-worker1', exact: true });
    const drain = host.getByRole('button', { name: fill(en.drain, { host: 'swarm-worker1' }) });
    await host.getByRole('button', { name: fill(en.moreActions, { host: 'swarm-worker1' }) }).click();
    await expect(host.getByRole('button', { name: en.fillDisk })).toBeInViewport({ ratio: 1 });
    expect(await violations(page, { within: '#map' })).toEqual([]);
    await drain.click();
    await expect(host.locator('.host_host-state')).toContainText('Drain');
    await page.keyboard.press('Escape');
    await expect(host.getByRole('button', { name: en.fillDisk })).toBeHidden();

    const now = page.getByRole('button', { name: w.now, exact: true });
    await expect(now).toBeDisabled();
    await page.getByRole('slider', { name: w.label }).press('Home');
    await expect(page.locator('.workload-marks_cell')).toHaveCount(0);
    await now.click();
    await expect(host.locator('.host_host-state')).toContainText('Drain');
    await expect(now).toBeDisabled();

    for (let width = 1280; width > 900; width -= 16) {
      await page.setViewportSize({ width, height: 800 });
      expect(await cutNames(page.locator('.work_lab')), `at ${width} px`).toEqual([]);
      await expect(page.getByRole('button', { name: en.labMenu })).toBeInViewport({ ratio: 1 });
    }
    await page.setViewportSize({ width: 390, height: 844 });
    await page.locator('.phone_mbar').getByRole('button', { name: en.lab }).click();
    await page.getByRole('combobox', { name: en.allHosts }).selectOption('swarm-worker2');
    await expect(page.getByRole('tab', { name: 'swarm-worker2' })).toBeInViewport({ ratio: 0.9 });
  },
);
