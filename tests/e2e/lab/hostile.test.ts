import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { test } from '../fixtures.ts';
import { sharedLesson, type HostTerminal } from '../host-terminal.ts';

/* Commands that never end, or flood the terminal. The page must stay usable meanwhile. */

const lesson = sharedLesson();

/** Expects the page to go on drawing, and to react to a click, while a command keeps the lab busy. */
async function expectUsablePage({ page, screen }: HostTerminal): Promise<void> {
  await page.evaluate(async () => {
    for (let frame = 0; frame < 60; frame++) await new Promise(requestAnimationFrame);
  });
  const transcript = page.getByRole('button', { name: en.transcript });
  for (const isPressed of ['true', 'false']) {
    await transcript.click();
    await expect(transcript).toHaveAttribute('aria-pressed', isPressed);
  }
  await screen.click();
}

for (const [what, command] of [
  ['an endless loop', 'while true; do :; done'],
  ['endless output', 'yes'],
] as const)
  test(`${what} does not freeze the page, and Ctrl-C ends it`, async () => {
    const terminal = await lesson();
    await terminal.start(command);
    await expectUsablePage(terminal);
    await terminal.press('Control+c');
    await terminal.expectPrompt(10_000);
    expect(await terminal.output('echo $?')).toBe('130');
  });

test('a megabyte of output does not freeze the page', async () => {
  const terminal = await lesson();
  await terminal.start('seq 150000');
  await expectUsablePage(terminal);
  await terminal.expectPrompt(60_000);
  expect(await terminal.rows()).toContain('150000');
});

// This is the last test, because nothing ends a fork bomb.
test('a fork bomb does not freeze the page', async () => {
  const terminal = await lesson();
  await terminal.start('b() { b | b & }; b');
  await expectUsablePage(terminal);
});
