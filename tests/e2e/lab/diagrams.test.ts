import { expect, type Locator, type Page } from '@playwright/test';
import { diagramNames, type DiagramName } from '../../../src/lab/details/names.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { commonWords } from '../../../src/ui/words/sections/common.ts';
import { managersDiagramWords } from '../../../src/ui/words/sections/managers-diagram.ts';
import { violations } from '../../support/axe.ts';
import { EmbeddedLab, openHost } from '../embed-host.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal, languages, type Language } from '../host-terminal.ts';
import { pressInLabMenu, setSpeed } from '../lab-menus.ts';
import { layoutFaults } from '../layout-faults.ts';

const full = { tag: '@full' };
test.use({ viewport: { width: 1280, height: 720 } });

const diagramOf = (page: Page): Locator => page.locator('.diagram_diagram');
const sentenceOf = (page: Page): Locator =>
  page.locator('.diagram_diagram .diagram_diagram-caption > .diagram_sentence');
const powerButton = (page: Page, host: string, t = en): Locator =>
  page.locator('.host_host-state').getByRole('button', { name: fill(t.powerOff, { host }), exact: true });

async function choose(page: Page, name: DiagramName): Promise<void> {
  await page.locator('[popovertarget="diagram-menu"]').click();
  await page.locator('.diagram_diagram-choice').nth(diagramNames.indexOf(name)).click();
  await expect(diagramOf(page)).toHaveAttribute('data-diagram', name);
}

/** Three managers and two workers. */
async function openFiveHosts(page: Page, language: Language = 'en'): Promise<HostTerminal> {
  await page.goto(`/${language}/playground/?lab=M3%2B2`);
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.enter();
  return terminal;
}

const sixServices = [
  'docker network create -d overlay front; docker network create -d overlay back; echo x | docker secret create key -',
  'c() { docker service create -d --name shop_"$@"; }',
  'c db --network back --secret key --mount source=orders,target=/data --reserve-memory 512M redis',
  'c cache --network back redis; c worker --network back --replicas 3 alpine sleep 1d; c agent --mode global nginx',
  'c api --network front --network back --replicas 4 -p 81:80 --health-cmd true --health-interval 2s nginx',
  'c web --network front --replicas 5 -p 80:80 --constraint node.role==worker --reserve-memory 64M nginx',
  'sleep 20; curl -so /dev/null localhost',
];

for (const language of languages)
  test(`${language}: with five hosts and six services, nothing overlaps or is cut off`, async ({ page }) => {
    const terminal = await openFiveHosts(page, language);
    await setSpeed(page, 10);
    for (const line of sixServices) await terminal.run(line, labTime.timeout);
    const expectAllToFit = async (): Promise<void> => {
      // A fast lab would keep the page busy while it's measured.
      await setSpeed(page, 1);
      for (const name of diagramNames) {
        await choose(page, name);
        await expect.poll(() => layoutFaults(page.locator('#upper-pane')), { message: name }).toEqual([]);
      }
      await setSpeed(page, 10);
    };
    await expectAllToFit();
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await expectAllToFit();
    await page.emulateMedia({ reducedMotion: null });
    await choose(page, 'replicas');
    await powerButton(page, 'swarm-worker2', commonWords[language]).click();
    await terminal.enter();
    await terminal.run('sleep 30; curl -m 2 -so /dev/null swarm-worker2', labTime.timeout);
    await expectAllToFit();
    // The last manager keeps standing for election.
    await choose(page, 'managers');
    for (const host of ['swarm-manager2', 'swarm-manager3'])
      await powerButton(page, host, commonWords[language]).click();
    await expect(diagramOf(page)).toContainText(managersDiagramWords[language].roles.candidate, labTime);
    await expect.poll(() => layoutFaults(page.locator('#upper-pane'))).toEqual([]);
  });

test('beside a lesson, a lone candidate among five hosts fits below the visitors', full, async ({ page }) => {
  await page.goto('/en/shop-vacation/');
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.enter();
  await setSpeed(page, 10);
  await terminal.run('docker node promote swarm-worker1 swarm-worker2; sleep 10', labTime.timeout);
  await choose(page, 'managers');
  for (const host of ['swarm-worker1', 'swarm-manager']) {
    await page.locator(`.host_host[aria-label="${host}"] [popovertarget]`).first().click();
    const menu = page.locator(':popover-open');
    await menu.getByRole('button', { name: fill(en.powerOff, { host }), exact: true }).click();
  }
  await expect(diagramOf(page)).toContainText(managersDiagramWords.en.roles.candidate, labTime);
  expect(await layoutFaults(page.locator('#upper-pane'))).toEqual([]);
});

