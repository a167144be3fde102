import type { Locator, Page } from '@playwright/test';

/* The menus of a lab. They're found by their IDs, so that tests in both languages can use them. */

async function openMenu(page: Page, id: string): Promise<Locator> {
  // The menu's content comes from its component, so wait until that is hydrated.
  await page.locator(`.more-menu_more-menu > [popovertarget="${id}"]:not(astro-island[ssr] *)`).click();
  return page.locator(`#${id}`);
}

export const openLabMenu = (page: Page): Promise<Locator> => openMenu(page, 'time-menu');

export async function pressInLabMenu(page: Page, name: string): Promise<void> {
  await (await openLabMenu(page)).getByRole('button', { name, exact: true }).click();
}

/** The terminal has a menu of its own only where there's no toolbar. */
export async function pressInTerminalMenu(page: Page, name: string): Promise<void> {
  const id = (await page.locator('.work_upper > .time_time').isVisible()) ? 'time-menu' : 'terminal-menu';
  await (await openMenu(page, id)).getByRole('button', { name, exact: true }).click();
}

export async function chooseSpeed(page: Page, speed: number): Promise<void> {
  await (await openLabMenu(page)).getByRole('radio', { name: `${speed}×`, exact: true }).click();
}

/** Changes the speed without moving the focus, and also where the time bar is hidden. */
export const setSpeed = (page: Page, speed: number): Promise<void> =>
  page.evaluate((value) => document.labPage!.lab.time.setSpeed(value), speed);
