import { expect, type Locator, type Page } from '@playwright/test';
import { labTime } from './fixtures.ts';

/** The bar below a lesson's text. */
export const dockOf = (page: Page): Locator => page.locator('.dock_dock');

/** The one button that leads on from a solved step: in the dock or, on a phone, above terminal and map. */
export const forwardButton = (page: Page): Locator => page.locator('.dock_forward:visible');

/** Chooses an entry of the dock's menu. */
export async function chooseInDock(page: Page, name: string): Promise<void> {
  await dockOf(page).locator('.more-menu_more-menu > button').click();
  await dockOf(page).locator('.more-menu_menu-panel').getByRole('button', { name, exact: true }).click();
}

/** Waits until the step is solved. Opens its explanation on a phone, and the lesson's ending after the last step. */
export async function readToEnd(page: Page): Promise<void> {
  // Scrolling then ends at once, so the button can't change between reading and pressing it.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const button = page.locator(':is(.dock_forward, .to-text):visible');
  await expect(button).toBeVisible(labTime);
  await expect.poll(() => button.evaluate(pressWithinStep), { intervals: [100] }).toBe('leaves the step');
}

function pressWithinStep(button: HTMLElement): string {
  if (button.matches('a, :has(.dock_step-title)')) return 'leaves the step';
  button.click();
  return button.textContent;
}

/** Follows the way forward to the next step. After the last one, it stops at the lesson's ending. */
export async function goOn(page: Page): Promise<void> {
  await readToEnd(page);
  if (await forwardButton(page).evaluate((button) => button.matches('button'))) await forwardButton(page).click();
}