test('an election is announced, can be watched again, and is undone', async ({ page }) => {
  await openFiveHosts(page);
  await choose(page, 'managers');
  await setSpeed(page, 10);
  await powerButton(page, 'swarm-manager').click();
  await expect(sentenceOf(page)).toContainText('was elected leader with 2 of 3 votes', labTime);
  await expect(page.getByRole('status').filter({ hasText: 'was elected leader' })).toHaveCount(1);
  await page.getByRole('button', { name: en.diagrams.again }).click();
  await expect(sentenceOf(page)).toContainText('asks the others for their votes');
  await expect(page.locator('.wires_wire-dot.wires_played')).toHaveCount(1);
  await page.locator('.time_time .time_undo').click();
  await expect(diagramOf(page)).toContainText('3 of 3: a majority');
  expect(await violations(page, { within: '#map' })).toEqual([]);
});

test('heartbeats have a contrast of 3 to 1 with the swarm behind them, in both themes', full, async ({ page }) => {
  await openFiveHosts(page);
  const luminanceOf = (selector: string, property: 'stroke' | 'backgroundColor'): Promise<number> =>
    page
      .locator(selector)
      .first()
      .evaluate((element, name) => {
        // A canvas converts any notation of a color.
        const canvas = new OffscreenCanvas(1, 1).getContext('2d')!;
        canvas.fillStyle = getComputedStyle(element)[name];
        canvas.fillRect(0, 0, 1, 1);
        const { data } = canvas.getImageData(0, 0, 1, 1);
        return [0.2126, 0.7152, 0.0722].reduce(
          (sum, weight, i) => sum + weight * ((data[i]! / 255 + 0.055) / 1.055) ** 2.4,
          0,
        );
      }, property);
  for (const colorScheme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme });
    const both = [
      await luminanceOf('.wires_wires > svg > path:not([data-tone])', 'stroke'),
      await luminanceOf('.wires_wires > .wires_enclosure', 'backgroundColor'),
    ];
    expect((Math.max(...both) + 0.05) / (Math.min(...both) + 0.05), colorScheme).toBeGreaterThanOrEqual(3);
  }
});

test('with reduced motion, the steps of an event are a numbered list', full, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const terminal = await openFiveHosts(page);
  await terminal.run('docker service create -q --name web --replicas 2 nginx');
  await expect(page.locator('.diagram_event-steps li')).toHaveText([/^1.*created/, /^2.*assigns/, /^3.*start/]);
  await expect(page.getByRole('button', { name: en.diagrams.again })).toBeHidden();
});

test("a task's details are in their place as soon as they have loaded", async ({ page }) => {
  const terminal = await openFiveHosts(page);
  await setSpeed(page, 10);
  await terminal.run('docker service create -q --name a-name-that-widens-the-details nginx');
  await page.getByRole('button', { name: en.pause, exact: true }).click();
  let release!: () => void;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.route(/WorkloadDetails/, (route) => released.then(() => route.continue()));
  await page.locator('.host_host .workload-marks_cell').click();
  const popover = page.locator(':popover-open');
  await expect(popover).toHaveText(en.loading);
  // Observers are called in the order of their creation, just before the browser paints.
  await popover.evaluate((panel) => {
    const rightOf = (element: Element): number => element.getBoundingClientRect().right;
    new ResizeObserver(() => {
      if (panel.querySelector('.workload-marks_workload-details'))
        panel.dataset['offset'] ??= String(Math.round(Math.abs(rightOf(panel) - rightOf(panel.parentElement!))));
    }).observe(panel);
  });
  release();
  await expect(popover).toHaveAttribute('data-offset', '0');
});

test('Why? stays until the next command, and shows the moment of the cause', async ({ page }) => {
  const terminal = await openFiveHosts(page);
  await setSpeed(page, 10);
  await terminal.run('docker service create -q --name web --constraint node.role==worker --replicas 2 nginx');
  await terminal.run('curl localhost:81; sleep 30', labTime.timeout);
  const buttons = page.locator('.why_ask-why:visible');
  await expect(buttons).toHaveAccessibleName(/this request/);
  await terminal.run('ssh swarm-worker1 "docker kill \\$(docker ps -q)"; sleep 30', labTime.timeout);
  await expect(buttons).toHaveAccessibleName(/service web/);

  await page.locator('.host_host[aria-label="swarm-worker1"] .workload-marks_cell').click();
  await page.locator('.workload-marks_workload-details > b ~ p', { hasText: 'Failed' }).getByRole('button').click();
  await expect(diagramOf(page)).toHaveAttribute('data-past');
  await expect(sentenceOf(page)).toContainText('failed, so the manager is replacing it');
  await page.getByRole('button', { name: en.diagrams.backToNow }).first().click();
  await expect(sentenceOf(page)).toContainText('has replaced');
});

test(
  'a step chooses the diagram, which holds back its details until the prediction is made',
  full,
  async ({ page }) => {
    await page.goto('/en/quorum/#no-quorum');
    await expect(diagramOf(page)).toHaveAttribute('data-diagram', 'managers', labTime);
    await expect(page.getByRole('button', { name: en.diagrams.unveil })).toBeVisible();
    await expect(diagramOf(page)).not.toContainText('majority');
    await page.locator('#no-quorum label:has([type=radio])').first().click();
    await expect(diagramOf(page)).toContainText('2 of 3: a majority');
  },
);

