import { expect, type Frame, type Locator, type Page } from '@playwright/test';
import { incidentWords } from '../../../src/features/on-call/words/index.ts';
import { common as en, why as w } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { violations } from '../../support/axe.ts';
import { EmbeddedLab, openHost } from '../embed-host.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';
import { pressInLabMenu } from '../lab-menus.ts';

const full = { tag: '@full' };
const unplaceable = 'docker service create --name db --constraint node.labels.disk==ssd nginx';
const detached = unplaceable.replace('create', 'create -d');

const panelOf = (page: Page | Frame): Locator => page.getByRole('dialog', { name: en.why.label });
const button = (within: Page | Frame | Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });
const why = (page: Page | Frame, subject: string): Locator => button(page, `Why? Explain ${subject}`);
/** An answer is about the moment of the question, and a new task hasn't been through the scheduler yet. */
const expectPending = (page: Page | Frame): Promise<void> =>
  expect(page.locator('.machines_map')).toContainText('db.1 Pending: no suitable node', labTime);

test('a pending task is explained by keyboard, and a visit to its past loses nothing', async ({ page }) => {
  const terminal = await openLesson(page);
  await terminal.enter();
  await terminal.run(detached);
  await expectPending(page);
  await terminal.run('echo later');
  await why(page, 'task db.1').press('Enter');
  const panel = panelOf(page);
  await expect(panel.getByRole('group', { name: /db\.1.*disk/ })).toBeFocused();
  await expect(panel.getByRole('link')).toHaveAttribute('href', /\/en\/placement\/$/);
  await expect(button(panel, w.test)).toBeHidden();
  expect(await violations(page)).toEqual([]);

  await button(panel, w.replay).press('Enter');
  await expect(panel).toContainText(w.past);
  await expect(page.locator('.why_why-pins .shapes_pin').first()).toHaveText('1');
  await expect.poll(() => terminal.text()).not.toContain('later');
  await button(panel, en.run).first().press('Enter');
  await expect.poll(() => terminal.text()).toMatch(/later[^]*no suitable node/);
  await expect(button(panel, w.back)).toBeHidden();

  await panel.getByRole('button', { name: /event 1$/ }).press('Enter');
  await expect(page.locator('.machines_map')).not.toContainText('db.1');
  await page.keyboard.press('Escape');
  await expect(why(page, 'task db.1')).toBeFocused();
});

test('commands and requests are explained, and a stale answer is refreshed', full, async ({ page }) => {
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(request.url()));
  const terminal = await openLesson(page);
  const panel = panelOf(page);
  await terminal.enter();
  expect(loaded.filter((url) => /WhyAnswer|explainer/.test(url))).toEqual([]);
  await terminal.start(`${unplaceable} # <b>**x**</b>`);
  await expect(why(page, 'the command docker service create')).toBeVisible(labTime);
  // Without a diagram, the button is above the terminal, where it covers no output.
  await pressInLabMenu(page, en.asTable);
  await expect(page.locator('.why_command-why')).toContainText(en.why.waiting);
  const offer = (await page.locator('.why_command-why').boundingBox())!;
  expect(offer.y + offer.height).toBeLessThanOrEqual((await terminal.screen.boundingBox())!.y);
  await terminal.screen.click();
  await terminal.press('Control+c');
  await expect(page.locator('.why_command-why')).toContainText(en.why.interrupted);
  await pressInLabMenu(page, en.asMap);
  await expect(page.locator('.why_command-why')).toBeHidden();
  await why(page, 'the command docker service create').click();
  await expect(panel).toContainText('node.labels.disk');

  await terminal.enter();
  await terminal.run('docker service ls');
  await why(page, 'task db.1').click();
  await button(panel, w.replay).click();
  await expect(panel.getByRole('listitem').last()).toHaveAttribute('aria-current', 'step');
  await button(panel, w.back).click();
  await terminal.expectPrompt();
  await expect(panel).not.toContainText(w.stale);
  await terminal.run('docker node update --label-add disk=ssd swarm-worker1');
  await terminal.run('sleep 3');
  await button(panel, w.askAgain).click();
  await expect(panel).not.toContainText(w.stale);
  await expect(panel).toContainText('<b>**x**</b>');
  await button(panel, w.test).press('Enter');
  await expect(panel.getByRole('list').filter({ hasText: 'db.1 would be Pending' })).toBeFocused();

  await terminal.run('curl 192.168.99.102:81');
  await why(page, 'this request').click();
  await expect(panel.getByRole('heading', { level: 2 })).toContainText('192.168.99.102:81');
  await page.evaluate(() => (document.documentElement.dataset['theme'] = 'dark'));
  expect(await violations(page, { within: '.why_why-panel' })).toEqual([]);
  await page.locator('.time_time .time_undo').click();
  await expect(panel).toBeHidden();
});

