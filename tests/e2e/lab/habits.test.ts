import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { test } from '../fixtures.ts';
import { dockOf } from '../goal-dock.ts';
import { hold } from '../hold.ts';
import { openLesson } from '../host-terminal.ts';

/* Habits from other terminals: pasting, copying, the Option key, and typing without a click. */

test('Ctrl+V pastes', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const manager = await openLesson(page);
  await manager.enter();
  await page.evaluate(() => navigator.clipboard.writeText('echo pasted'));
  await manager.press('Control+v');
  await manager.submit('echo pasted');
  expect(await manager.rows()).toContain('pasted');
});

test('Option types characters on a Mac', { tag: '@full' }, async ({ page, context }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }));
  const manager = await openLesson(page);
  await manager.enter();
  const devtools = await context.newCDPSession(page);
  const option = 1;
  for (const [text, code] of [
    ['|', 'Digit7'],
    ['`', 'Backquote'],
  ] as const)
    await devtools.send('Input.dispatchKeyEvent', {
      type: 'keyDown',
      modifiers: option,
      key: text,
      code,
      text,
      windowsVirtualKeyCode: code === 'Digit7' ? 55 : 192,
    });
  await expect.poll(() => manager.lastRow()).toBe(`${manager.prompt} |\``);
});

test(
  'without a clipboard of its own the page copies all the same, or selects the command',
  { tag: '@full' },
  async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    // Pages over plain http have no such function.
    await page.addInitScript(() => {
      Object.assign(globalThis, { clipboard: navigator.clipboard });
      Object.defineProperty(navigator, 'clipboard', { value: undefined });
    });
    const manager = await openLesson(page);
    await manager.enter();
    const block = page.locator('[data-step="replicated"] .command-block_cmd').first();
    const copy = block.getByRole('button', { name: en.copy, exact: true });
    await copy.click();
    const clip = (): Promise<string> =>
      page.evaluate(() => (globalThis as unknown as { clipboard: Clipboard }).clipboard.readText());
    await expect.poll(clip).toContain('docker service create --name myweb');

    await page.evaluate(() => void Object.assign(document, { execCommand: () => false }));
    await copy.click();
    const selected = (): Promise<string | undefined> => page.evaluate(() => getSelection()?.toString());
    await expect.poll(selected).toContain('docker service create --name myweb');

    // Copying is impossible, so Ctrl+C interrupts the command although text is selected.
    await manager.start('sleep 1000');
    await manager.screen.dblclick({ position: { x: 40, y: 16 } });
    await expect(manager.screen.locator('.xterm-selection > div').first()).toBeAttached();
    await manager.press('Control+c');
    await manager.expectPrompt();
  },
);

test('a command that is typed on arrival or after a click on a button goes to the terminal, and presses nothing', async ({
  page,
}) => {
  const manager = await openLesson(page);
  await manager.expectPrompt();
  await page.keyboard.type('echo on arrival');
  await manager.submit('echo on arrival');
  await page.getByRole('button', { name: 'Power off swarm-worker1' }).click();
  await page.keyboard.type('echo after power');
  await manager.submit('echo after power');
  await expect(page.getByRole('button', { name: 'Power on swarm-worker1' })).toBeVisible();
  // A hint that arrives late doesn't interrupt the typing.
  const release = await hold(page, /\.js$/);
  await dockOf(page).getByRole('button', { name: en.hint }).click();
  await page.keyboard.type('echo after hint');
  await release();
  await expect(page.locator('.lesson-text_step[data-now] .goal_hints > li')).toHaveCount(1);
  await manager.submit('echo after hint');
});