test('a diagnosis is not given away until the learner asks why', full, async ({ page }) => {
  await page.goto('/en/network-faults/');
  const terminal = new HostTerminal(page, 'swarm-worker1');
  await page.getByRole('tab', { name: 'swarm-worker1' }).click();
  await terminal.enter();
  await terminal.run('docker exec $(docker ps -q -f name=client) wget -qO- -T 3 api', labTime.timeout);
  await expect(diagramOf(page)).toHaveAttribute('data-diagram', 'networks');
  await expect(diagramOf(page)).not.toContainText(/firewall/i);
  await page.locator('[popovertarget="diagram-menu"]').click();
  await expect(page.locator('.diagram_diagram-choice:enabled')).toHaveCount(0);
  await page.keyboard.press('Escape');
  await page.locator('.diagram_diagram-caption .why_ask-why:visible').click();
  await expect(diagramOf(page)).toContainText(/firewall/i);
});

test('a diagnosis shows its cause once a command has printed it', async ({ page }) => {
  await page.goto('/en/watching/');
  const terminal = new HostTerminal(page, 'swarm-worker1');
  await terminal.enter();
  await terminal.run('df -h /');
  await expect(diagramOf(page)).toHaveAttribute('data-diagram', 'data');
  await expect(diagramOf(page)).not.toContainText('Log of');
  await terminal.run('du -sh /var/lib/docker/containers/*/*.log');
  await expect(diagramOf(page)).toContainText('Log of api.1');
});

test('the table holds back the same cause as the diagram', async ({ page }) => {
  await page.goto('/en/placement/#reserve');
  await new HostTerminal(page, 'swarm-manager').enter();
  await pressInLabMenu(page, en.asTable);
  const table = page.locator('.cluster-table_cluster-table');
  await expect(table).toContainText('Pending', labTime);
  await expect(table).not.toContainText('no suitable node');
  await table.locator('.why_ask-why:visible').first().click();
  await expect(table).toContainText('no suitable node');
});

test("a lesson's still is only for print", full, async ({ page }) => {
  await page.goto('/en/placement/');
  await expect(page.locator('[data-still] img')).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('[data-still] img')).toBeVisible();
});

test('an embedded lab shows the diagram that its attribute names', full, async ({ page, baseURL }) => {
  const host = await openHost(
    `<script src="${baseURL}/embed/v1/embed.js"></script><swarm-lab hosts="3" diagram="managers"></swarm-lab>`,
  );
  await page.goto(host.address).finally(host.close);
  const lab = (await EmbeddedLab.all(page))[0]!;
  await lab.start();
  await expect(lab.frame.locator('.diagram_diagram')).toContainText('swarm-manager is the only manager');
});

test('an embedded lab takes a focus as a property, and keeps the method of that name', async ({ page, baseURL }) => {
  const run = 'docker service create -d --name web nginx; docker service create -d --name db redis';
  const host = await openHost(
    `<script src="${baseURL}/embed/v1/embed.js"></script><swarm-lab diagram="replicas" run="${run}"></swarm-lab>
    <script>const lab = document.querySelector('swarm-lab'); lab.focus = ['web', 'later']; lab.focus();</script>`,
  );
  await page.goto(host.address).finally(host.close);
  const lab = (await EmbeddedLab.all(page))[0]!;
  await lab.start();
  await expect(lab.frame.locator('.workloads_cells > [data-dimmed]')).toContainText('db.1', labTime);
  expect(await page.locator('swarm-lab').evaluate((element) => typeof element.focus)).toBe('function');
});

test('History explains a failed request, and shows an earlier moment while the lab goes on', async ({ page }) => {
  await page.goto('/en/rolling-updates/#no-gap');
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.enter();
  await page.getByRole('button', { name: en.diagrams.unveil }).click();
  await choose(page, 'history');
  await terminal.enter();
  await terminal.run('docker service update --force solo', labTime.timeout);
  await expect(sentenceOf(page)).toContainText(/Updating solo took \d+ s\. \d requests failed/, labTime);
  expect(await layoutFaults(page.locator('#upper-pane'))).toEqual([]);
  expect(await violations(page, { within: '#map' })).toEqual([]);

  await diagramOf(page)
    .getByRole('button', { name: /^0 s: docker service update --force solo/ })
    .focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.locator('.chart_chart-line .why_ask-why').first().click();
  await expect(page.locator('.why_why-panel')).toContainText('waiting for the old one to stop');
  await page.keyboard.press('Escape');

  await diagramOf(page)
    .getByRole('button', { name: /^5 s\./ })
    .click();
  await expect(sentenceOf(page)).toContainText('At 5 s');
  await expect(diagramOf(page)).toContainText('Updating');
  expect(await terminal.output('docker service inspect -f {{.UpdateStatus.State}} solo')).toBe('completed');
  await expect(diagramOf(page)).toHaveAttribute('data-diagram', 'history');
});
