import { expect, type Locator, type Page } from '@playwright/test';
import { violations } from '../../support/axe.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { test } from '../fixtures.ts';
import { hold } from '../hold.ts';
import { dockOf, goOn } from '../goal-dock.ts';
import { HostTerminal, type Language } from '../host-terminal.ts';
import { pressInLabMenu } from '../lab-menus.ts';

const words = { ko, en };

async function open(page: Page, lesson: string, language: Language): Promise<HostTerminal> {
  await page.goto(`/${language}/${lesson}/`);
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  return manager;
}

async function finish(page: Page, step: string, language: Language): Promise<void> {
  const goal = page.locator(`[data-step="${step}"]`).getByRole('region', { name: words[language].goal });
  await expect(goal).toHaveClass(/_met\b/);
  await goOn(page);
}

/** Presses a button by keyboard. */
async function press(button: Locator): Promise<void> {
  await button.focus();
  await button.press('Enter');
}

test(
  'a host that is switched off while the first step is prepared goes off when that has begun',
  { tag: '@full' },
  async ({ page }) => {
    const release = await hold(page, /\/emulator-[^/]*\.js$/);
    await page.goto('/en/node-failure/');
    await expect(page.getByText(en.preparing)).toBeVisible();
    await expect(page.locator('.lesson-text_step[data-now] .step-bars_steps i.step-bars_now')).toHaveCount(1);
    await release();
    const host = page.getByRole('group', { name: 'swarm-worker1', exact: true });
    await press(host.getByRole('button', { name: fill(en.powerOff, { host: 'swarm-worker1' }) }));
    await expect(host).toContainText(en.poweredOff);
    await press(page.getByRole('button', { name: en.settle }));
    await finish(page, 'power-off', 'en');
  },
);

test.describe('in Korean', () => {
  const language = 'ko';
  const t = words[language];
  const onHost = (text: string, host: string): string => fill(text, { host });

  test('the first swarm, done by typing', { tag: '@full' }, async ({ page }) => {
    const manager = await open(page, 'first-swarm', language);
    await manager.run('docker run -d --name web -p 8080:80 demo/web:1.0');
    await expect(page.locator('.machines_map .workload-marks_cell')).toContainText('web');
    // One line leads the visitors to the host's port, and a second one from there to the container.
    await expect(page.locator('.visitors_entrance [data-lines=working]')).toHaveAttribute('d', /^M[^M]+M[^M]+$/);
    await finish(page, 'one-server', language);
    await press(page.getByRole('button', { name: onHost(t.powerOff, 'swarm-manager') }));
    await finish(page, 'outage', language);
    await manager.enter();
    const told = await manager.output('docker swarm init --advertise-addr 192.168.99.101');
    const join = /docker swarm join --token \S+ 192\.168\.99\.101:2377/.exec(told.replace(/\n(?=\S)/g, ''))?.[0];
    expect(join).toBeDefined();
    await finish(page, 'init', language);
    // Opening the next step does not solve it.
    await expect(dockOf(page).getByRole('button', { name: t.hint, exact: true })).toBeVisible();
    for (const [step, host] of [
      ['join-one', 'swarm-worker1'],
      ['join-two', 'swarm-worker2'],
    ] as const) {
      const worker = new HostTerminal(page, host);
      await worker.enter();
      await worker.run(join!);
      await finish(page, step, language);
    }
    await manager.enter();
    await manager.run('docker service create -d --name web --replicas 3 -p 8080:80 demo/web:1.0');
    await finish(page, 'first-service', language);
    await manager.enter();
    await manager.run('for i in $(seq 6); do curl -m 2 192.168.99.101:8080; done');
    await finish(page, 'requests', language);
    await press(page.getByRole('button', { name: onHost(t.powerOff, 'swarm-worker1') }));
    await press(page.getByRole('button', { name: t.settle }));
    await finish(page, 'power-off', language);
    await expect(page.locator('.lesson-text_recap')).toBeVisible();
  });

  test('a node fails and comes back, controlled on the map by keyboard', { tag: '@full' }, async ({ page }) => {
    const manager = await open(page, 'node-failure', language);
    const host = page.getByRole('group', { name: 'swarm-worker1', exact: true });
    await press(host.getByRole('button', { name: onHost(t.powerOff, 'swarm-worker1') }));
    await expect(host).toContainText(t.poweredOff);
    // The managers show the host as Ready until they have missed its heartbeats for a while.
    await press(page.getByRole('button', { name: t.settle }));
    await expect(host).toContainText('Down');
    await expect(page.getByRole('status').filter({ hasText: t.settled })).toBeAttached();
    await finish(page, 'power-off', language);

    await manager.screen.click();
    expect(await manager.output(`docker service ls --format '{{.Name}} {{.Replicas}}'`)).toBe('agent 3/2\nweb 8/6');
    await page.getByText(/^(앞의 수가 더 커요|The first number is bigger)$/).click();
    await finish(page, 'replaced', language);

    await press(host.getByRole('button', { name: onHost(t.powerOn, 'swarm-worker1') }));
    await press(page.getByRole('button', { name: t.settle }));
    await finish(page, 'comes-back', language);
  });

  test('faults of disk and links, by keyboard, on the map and in the table', { tag: '@full' }, async ({ page }) => {
    await open(page, 'service-modes', language);
    const host = page.getByRole('group', { name: 'swarm-worker1', exact: true });
    const menu = host.getByRole('button', { name: onHost(t.moreActions, 'swarm-worker1') });
    await press(menu);
    await expect(host.locator(':popover-open')).toBeVisible();
    await press(host.getByRole('button', { name: t.fillDisk }));
    const link = host.getByRole('combobox', { name: fill(t.linkTo, { host: 'swarm-worker1', peer: 'swarm-manager' }) });
    await link.selectOption(t.links.oneWay);
    await expect(host.getByRole('list', { name: onHost(t.faultsOf, 'swarm-worker1') })).toContainText(
      `→ swarm-manager ${t.links.oneWay}`,
    );
    await expect(link).toHaveValue('oneWay');
    expect(await violations(page, { within: '#map' })).toEqual([]);

    await pressInLabMenu(page, t.asTable);
    const table = page.getByRole('table', { name: t.tableCaption });
    await expect(table).toContainText(t.diskFull);
    await press(table.getByRole('button', { name: onHost(t.moreActions, 'swarm-worker1') }));
    await press(table.getByRole('button', { name: t.freeDisk }));
    await expect(table).not.toContainText(t.diskFull);
    expect(await violations(page, { within: '#map' })).toEqual([]);
  });
});
