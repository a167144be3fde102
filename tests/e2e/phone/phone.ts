import type { Locator, Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { openLesson, type HostTerminal, type Language } from '../host-terminal.ts';

const words = { ko, en };

export const sizes = { upright: { width: 390, height: 844 }, onItsSide: { width: 844, height: 390 } };

export const phone = { viewport: sizes.upright, hasTouch: true, isMobile: true };

export const tab = (page: Page, view: 'text' | 'lab'): Locator => page.locator(`.phone_mbar [value=${view}]`);

/** The button that gives one half of the lab the other's room. */
export const expand = (page: Page, half: 'map' | 'terminal'): Locator =>
  page.getByRole('button', { name: fill(en.expand, { pane: en[half] }) });

/** Opens the lesson, and its terminal as soon as that has its prompt. */
export async function openTerminal(page: Page, language: Language = 'en'): Promise<HostTerminal> {
  const terminal = await openLesson(page, language);
  await tab(page, 'lab').tap();
  await terminal.expectPrompt();
  return terminal;
}

/** Types a line into the field of the phone and taps the button beside it. */
export async function send(page: Page, line: string, language: Language = 'en'): Promise<void> {
  await page.locator('.typing_phone-input input').tap();
  await page.keyboard.type(line);
  await page.getByRole('button', { name: words[language].send, exact: true }).tap();
}

/** Ends typing, as a phone does when its keyboard is closed. */
export const closeKeyboard = (page: Page): Promise<void> => page.locator('.typing_phone-input input').blur();
