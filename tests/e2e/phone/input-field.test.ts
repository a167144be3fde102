import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { noticeWords } from '../../../src/ui/words/sections/notice.ts';
import { test } from '../fixtures.ts';
import { openLesson } from '../host-terminal.ts';
import { openTerminal, phone, send, sizes, tab } from './phone.ts';

test.use(phone);

test('Send works while the keyboard is open, and waits for a busy terminal; Undo is beside it', async ({ page }) => {
  const terminal = await openTerminal(page);
  await send(page, 'hostname -I');
  await expect.poll(() => terminal.text()).toContain('192.168.99.101');
  await expect(page.locator('.typing_phone-input input')).toHaveValue('');
  const undo = page.getByRole('region', { name: en.terminal, exact: true }).getByRole('button', { name: en.undo });
  await expect(undo).toHaveAccessibleName(fill(en.undoWhat, { what: 'hostname -I' }));
  await undo.tap();
  await expect.poll(async () => (await terminal.text()).trim()).toBe(terminal.prompt);
  await expect(undo).toHaveAccessibleName(en.nothingToUndo);

  await send(page, "sh -c 'echo busy$((1+1)); sleep 1d'");
  await expect.poll(() => terminal.text()).toContain('busy2');
  await send(page, 'echo late$((1+1))');
  await expect(page.locator('.notice_notice .notice_queued')).toHaveText('echo late$((1+1))');
  await page.getByRole('button', { name: noticeWords.en.interrupt }).tap();
  await expect.poll(() => terminal.text()).toContain('late2');
  await expect(page.locator('.typing_phone-input input')).toBeFocused();
});

test('a reload keeps the tip and what has been typed, until the line is sent', async ({ page }) => {
  const terminal = await openTerminal(page);
  const [field, tip] = [page.locator('.typing_phone-input input'), page.locator('.notice_notice.notice_tip')];
  const reload = async (): Promise<void> => {
    await page.reload();
    await tab(page, 'lab').tap();
    await terminal.expectPrompt();
    await expect(page.locator('astro-island[ssr]')).toHaveCount(0);
  };
  await send(page, 'odkcer ps');
  await expect(tip).toContainText('Did you mean docker?');
  await page.keyboard.type('echo $((6 * ');
  await reload();
  await expect(tip).toContainText('Did you mean docker?');
  await expect(field).toHaveValue('echo $((6 * ');

  await field.tap();
  await page.keyboard.press('End');
  await page.keyboard.type('7))\n');
  await expect.poll(() => terminal.rows()).toContain('42');
  await reload();
  await expect.poll(() => terminal.rows()).toContain('42');
  await expect(field).toHaveValue('');
  await expect(tip).toHaveCount(0);
});

test("the field shows what is left on the shell's line, after another tab and after a reload", async ({ page }) => {
  const terminal = await openTerminal(page);
  const field = page.locator('.typing_phone-input input');
  await field.fill('docker ser');
  await page.getByRole('button', { name: 'Tab', exact: true }).tap();
  await expect(field).toHaveValue('docker service ');
  await page.getByRole('tab', { name: 'swarm-worker1' }).tap();
  await expect(field).toHaveValue('');
  await page.getByRole('tab', { name: 'swarm-manager' }).tap();
  await expect(field).toHaveValue('docker service ');

  await page.reload();
  await tab(page, 'lab').tap();
  await expect(field).toHaveValue('docker service ');
  await field.fill('echo $((6 * 7))');
  await field.press('Enter');
  await expect.poll(() => terminal.rows()).toContain('42');
});

test('a tip goes away as soon as the next command starts', { tag: '@full' }, async ({ page }) => {
  await openTerminal(page);
  await send(page, 'odkcer ps');
  await expect(page.locator('.notice_notice.notice_tip')).toBeVisible();
  await send(page, 'sleep 1d');
  await expect(page.locator('.notice_notice.notice_tip')).toHaveCount(0);
});

test(
  'a tablet on its side, and a lab of one’s own, have the keys that on-screen keyboards lack',
  { tag: '@full' },
  async ({ page }) => {
    await page.setViewportSize({ width: 1180, height: 820 });
    const terminal = await openLesson(page, 'en');
    await terminal.expectPrompt();
    await page.locator('.typing_phone-input input').tap();
    await page.keyboard.type('hostn');
    await page.getByRole('button', { name: 'Tab', exact: true }).tap();
    await expect.poll(() => terminal.lastRow()).toContain('hostname');
    const field = page.locator('.typing_phone-input input');
    await expect(field).toHaveValue(/^hostname/);
    await field.fill('hostname -I');
    await page.keyboard.press('Enter');
    await expect.poll(() => terminal.text()).toMatch(/# hostname -I\s+192\.168\.99\.101/);
    await page.getByRole('button', { name: '↑', exact: true }).tap();
    await expect(field).toHaveValue('hostname -I');
    await page.setViewportSize(sizes.upright);
    await page.goto('en/lab/?lab=S3');
    await tab(page, 'lab').tap();
    await expect(page.locator('.typing_phone-input .typing_keys')).toBeVisible();
    await expect.poll(async () => (await page.locator('.terminal_screens').boundingBox())!.height).toBeGreaterThan(150);
  },
);

test('pressing Run for a command that is still running only shows it', { tag: '@full' }, async ({ page }) => {
  await page.goto('/en/service-modes/');
  const run = page.locator('.lesson-text_step[data-now] [data-run]').first();
  await run.evaluate((button) => button.setAttribute('data-run', 'echo busy$((1+1)); sleep 1d'));
  await run.tap();
  const rows = page.locator('.xterm-rows');
  await expect(rows).toContainText('busy2');
  await page.locator('.phone_mbar [value=text]').tap();
  // A tap that follows at once counts as half of a double tap.
  await expect.poll(() => run.tap().then(() => rows.isVisible())).toBe(true);
  await expect(run).not.toHaveAttribute('aria-busy');
  await expect(page.locator('.notice_notice .notice_queued')).toHaveCount(0);
});
