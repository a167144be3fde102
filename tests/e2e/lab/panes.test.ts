import { expect, type Page } from '@playwright/test';
import { violations } from '../../support/axe.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { termNamed } from '../../../src/ui/words/glossary.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { test } from '../fixtures.ts';
import { dockOf } from '../goal-dock.ts';
import { hold, lessons } from '../hold.ts';
import { HostTerminal, type Language } from '../host-terminal.ts';
import { pressInTerminalMenu } from '../lab-menus.ts';

const words = { ko, en };

async function open(page: Page, language: Language, path = 'service-modes/'): Promise<HostTerminal> {
  await page.goto(`/${language}/${path}`);
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  return manager;
}

test.describe('in Korean', () => {
  const language = 'ko';
  const t = words[language];

  test('the browser shows a page, the tasks that answered, and the path of a request', async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const manager = await open(page, language);
    await manager.run('docker service create --name web --replicas 3 -p 80:80 nginx');
    await page.getByRole('tab', { name: t.browser, exact: true }).click();
    const address = page.getByRole('textbox', { name: t.address });
    await address.fill('swarm-worker1');
    await address.press('Enter');
    await expect(page.frameLocator('.browser_browser iframe').getByRole('heading')).toHaveText('Welcome to nginx!');
    await page.getByRole('button', { name: fill(t.times, { n: 10 }) }).click();
    const shares = page.locator('.browser_shares li');
    await expect(shares).toHaveCount(3);
    await expect
      .poll(async () => (await shares.locator('.num').allTextContents()).reduce((sum, n) => sum + Number(n), 0))
      .toBe(10);
    for (const n of await shares.locator('.num').allTextContents()) expect([3, 4]).toContain(Number(n));
    const answers = page.locator('.browser_browser aside');
    expect(await answers.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
    // The frame of the page allows no scripts, so axe cannot run there.
    expect(await violations(page, { within: '#map', without: '.browser_browser iframe' })).toEqual([]);

    await page.getByRole('button', { name: fill(t.showPath, { n: 11 }) }).click();
    const path = page.getByRole('list', { name: t.requestPath });
    await expect(path).toContainText(t.client);
    await expect(path).toContainText('swarm-worker1:80');
    await expect(path).toContainText(t.balanced);
    await expect(path).toContainText(/web\.\d @ swarm-/);
    await page.getByRole('tab', { name: t.cluster, exact: true }).click();
    await page.evaluate(() => document.labPage!.diagrams.choose('networks'));
    await expect(page.locator('.diagram_diagram')).toContainText('swarm-worker1:80');

    await page.getByRole('tab', { name: t.browser, exact: true }).click();
    await address.fill('http://192.168.99.101:81/');
    await address.press('Enter');
    await expect(page.getByRole('heading', { name: t.faults['connection refused'].title })).toBeVisible();
    expect(await violations(page, { within: '#map' })).toEqual([]);
  });

  test(
    'the list of keyboard shortcuts opens and closes, and terms show their meaning',
    { tag: '@full' },
    async ({ page }) => {
      await open(page, language, 'service-modes/#global');
      await page.locator('body').press('Escape');
      await pressInTerminalMenu(page, t.shortcuts);
      const list = page.getByRole('dialog', { name: t.shortcuts });
      await expect(list).toContainText('Alt 1');
      expect(await violations(page, { within: '.top_keys-list' })).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(list).toBeHidden();

      const term = page.locator('[data-step="global"] dfn').first();
      const link = term.getByRole('link').first();
      const meaning = term.getByRole('link', { name: t.glossary });
      await expect(link).toHaveAccessibleDescription(termNamed('global').means[language]);
      await link.click();
      await expect(meaning).toBeInViewport({ ratio: 1 });
      await expect(link).toBeFocused();
      expect(await violations(page, { within: 'dfn' })).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(meaning).toBeHidden();
      await page.keyboard.press('Enter');
      await expect(meaning).toBeVisible();
      await page.locator('h2:visible').first().click();
      await expect(meaning).toBeHidden();
      await link.hover();
      await meaning.click();
      await expect(page).toHaveURL(new RegExp(`/${language}/glossary/#global$`));
      await expect(page.locator('.page_glossary :target')).toBeVisible();
      expect(await violations(page)).toEqual([]);
    },
  );
});

test(
  'the browser opens the page of a published port, which counts for no goal and replaces no choice',
  { tag: '@full' },
  async ({ page }) => {
    const manager = await open(page, 'en', 'ingress/#any-door');
    const shown = page.frameLocator('.browser_browser iframe').locator('body');
    const address = page.getByRole('textbox', { name: en.address });
    await page.getByRole('tab', { name: en.browser, exact: true }).click();
    await expect(shown).toContainText('Hello');
    await expect(page.locator('.browser_statusline')).toContainText(en.openedByItself);
    await expect(dockOf(page)).toContainText('port 80 on swarm-manager yet');
    await address.press('Enter');
    await expect(dockOf(page)).toContainText('port 80 on swarm-worker1 yet');

    // The pane opens a port that is published later, and the focus stays in the terminal.
    await page.goto('/en/service-modes/');
    await manager.enter();
    await page.getByRole('tab', { name: en.browser, exact: true }).click();
    await manager.run('docker service create --name web -p 8080:80 nginx');
    await expect(page.frameLocator('.browser_browser iframe').getByRole('heading')).toHaveText('Welcome to nginx!');
    await expect(address).toHaveValue(/:8080\/$/);
    expect(await manager.screen.evaluate((screen) => screen.contains(document.activeElement))).toBe(true);

    // The page's own requests cannot be undone, and the pane keeps an address that the learner has opened.
    await expect(page.getByRole('button', { name: `${en.undo}: docker service create --name web` })).toBeVisible();
    await address.fill('swarm-worker1:81');
    await address.press('Enter');
    await expect(page.getByRole('heading', { name: en.faults['connection refused'].title })).toBeVisible();
    await manager.run('docker service create --name second -p 81:80 nginx; sleep 3');
    await expect(page.getByRole('heading', { name: en.faults['connection refused'].title })).toBeVisible();
  },
);

