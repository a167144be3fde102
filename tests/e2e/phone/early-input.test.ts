import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { test } from '../fixtures.ts';
import { hold } from '../hold.ts';
import { openLesson } from '../host-terminal.ts';
import { phone, tab } from './phone.ts';

test.use(phone);

/** The script of the lab panel. */
const panel = /\/LessonLab\.[^/]*\.js$/;

test('a tap on another view before the page is ready shows it later', { tag: '@full' }, async ({ page }) => {
  const release = await hold(page, panel);
  const terminal = await openLesson(page);
  await tab(page, 'lab').tap();
  await expect(tab(page, 'lab')).toHaveAttribute('aria-busy', 'true');
  await release();
  await terminal.expectPrompt();
  await expect(tab(page, 'lab')).not.toHaveAttribute('aria-busy');
  await expect(tab(page, 'lab')).toHaveAttribute('aria-current', 'true');
});

for (const key of ['', 'Enter']) {
  const then = key ? 'is sent after Enter' : 'stays there';
  test(`what is typed into the field before the page is ready ${then}`, { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width: 1180, height: 820 });
    const release = await hold(page, panel);
    const terminal = await openLesson(page);
    await terminal.expectPrompt();
    const field = page.locator('.typing_phone-input input');
    await field.tap();
    await page.keyboard.type('hostname');
    if (key) await page.keyboard.press(key);
    await release();
    await expect(page.locator('astro-island[ssr]')).toHaveCount(0);
    await expect(field).toHaveValue(key ? '' : 'hostname');
    if (!key) await page.keyboard.press('Enter');
    await expect.poll(() => terminal.rows()).toContain('swarm-manager');
  });
}

test('a command that is sent before the emulator is there is shown, and runs', async ({ page }) => {
  const release = await hold(page, /\/emulator-[^/]*\.js$/);
  const manager = await openLesson(page);
  await tab(page, 'lab').tap();
  await page.locator('.typing_phone-input input').fill('hostname');
  await page.getByRole('button', { name: en.send, exact: true }).tap();
  await expect(page.locator('.terminal_preparing .terminal_keys')).toHaveText('hostname');
  await release();
  const lines = [`${manager.prompt} hostname`, 'swarm-manager', manager.prompt];
  await expect.poll(async () => (await manager.rows()).slice(0, 3)).toEqual(lines);
});
