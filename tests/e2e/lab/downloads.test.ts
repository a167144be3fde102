import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { test } from '../fixtures.ts';
import { hold } from '../hold.ts';
import { HostTerminal } from '../host-terminal.ts';

const laterCode = /\/(?:commands|programs|images)-[^/]*\.js/;
const create = 'docker service create -d --name myweb nginx';
const list = 'docker service ls --format {{.Name}}';

const notice = (page: Page, role: 'alert' | 'status', hasText: string) => page.getByRole(role).filter({ hasText });

test('a command waits for code that fails to download, and a reload shows the same cluster', async ({ page }) => {
  await page.route(laterCode, (route) => route.abort('internetdisconnected'));
  await page.goto('/en/first-swarm/');
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.start(`docker swarm init --advertise-addr eth0 >/dev/null; ${create}`);
  await expect(notice(page, 'alert', en.downloadFailing)).toBeVisible();

  await page.unroute(laterCode);
  await manager.expectPrompt();
  await expect(notice(page, 'alert', en.downloadFailing)).toHaveCount(0);
  expect(await manager.output(list)).toBe('myweb');
  const screen = await manager.text();
  await page.reload();
  await expect.poll(() => manager.text()).toBe(screen);
});

test('a lab says that it is waiting for a slow download', async ({ page }) => {
  const release = await hold(page, laterCode);
  await page.goto('/en/first-swarm/');
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.start('hostname');
  await expect(notice(page, 'status', en.downloadSlow)).toBeVisible();
  await release();
  await expect.poll(() => manager.rows()).toContain('swarm-manager');
  await expect(notice(page, 'status', en.downloadSlow)).toHaveCount(0);
});