test('one Undo takes back a change of a link', async ({ page }) => {
  await open(page, 'en');
  const tools = page.getByRole('button', { name: fill(en.moreActions, { host: 'swarm-worker1' }) });
  await tools.click();
  const link = page.getByLabel(fill(en.linkTo, { host: 'swarm-worker1', peer: 'swarm-manager' }));
  await link.selectOption('slow');
  await link.selectOption('oneWay');
  await expect(link).toHaveValue('oneWay');
  await page.getByRole('button', { name: `${en.undo}: ` }).click();
  await expect(page.locator('.terminal_preparing')).toHaveCount(0);
  // Whatever is typed next goes to the terminal, where Enter can't undo more.
  await expect(page.locator('.terminal_screen:not([hidden]) textarea')).toBeFocused();
  await tools.click();
  await expect(link).toHaveValue('slow');
});

test('an output that answers a prediction is hidden until its command has run', async ({ page }) => {
  await page.goto('/en/service-modes/#new-node');
  const step = page.locator('[data-step="new-node"]');
  const output = step.locator('.prose_out pre').first();
  await expect(step.locator('.goal_quiz.prose_open')).toBeVisible();
  await expect(output).toBeHidden();
  // Our lessons show such outputs only after the step is solved, but an author may put one right below the prediction.
  await step.evaluate((section) =>
    section.querySelector('.goal_quiz')!.parentElement!.after(section.querySelector('.prose_out')!),
  );
  await expect(step.locator('.prose_out')).toBeVisible();
  await expect(output).toBeHidden();
  await step.locator('.goal_quiz label').first().click();
  await expect(step.locator('.goal_quiz label').first()).toHaveClass(/_on\b/);
  await expect(output).toBeHidden();
  await step.getByRole('combobox').selectOption('swarm-worker3');
  await step.getByRole('button', { name: en.run, exact: true }).nth(1).click();
  await expect(output).toBeVisible();
});

test('an answer that is picked before its script has loaded counts afterwards', { tag: '@full' }, async ({ page }) => {
  const release = await hold(page, /PredictBox\..*\.js$/);
  await page.goto('/en/service-modes/#new-node');
  const step = page.locator('[data-step="new-node"]');
  await step.locator('.goal_quiz label').first().click();
  await expect(step.locator('astro-island[ssr] .goal_quiz')).toBeVisible();
  await release();
  await expect(step.locator('.goal_quiz label').first()).toHaveClass(/_on\b/);
  await expect(step.locator('.goal_quiz')).not.toHaveClass(/_open\b/);
});

test('an answer that is picked before the lesson has loaded stays', { tag: '@full' }, async ({ page }) => {
  const release = await hold(page, lessons);
  await page.goto('/en/service-modes/#new-node', { waitUntil: 'commit' });
  const step = page.locator('[data-step="new-node"]');
  await step.locator('.goal_quiz label').first().click();
  await release();
  // The page prepares the step after the lesson has loaded.
  await expect(page.locator('.xterm-rows').first()).toContainText('root@swarm-manager:~#');
  await expect(step.locator('.goal_quiz label').first()).toHaveClass(/_on\b/);
  await expect(step.locator('.goal_quiz')).not.toHaveClass(/_open\b/);
  await page.reload();
  await expect(step.locator('.goal_quiz label').first()).toHaveClass(/_on\b/);
});

test('the sizes of the panes are the same after a reload', { tag: '@full' }, async ({ page }) => {
  await page.goto('/en/service-modes/');
  const splitter = page.getByRole('separator', { name: en.textAndLab });
  // The splitter works a moment after the prompt has appeared.
  await expect(async () => {
    await splitter.press('Home');
    await expect(splitter).toHaveAttribute('aria-valuenow', '360', { timeout: 200 });
  }).toPass();
  for (let n = 0; n < 3; n++) await splitter.press('ArrowRight');
  await expect(splitter).toHaveAttribute('aria-valuenow', '408');
  await page.reload();
  await expect(splitter).toHaveAttribute('aria-valuenow', '408');
});

test('the timeline stays where its knob is let go, however fast it was dragged', { tag: '@full' }, async ({ page }) => {
  // Wide enough for every command to have a mark of its own.
  await page.setViewportSize({ width: 1920, height: 900 });
  await page.goto('/en/service-modes/');
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  for (const word of ['one', 'two', 'three', 'four', 'five']) await manager.run(`echo ${word}`);
  await expect(page.locator('.timeline_scrub .timeline_mk')).toHaveCount(5);
  const { x, y, width, height } = (await page.locator('.timeline_scrub .timeline_rail').boundingBox())!;
  const third = (await page.locator('.timeline_scrub .timeline_mk').nth(2).boundingBox())!;
  await page.mouse.move(x + width - 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(third.x + third.width / 2 - 3, y + height / 2, { steps: 30 });
  await page.mouse.up();
  await expect(page.locator('.terminal_preparing')).toHaveCount(0);
  await expect.poll(() => manager.text()).toMatch(/^one$(?![^]*three)/m);
  await expect(page.locator('.timeline_scrub .timeline_tip')).toContainText('echo two');
});
