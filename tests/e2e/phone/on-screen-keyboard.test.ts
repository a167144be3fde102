import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { test } from '../fixtures.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';
import { openTerminal, phone, send, sizes, tab } from './phone.ts';

test.use(phone);

/** Keeps the size of the screen when the window's changes: the page compares both to detect a keyboard. */
const keepScreen = (page: Page, size: { width: number; height: number }): Promise<unknown> =>
  page.addInitScript(({ width, height }) => {
    Object.defineProperties(screen, { width: { value: width }, height: { value: height } });
  }, size);

test(
  'an upright tablet shows text, diagram and terminal, also after Run and while its keyboard is open',
  { tag: '@full' },
  async ({ page }) => {
    const tablet = { width: 768, height: 1024 };
    await keepScreen(page, tablet);
    await page.setViewportSize(tablet);
    const terminal = await openLesson(page);
    await terminal.expectPrompt();
    const run = page.locator('[data-now] [data-run]').first();
    await run.tap();
    await expect.poll(() => terminal.text()).toContain('docker service create');
    await expect(run).toBeInViewport();
    await expect(page.locator('.diagram_diagram .workload-marks_cell').first()).toBeInViewport();
    await page.locator('.typing_phone-input input').tap();
    await page.setViewportSize({ width: 768, height: 600 });
    await expect(page.locator('.typing_phone-input input')).toBeFocused();
    await expect(page.locator('.typing_phone-input input')).toBeInViewport({ ratio: 1 });
  },
);

test('the keyboard covers neither the picture nor anything that one types with', async ({ page }) => {
  await keepScreen(page, sizes.upright);
  const terminal = await openTerminal(page);
  await terminal.screen.tap();
  await expect(page.locator('.typing_phone-input input')).toBeFocused();
  const controls = page.locator('.typing_phone-input :is(input, button)');
  const expectRoom = async (rows: number): Promise<void> => {
    await expect(tab(page, 'text')).toBeHidden();
    for (const control of await controls.all()) await expect(control).toBeInViewport({ ratio: 1 });
    await expect.poll(async () => (await terminal.rows()).length).toBeGreaterThanOrEqual(rows);
    await expect(page.locator('.diagram_diagram')).toBeInViewport();
    expect((await page.locator('#upper-pane').boundingBox())!.height).toBeGreaterThanOrEqual(130);
  };
  await page.setViewportSize({ width: 390, height: 500 });
  await expectRoom(5);
  await expect(page.locator('.phone-terminal_suggest .btn').first()).toBeInViewport();
  await page.getByRole('button', { name: en.moreKeys }).tap();
  await page.getByRole('button', { name: '$', exact: true }).tap();
  await expect(page.locator('.typing_phone-input input')).toHaveValue('$');
  // An iPhone's keyboard leaves about this much.
  for (const height of [420, 400]) {
    await page.setViewportSize({ width: 390, height });
    await expectRoom(5);
    await expect(page.locator('.phone-terminal_suggest .btn').first()).toBeInViewport();
  }
  await page.setViewportSize({ width: 390, height: 340 });
  await expectRoom(5);
  await page.setViewportSize({ width: 844, height: 160 });
  await expectRoom(5);

  // The phone's own button closes the keyboard without moving the focus.
  await page.setViewportSize(sizes.upright);
  await expect(tab(page, 'text')).toBeInViewport({ ratio: 1 });

  // Safari covers the page instead of making it smaller, and moves it up.
  await page.evaluate(() => {
    Object.defineProperties(visualViewport, { height: { value: 400 }, pageTop: { value: 300 } });
    visualViewport!.dispatchEvent(new Event('resize'));
  });
  await expect.poll(() => page.locator('.app_app').boundingBox()).toMatchObject({ y: 300, height: 400 });
  await expectRoom(6);
});

test('above the keyboard, the editor has room, returns from a long line, and saves at one tap', async ({ page }) => {
  await keepScreen(page, sizes.upright);
  await openTerminal(page);
  await send(page, 'vi notes.txt');
  await page.locator('.cm-content').tap();
  const timeBar = page.locator('.work_lab .time_time');
  await expect(timeBar).toBeVisible();
  await page.setViewportSize({ width: 390, height: 460 });
  await expect(timeBar).toBeHidden();

  const scrolled = (): Promise<number> => page.locator('.cm-scroller').evaluate(({ scrollLeft }) => scrollLeft);
  await page.keyboard.insertText(`        ${'long '.repeat(20)}`);
  await expect.poll(scrolled).toBeGreaterThan(0);
  await page.keyboard.press('Enter');
  await expect.poll(scrolled).toBe(0);

  await page.getByRole('button', { name: en.save, exact: true }).tap();
  await page.setViewportSize(sizes.upright);
  await expect(timeBar).toBeVisible();
  await send(page, 'wc -w notes.txt');
  await expect.poll(() => new HostTerminal(page, 'swarm-manager').rows()).toContain('20 notes.txt');
});
