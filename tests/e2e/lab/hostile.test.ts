import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { test } from '../fixtures.ts';
import { sharedLesson, type HostTerminal } from '../host-terminal.ts';
import { pressInTerminalMenu } from '../lab-menus.ts';

/* Commands that never end, or flood the terminal. The page must stay usable meanwhile. */

const lesson = sharedLesson();

/** Expects the page to go on drawing, and to react to a click, while a command keeps the lab busy. */
async function expectUsablePage({ page, screen }: HostTerminal): Promise<void> {
  await page.evaluate(async () => {
    for (let frame = 0; frame < 10; frame++) await new Promise(requestAnimationFrame);
  });
  await pressInTerminalMenu(page, en.transcript);
  await expect(page.locator('.terminal_transcript')).toBeVisible();
  await page.getByRole('button', { name: en.closeTranscript }).click();
  await expect(page.locator('.terminal_transcript')).toHaveCount(0);
  await screen.click();
}

test('an endless loop does not freeze the page, and Ctrl-C ends it', async () => {
  const terminal = await lesson();
  await terminal.start('while true; do :; done');
  await expectUsablePage(terminal);
  await terminal.press('Control+c');
  await terminal.expectPrompt();
  expect(await terminal.output('echo $?')).toBe('130');
});

test('endless output does not freeze the page, and Ctrl-C ends it', { tag: '@full' }, async () => {
  const terminal = await lesson();
  await terminal.start('yes');
  await expect.poll(() => terminal.rows()).toContain('y');
  await expectUsablePage(terminal);
  await terminal.press('Control+c');
  await terminal.expectPrompt();
  expect(await terminal.output('echo $?')).toBe('130');
});

test('a megabyte of output does not freeze the page', { tag: '@full' }, async () => {
  const terminal = await lesson();
  await terminal.start('seq 150000');
  await expectUsablePage(terminal);
  await terminal.expectPrompt();
  expect(await terminal.rows()).toContain('150000');
});

test('a fork bomb ends with one line, and the next command answers', { tag: '@full' }, async () => {
  const terminal = await lesson();
  await terminal.start('b() { b | b & }; b');
  await expect.poll(() => terminal.text()).toContain('it starts too many processes');
  await terminal.press('Enter');
  expect(await terminal.output('echo alive')).toBe('alive');
});