test("a mistake in a command is answered with the terminal's tip", full, async ({ page }) => {
  const terminal = await openLesson(page);
  await terminal.enter();
  await terminal.run(detached);
  await terminal.run('docker service scale db 3');
  await expect(page.getByText('db=3').first()).toBeVisible();
  await why(page, 'the command docker service scale').click();
  await expect(page.locator('#why-answer')).toContainText('db=3');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a tap on Why? explains the service that is shown', full, async ({ page }) => {
    await page.goto('/en/self-healing/');
    await expect(page.locator('html')).toHaveAttribute('data-prompt');
    await page.locator('.phone_mbar').getByText(en.lab).tap();
    await why(page, 'service web').tap();
    await expect(page.locator('#why-question')).toContainText('web');
  });
});

test('the lab goes on if the explainer cannot be loaded', full, async ({ page }) => {
  await page.context().route(/\/why-[^/]*\.js/, (route) => route.abort());
  const terminal = await openLesson(page);
  await terminal.enter();
  await button(page, fill(en.moreActions, { host: 'swarm-worker1' })).click();
  await why(page, 'node swarm-worker1').click();
  await expect(panelOf(page)).toContainText(w.failed);
  expect(await terminal.output('hostname')).toBe('swarm-manager');
});

test(
  'the first lesson and the home page have no Why?, and a challenge has it as its last hint',
  full,
  async ({ page }) => {
    await page.addInitScript(() => localStorage.setItem('swarmbox:all-controls', 'off'));
    const buttons = page.locator('.why_ask-why:visible');
    for (const path of ['', 'first-swarm/', 'challenges/stuck-at-zero/']) {
      await page.goto(`/en/${path}`);
      await expect(page.locator('html')).toHaveAttribute('data-prompt');
      await expect(page.locator('astro-island[ssr] .machines_map')).toHaveCount(0);
      await expect(buttons).toHaveCount(0);
    }
    await button(page, en.hint).press('Enter');
    await expect(page.locator('.goal_hints > li').first()).toBeFocused();
    await button(page, en.nextHint).press('Enter');
    await expect(page.locator('.goal_hints > li').nth(1)).toBeFocused();
    await expect(buttons).toHaveCount(0);
    await button(page, en.nextHint).press('Enter');
    await expect(page.locator('.goal_hints')).toContainText(en.why.unlocked);
    await page.reload();
    await page.locator('.why_ask-why:visible').click();
    await expect(panelOf(page)).toContainText('node.rule');
  },
);

test('in an incident, Why? is the last hint and never rewinds', full, async ({ page }) => {
  const { hints, goal, confirm } = incidentWords.en;
  await page.goto('/en/on-call/#incident=1-easy-1');
  await new HostTerminal(page, 'swarm-manager').expectPrompt();
  for (const n of [1, 2, 3]) await button(page, `Show hint ${n}`).click();
  await expect(page.locator('.why_ask-why')).toHaveCount(0);
  await button(page, hints.askWhy).click();
  await button(panelOf(page), w.replay).click();
  await expect(panelOf(page)).toContainText(w.noRewind);
  await page.keyboard.press('Escape');
  await expect(why(page, 'the latest failed request')).toBeFocused();
  await button(page, goal.giveUp).click();
  await button(page.getByRole('dialog'), confirm.giveUpAction).click();
  await expect(page.locator('.incident-review_incident-review')).toContainText('You asked the cluster why.');
});

test('a sandboxed frame explains too', full, async ({ page, baseURL }) => {
  const host = await openHost(
    `<iframe sandbox="allow-scripts" width="760" height="520" src="${baseURL}/embed/v1/en/service-modes/"></iframe>`,
  );
  await page.goto(host.address).finally(host.close);
  const lab = (await EmbeddedLab.all(page))[0]!;
  await lab.start();
  await lab.type(detached);
  await expectPending(lab.frame);
  await why(lab.frame, 'task db.1').click();
  await expect(panelOf(lab.frame).getByRole('link')).toHaveAttribute('href', `${baseURL}/en/placement/`);
  await button(panelOf(lab.frame), en.run).first().click();
  await lab.expectRow(/no suitable node/);
});
