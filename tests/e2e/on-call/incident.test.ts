import { expect, type Page } from '@playwright/test';
import { generateIncident } from '../../../src/features/on-call/model/generate.ts';
import { planIncident } from '../../../src/features/on-call/model/plan.ts';
import { incidentDebriefWords, incidentWords } from '../../../src/features/on-call/words/index.ts';
import { violations } from '../../support/axe.ts';
import { labTime, test, testOnDisk } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

const w = incidentWords.en;
const { title, faults } = generateIncident({ version: 1, difficulty: 'easy', seed: 1 });
const [{ hints, repairs }] = faults;

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Enters a host's terminal, starting from the tabs of the hosts. */
async function enter(page: Page, host: string): Promise<HostTerminal> {
  const terminal = new HostTerminal(page, host);
  await page.getByRole('tablist').last().getByRole('tab', { selected: true }).focus();
  while (!(await terminal.screen.isVisible())) await terminal.press('ArrowRight');
  await terminal.press('Alt+2', 'Enter');
  await terminal.expectPrompt();
  return terminal;
}

/** Presses "Wait 30 s" until something has happened. */
const waitUntil = (page: Page, check: () => Promise<void>): Promise<void> =>
  expect(async () => {
    await button(page, w.time.wait).press('Enter');
    await check();
  }).toPass({ intervals: [0] });

test(
  'an incident is resolved by keyboard after a reload, and the page follows the address',
  { tag: '@full' },
  async ({ page }) => {
    await page.goto('/en/on-call/#incident=1-eas');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(w.badLink.title);
    await page.evaluate(() => (location.hash = 'incident=1-easy-1'));
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(title.en);
    await new HostTerminal(page, 'swarm-manager').expectPrompt(120_000);
    const clock = page.getByRole('timer');
    await expect(clock).toHaveText(`${w.elapsed} 0:00`);

    // The skip link must not replace the incident in the address.
    await page.locator('.skip-links_skip a[href="#screens"]').press('Enter');
    await page.keyboard.press('Enter');
    await page.keyboard.type('echo on call\n');
    await button(page, 'Show hint 1').press('Enter');
    const hint = page.locator('[data-hint]');
    await expect(hint).toBeFocused();
    await button(page, 'Pause').press('Enter');
    await button(page, w.time.wait).press('Enter');
    await expect(clock).not.toContainText(/0:[0-2]\d/);
    expect(await violations(page)).toEqual([]);

    await page.reload();
    await expect(hint).toContainText(hints[0].en.replaceAll('`', ''));
    await expect(button(page, w.time.wait)).toBeEnabled();
    await expect(clock).not.toContainText(/0:[0-2]\d/);
    await expect.poll(() => new HostTerminal(page, 'swarm-manager').rows()).toContain('on call');

    for (const { host, line } of repairs[0].commands) {
      const terminal = await enter(page, host);
      await terminal.type(`clear; ${line}; echo ended=$?; cd\n`);
      await waitUntil(page, () => expect.poll(() => terminal.text(), { timeout: 1000 }).toMatch(/ended=\d/));
      await (await enter(page, host)).clear();
    }
    await waitUntil(page, () => expect(button(page, w.goal.review)).toBeVisible({ timeout: 1000 }));
    await button(page, w.goal.review).press('Enter');
    await expect(page.locator('.on-call_on-call-page')).toBeFocused();

    await page.goBack();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(w.badLink.title);
  },
);

testOnDisk('a hard incident closes the map, tests the repair, and asks for the cause', async ({ page }) => {
  const id = Array.from({ length: 200 }, (_, i) => ({ version: 2, difficulty: 'hard', seed: i + 1 }) as const).find(
    (each) => planIncident(each).causes[0]!.id === 'idle-connections',
  )!;
  const [fault] = generateIncident(id).faults;
  const { question, events, looseEnds } = incidentDebriefWords.en;
  await page.goto(`/en/on-call/#incident=2-hard-${id.seed}`);
  await expect(page.locator('.incident_incident-report')).toHaveCSS('display', 'grid');
  await new HostTerminal(page, 'swarm-manager').expectPrompt(120_000);
  const map = page.locator('#upper-pane');
  await expect(map).toHaveText(w.map.closed + w.map.open);
  await button(page, w.map.open).press('Enter');
  await expect(map).toContainText('swarm-worker1');

  /** Runs a command, and waits until no request fails any more. */
  async function repairWith(line: string): Promise<void> {
    await (await enter(page, 'swarm-manager')).type(`${line}\n`);
    for (let i = 0; i < 3; i++) await button(page, w.time.wait).press('Enter');
  }
  const { app } = planIncident(id);
  await repairWith(`docker service update -d --force ${app.name}_${app.services.web}`);
  await expect(page.locator('.incident_incident-goal')).toContainText('Not yet.', labTime);
  await repairWith(fault.repairs[0].commands.map(({ line }) => line).join('; '));
  await button(page, w.goal.review).press('Enter', labTime);

  await page.getByRole('radio', { name: fault.title.en }).press('Space');
  expect(await violations(page)).toEqual([]);
  await button(page, question.answer).press('Enter');
  await expect(page.getByRole('heading', { name: fault.title.en })).toBeFocused();
  await page.reload();
  await expect(page.getByText(question.right)).toBeVisible(labTime);
  await expect(page.getByText(events.map)).toBeVisible();
  await expect(page.getByText(looseEnds.checking)).toBeHidden(labTime);
  await expect(page.getByText(looseEnds.failed)).toBeHidden();

  // Whether the needless restart counts as an outage depends on when it was typed.
  const badge = page.locator('.incident-review_incident-review header .badge_badge').first();
  await expect(badge).toHaveText(/^Resolved · (clean|1 side effect)$/);
  const result = new RegExp(`Resolved in \\d+:\\d\\d · ${(await badge.textContent())!.split(' · ')[1]}`);
  await expect(page.locator('.incident-review_share-result')).toContainText(result);
  await page.evaluate(() => (location.hash = ''));
  await expect(page.getByRole('region', { name: 'Recent results' })).toContainText(result);
});
