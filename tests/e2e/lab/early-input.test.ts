import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { homeWords } from '../../../src/ui/words/sections/home.ts';
import { searchWords } from '../../../src/ui/words/sections/search.ts';
import { labTime, test } from '../fixtures.ts';
import { hold, lessons, topBar } from '../hold.ts';
import { chooseInDock, dockOf } from '../goal-dock.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';
import { pressInTerminalMenu } from '../lab-menus.ts';

/* What a learner does before the page's scripts have arrived. */

test(
  'a tap on Run before anything has loaded waits, and a double tap runs once',
  { tag: '@full' },
  async ({ page }) => {
    const release = await hold(page, /\.js$/);
    await page.goto('/en/service-modes/', { waitUntil: 'commit' });
    const run = page.locator('[data-step="replicated"] [data-run]').first();
    await run.dblclick();
    await expect(run).toHaveAttribute('aria-busy', 'true');
    await release();
    const manager = new HostTerminal(page, 'swarm-manager');
    const ran = async (): Promise<string> => {
      await expect.poll(() => manager.text(), labTime).toContain('converged');
      await manager.expectPrompt();
      return manager.output('history | grep -c "create --name [m]yweb"');
    };
    expect(await ran()).toBe('1');
    await expect(run).not.toHaveAttribute('aria-busy');

    await manager.run('docker service rm myweb');
    // The system decides how slow a double click may be.
    await run.dblclick({ delay: 600 });
    expect(await ran()).toBe('2');
  },
);

test('on the front page too, a tap before anything has loaded waits', { tag: '@full' }, async ({ page }) => {
  const release = await hold(page, /\.js$/);
  await page.goto('/en/', { waitUntil: 'commit' });
  const { demo } = homeWords.en;
  await page.getByRole('button', { name: demo.cut }).click();
  await page.getByRole('button', { name: demo.openTerminal }).click();
  await release();
  await expect(page.getByRole('button', { name: demo.turnOn })).toBeVisible();
  await expect(page.locator('.machines_map').getByRole('group', { name: 'swarm-worker1', exact: true })).toContainText(
    'Powered off',
  );
  await new HostTerminal(page, 'swarm-manager').enter();
  await expect(page.locator('[aria-busy]')).toHaveCount(0);
});

test('keys that are typed before the terminal has loaded reach the shell in order', async ({ page }) => {
  const release = await hold(page, /\.js$/);
  await page.goto('/en/service-modes/', { waitUntil: 'commit' });
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.screen.click();
  await manager.type('echo earlu');
  await manager.press('Backspace');
  await manager.type('y; ec');
  await expect(manager.screen.locator('.terminal_starting-notice')).toHaveText(`${en.starting} echo early; ec`);
  await release();
  await expect.poll(() => manager.lastRow()).toContain(`${manager.prompt} echo early; ec`);
  // The prompt appears once, not also above the typed line.
  expect((await manager.rows())[0]).toBe(`${manager.prompt} echo early; ec`);
  await manager.type('ho late');
  await manager.submit('echo early; echo late');
  expect((await manager.rows()).filter((row) => /^(early|late)$/.test(row))).toEqual(['early', 'late']);
});

test('the terminal takes a command while the emulator is still being fetched', { tag: '@full' }, async ({ page }) => {
  const release = await hold(page, /\/emulator-[^/]*\.js$/);
  const manager = await openLesson(page);
  // Meanwhile the page's components are hydrated, without changing the terminal.
  await manager.screen.focus();
  await manager.press('Enter');
  await manager.type('hostname');
  await expect(page.locator('html')).not.toHaveClass(/starting/);
  await expect(page.locator('astro-island[ssr]')).toHaveCount(0);
  await expect(page.locator('.terminal_preparing .terminal_keys')).toHaveText('hostname');
  await manager.press('Enter');
  await release();
  const lines = [`${manager.prompt} hostname`, 'swarm-manager', manager.prompt];
  await expect.poll(async () => (await manager.rows()).slice(0, 3)).toEqual(lines);
  await expect(manager.screen.locator('.terminal_starting-notice')).toBeHidden();
  // The terminal has the focus, so typed keys reach it.
  await manager.type('echo on');
  await manager.submit('echo on');
});

test(
  'the terminal works before the components are there, which then know what was done',
  { tag: '@full' },
  async ({ page }) => {
    const release = await hold(page, /\/LessonLab\.[^/]*\.js$/);
    const manager = await openLesson(page);
    await manager.screen.click();
    await manager.expectPrompt();
    await manager.run('docker service create --detach --name myweb --replicas 2 -p 80:80 nginx');
    await release();
    await expect(dockOf(page)).toContainText(en.goalMet);
    await pressInTerminalMenu(page, en.transcript);
    await expect(page.getByRole('log').getByRole('heading')).toContainText(['docker service create']);
  },
);

test('buttons of a step that are pressed before the lesson is there take effect when it comes', async ({ page }) => {
  const release = await hold(page, lessons);
  await page.goto('/en/service-modes/', { waitUntil: 'commit' });
  const goal = page.locator('[data-step="replicated"]').getByRole('region', { name: en.goal });
  await dockOf(page).getByRole('button', { name: en.hint }).click();
  await dockOf(page).getByRole('button', { name: en.stepMenu }).click();
  await release();
  await page.getByRole('button', { name: en.skip }).click();
  await expect(page.locator('[data-step="scale-up"]')).toBeVisible();
  await chooseInDock(page, en.back);
  await expect(goal.locator('.goal_hints > li')).toHaveCount(1);
});

test(
  'a command that is copied before the lesson is there is in the clipboard when it comes',
  { tag: '@full' },
  async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const release = await hold(page, lessons);
    await page.goto('/en/service-modes/', { waitUntil: 'commit' });
    const block = page.locator('[data-step="replicated"] .command-block_cmd').first();
    await block.getByRole('button', { name: en.copy, exact: true }).click();
    await release();
    const clip = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
    await expect.poll(clip).toContain('docker service create --name myweb');
    await expect(page.locator('[aria-busy]')).toHaveCount(0);
  },
);

test(
  'the search that is asked for before its script is there opens when it comes',
  { tag: '@full' },
  async ({ page }) => {
    const release = await hold(page, topBar);
    const manager = await openLesson(page);
    await manager.expectPrompt();
    await page.getByRole('button', { name: en.search }).click();
    await release();
    const dialog = page.getByRole('dialog', { name: searchWords.en.title });
    await expect(dialog).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
    await page.getByRole('button', { name: en.search }).click();
    await expect(dialog).toBeVisible();
    await expect(page.locator('[aria-busy]')).toHaveCount(0);
  },
);

test('a link to another step that is followed before the lesson is there brings the controls of that step', async ({
  page,
}) => {
  await page.addInitScript(() => localStorage.setItem('swarmbox:all-controls', 'off'));
  const release = await hold(page, lessons);
  await page.goto('/en/first-swarm/', { waitUntil: 'commit' });
  await expect(dockOf(page)).toBeVisible();
  await page.evaluate(() => (location.hash = '#power-off'));
  await release();
  await expect(page.locator('[data-step="power-off"]')).toBeVisible();
  await expect(page.getByRole('button', { name: 'Power off swarm-worker1' })).toBeVisible();
});
