import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { timelineWords } from '../../../src/ui/words/sections/timeline.ts';
import { violations } from '../../support/axe.ts';
import { test } from '../fixtures.ts';
import { forwardButton, readToEnd } from '../goal-dock.ts';
import { openLesson, sharedLesson } from '../host-terminal.ts';
import { setSpeed } from '../lab-menus.ts';

const create = (name: string): string =>
  `docker service create -d --name ${name} --constraint node.role==manager nginx`;

const w = timelineWords.en;

const lesson = sharedLesson();

test('the transcript has the output of every command, also without a newline at its end', async () => {
  const terminal = await lesson();
  const { page } = terminal;
  await terminal.run('echo built in');
  await terminal.run('hostname');
  await terminal.start("printf 'no newline'");
  await expect.poll(() => terminal.lastRow()).toBe(`no newline${terminal.prompt}`);
  const entries = page.getByRole('log', { name: en.transcript }).getByRole('article');
  await expect(entries.locator('pre')).toHaveText(['built in', 'swarm-manager', 'no newline']);
});

test('forced colours keep the progress and the chosen tab visible', async () => {
  const { page } = await lesson();
  await page.emulateMedia({ forcedColors: 'active' });
  const bar = page.locator('.lesson-text_step[data-now] .step-bars_steps i');
  const border = (index: number): Promise<string> =>
    bar.nth(index).evaluate((each) => getComputedStyle(each).borderTop);
  expect(await border(0)).not.toBe(await border(1));
  const line = page
    .getByRole('tab', { selected: true })
    .first()
    .evaluate((each) => getComputedStyle(each, '::after').borderTopWidth);
  expect(await line).toBe('3px');
  await page.emulateMedia({ forcedColors: 'none' });
});

test('the focus goes to what is near when its task on the map is removed', { tag: '@full' }, async () => {
  const terminal = await lesson();
  const { page } = terminal;
  await terminal.run(create('web'));
  const task = page.locator('.host_host .workload-marks_cell').first();
  await expect(task).toContainText('web.1');
  await terminal.run('sleep 600 && docker service rm web &');
  await task.focus();
  // Lets the time pass without moving the focus.
  await setSpeed(page, 1000);
  await expect(task).toBeHidden();
  await setSpeed(page, 1);
  await expect(page.locator('.host_host h3').first()).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(page.locator('.host_host h3').nth(1)).toBeFocused();
});

test('Tab still reaches the map after the task that had the focus last was removed', async () => {
  const terminal = await lesson();
  const { page } = terminal;
  await terminal.run(create('web'));
  const task = page.locator('.host_host .workload-marks_cell').first();
  await task.focus();
  await terminal.run('docker service rm web');
  await expect(task).toBeHidden();
  await expect(page.locator('.machines_map [data-target][tabindex="0"]')).toHaveCount(1);
});

test('the focus goes to the heading of the next step', { tag: '@full' }, async () => {
  const terminal = await lesson();
  const { page } = terminal;
  await terminal.run('docker service create --name myweb --replicas 2 -p 80:80 nginx');
  await readToEnd(page);
  await forwardButton(page).press('Enter');
  await expect(page.locator('[data-step="scale-up"] h2')).toBeFocused();
});

test('the whole lesson is printed, with its title and without buttons, dark on light', async () => {
  const { page } = await lesson();
  await page.emulateMedia({ media: 'print', colorScheme: 'dark' });
  for (const width of [718, 1440]) {
    await page.setViewportSize({ width, height: 1000 });
    const title = (await page.getByRole('heading', { level: 1 }).boundingBox())!;
    expect(title.width).toBeGreaterThan(100);
    for (const step of await page.locator('.lesson-text_step').all()) await expect(step).toBeVisible();
    await expect(page.locator('button:visible, .work_lab:visible')).toHaveCount(0);
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    expect((await page.locator('.lesson-text_step').last().boundingBox())!.y).toBeLessThan(height);
    expect(height).toBeGreaterThan(3000);
    await expect(page.locator('.lesson-text_step h2').first()).toHaveCSS('color', 'rgb(21, 32, 38)');
  }
});

test('keys go along the timeline and open an earlier lab, and the focus stays', { tag: '@full' }, async ({ page }) => {
  const terminal = await openLesson(page);
  await terminal.enter();
  await terminal.run(create('one'));
  await terminal.run(create('two'));
  const timeline = page.getByRole('slider', { name: w.label });
  await timeline.focus();
  for (const name of ['two', 'one']) {
    await timeline.press('ArrowLeft');
    await expect(timeline).toHaveAttribute(
      'aria-valuetext',
      new RegExp(`${fill(w.before, { what: create(name) })}.*${name}`),
    );
  }
  await expect(timeline).toBeFocused();
  expect(await violations(page, { within: '.time_time' })).toEqual([]);
  await terminal.enter();
  expect(await terminal.output('docker service ls -q')).toBe('');

  // What came later is an earlier lab, in the menu.
  const menu = page.getByRole('button', { name: en.labMenu });
  await menu.press('Space');
  const earlier = page.getByRole('group', { name: w.earlier }).getByRole('button').first();
  await earlier.focus();
  expect(await violations(page, { within: '.time_time' })).toEqual([]);
  await earlier.press('Enter');
  await expect(menu).toBeFocused();
  await terminal.enter();
  await expect.poll(() => terminal.text()).toContain('--name two');
});

test('a command can be typed right after the skip link, and Alt+Enter leads on', async ({ page }) => {
  const terminal = await openLesson(page);
  await terminal.expectPrompt();
  await page.locator('.skip-links_skip a[href="#screens"]').press('Enter');
  await terminal.type('docker service create -d --name myweb --replicas 2 -p 80:80 nginx\n');
  await expect(forwardButton(page)).toBeVisible();
  await terminal.press('Alt+Enter');
  await expect(page.locator('[data-step="scale-up"] h2')).toBeFocused();
});
