import { expect, type Locator } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { labTime, test } from '../fixtures.ts';
import { pressInTerminalMenu, setSpeed } from '../lab-menus.ts';
import { closeKeyboard, openTerminal, phone, send, sizes, tab } from './phone.ts';

test.use(phone);

test('the way to the start of a long output is labeled, and hides no part of a line in sight', async ({ page }) => {
  const terminal = await openTerminal(page);
  await send(page, 'seq 100');
  const way = page.getByRole('button', { name: en.toOutputStart });
  await expect(way.getByText(en.toOutputStart)).toBeVisible();
  const bar = (await way.boundingBox())!;
  const second = (await terminal.screen.locator('.xterm-rows > div').nth(1).boundingBox())!;
  expect(bar.y + bar.height).toBeLessThanOrEqual(second.y + 1);
  await way.tap();
  await expect.poll(async () => (await terminal.rows())[0]).toContain('seq 100');
});

test(
  'the terminal follows its output after the text was shown, and scrolls by touch',
  { tag: '@full' },
  async ({ page }) => {
    const terminal = await openTerminal(page);
    // The output comes while the text is shown: the solved goal proves that the line has run to its end.
    await send(page, 'sleep 900; seq 200; docker service create -d --name myweb --replicas 2 -p 80:80 nginx');
    await closeKeyboard(page);
    await tab(page, 'text').tap();
    await setSpeed(page, 1000);
    await expect(page.locator('.lesson-text_step[data-now] .goal_goal')).toHaveClass(/_met\b/);
    await tab(page, 'lab').tap();
    await expect.poll(() => terminal.rows()).toContain('200');
    await terminal.expectPrompt();

    const box = (await terminal.screen.boundingBox())!;
    const devtools = await page.context().newCDPSession(page);
    const x = box.x + box.width / 2;
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', y?: number): Promise<unknown> =>
      devtools.send('Input.dispatchTouchEvent', { type, touchPoints: y === undefined ? [] : [{ x, y }] });
    await touch('touchStart', box.y + 40);
    for (let y = 60; y < 300; y += 20) await touch('touchMove', box.y + y);
    await touch('touchEnd');
    await expect.poll(() => terminal.rows()).not.toContain('200');
    await send(page, 'echo $LINES');
    await expect.poll(() => terminal.lastRow()).toBe(terminal.prompt);
  },
);

test('docker service ps can be read as a table at 360 px', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const terminal = await openTerminal(page);
  await send(page, 'docker service create --name myweb --replicas 2 nginx');
  await expect.poll(() => terminal.text(), labTime).toContain('converged');
  await terminal.expectPrompt();
  await send(page, 'docker service ps myweb');
  await closeKeyboard(page);
  await pressInTerminalMenu(page, en.transcript);
  const table = page.getByRole('log', { name: en.transcript }).getByRole('table');
  const state = table.getByRole('cell', { name: /^Running \d+ seconds ago$/ }).first();
  await state.scrollIntoViewIfNeeded();
  await expect(state).toBeInViewport({ ratio: 1 });
  await expect(table.getByRole('cell', { name: 'myweb.1' })).toBeInViewport({ ratio: 1 });
});

test('a table that is swiped sideways keeps its names in sight, and stops at its end', async ({ page }) => {
  const terminal = await openTerminal(page);
  await send(page, 'docker service create -d --name myweb --replicas 2 nginx; sleep 1; docker service ps myweb');
  await expect.poll(() => terminal.text()).toContain('myweb.2');
  await terminal.expectPrompt();
  const pinned = (): Promise<string[]> =>
    terminal.screen
      .locator('[data-name]')
      .evaluateAll((rows) => rows.map((row) => getComputedStyle(row, '::before').content.replaceAll(/[" ]/g, '')));
  await terminal.screen.evaluate((screen) => screen.scrollTo({ left: 400 }));
  await expect.poll(pinned).toEqual(['NAME', 'myweb.1', 'myweb.2']);
  const bar = (await terminal.screen.locator('.scrollbar.vertical').boundingBox())!;
  expect(bar.x + bar.width).toBeCloseTo(sizes.upright.width, 0);
  await terminal.screen.evaluate((screen) => screen.scrollTo({ left: 0 }));
  await expect.poll(pinned).toEqual([]);

  await terminal.screen.evaluate((screen) => screen.scrollTo({ left: screen.scrollWidth }));
  const rightOf = (part: Locator): Promise<number> => part.evaluate((each) => each.getBoundingClientRect().right);
  const lastHeading = terminal.screen.getByText('PORTS');
  await expect.poll(() => rightOf(lastHeading)).toBeGreaterThan(sizes.upright.width - 20);
  expect(await rightOf(lastHeading)).toBeLessThan(sizes.upright.width);
  await send(page, 'clear');
  await expect.poll(() => terminal.screen.evaluate((screen) => screen.scrollWidth)).toBe(sizes.upright.width);
  // Where scroll bars take up room, the terminal must keep its height.
  await expect(terminal.screen).toHaveCSS('overflow-x', 'scroll');
});

test('a sample output that is swiped sideways keeps its names in sight', async ({ page }) => {
  await page.goto('/ko/nodes/');
  await page.emulateMedia({ media: 'print' });
  const sample = page.locator('.prose_out.prose_whole pre', { hasText: 'MANAGER STATUS' }).first();
  await sample.evaluate((pre) => {
    pre.style.width = '300px';
    pre.scrollTo({ left: pre.scrollWidth });
  });
  expect(await sample.evaluate((pre) => pre.scrollLeft)).toBeGreaterThan(50);
  const name = await sample.getByText('swarm-manager').boundingBox();
  expect(name!.x).toBeGreaterThanOrEqual((await sample.boundingBox())!.x);
  expect(name!.width).toBeLessThan(150);
});
