import type { Page } from '@playwright/test';
import { classWords, peopleWords, termWords } from '../../../src/features/classroom/words/index.ts';
import type { ClassServer } from './class-server.ts';

/* The presses with which people get into a class, in English. */

/** The link that the server prints for teachers. */
export const teachLink = ({ port, password }: ClassServer): string =>
  `http://127.0.0.1:${port}/en/teach/#password=${password}`;

const press = (page: Page, name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();

/** Goes on from the teacher's link to the board. */
export async function passLink(page: Page, { isOwnComputer = false } = {}): Promise<void> {
  if (isOwnComputer) await page.getByLabel(peopleWords.en.rememberMe).check();
  await press(page, termWords.en.openBoard);
}

export async function startClass(page: Page, choice?: { isOwnComputer: boolean }): Promise<void> {
  await press(page, classWords.en.startLive);
  await passLink(page, choice);
}

/** Sends the form for joining, and goes on from the personal link. */
export async function joinAndContinue(page: Page, { isOwnComputer = false } = {}): Promise<void> {
  await press(page, classWords.en.join);
  await page.getByRole('heading', { name: peopleWords.en.saveLinkFirst }).waitFor();
  if (isOwnComputer) await page.getByLabel(peopleWords.en.rememberMe).check();
  await page.locator('.people_my-class .btn.primary').click();
}

export async function signOut(page: Page): Promise<void> {
  await press(page, peopleWords.en.signOutLabel);
  await press(page, peopleWords.en.signOutNow);
}
