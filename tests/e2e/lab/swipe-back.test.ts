import { expect } from '@playwright/test';
import { findBrowser } from '../../../scripts/browser/find-browser.ts';
import { common } from '../../../src/ui/words/en/index.ts';
import { test } from '../fixtures.ts';
import { openLesson } from '../host-terminal.ts';

// The headless shell has no gesture for going back, so these tests need the full browser.
const { executablePath, args } = await findBrowser();

test.use({
  launchOptions: { executablePath, args: [...args] },
  viewport: { width: 390, height: 844 },
  hasTouch: true,
  isMobile: true,
});

for (const [view, target] of [
  ['terminal', '.screen'],
  ['text', '.cmd pre'],
] as const)
  test(`a swipe to the right in the ${view} does not leave the lesson`, async ({ page, context }) => {
    await page.goto('/en/glossary/');
    const terminal = await openLesson(page, 'en');
    const lesson = page.url();
    const tab = (name: string): Promise<void> => page.locator('.mbar').getByRole('button', { name }).tap();
    await tab(common[view]);
    const part = page.locator(`${target}:visible`).first();
    await part.scrollIntoViewIfNeeded();
    const box = (await part.boundingBox())!;
    const y = box.y + box.height / 2;

    const devtools = await context.newCDPSession(page);
    await devtools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x: 60, y }] });
    for (let x = 80; x <= 340; x += 20)
      await devtools.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x, y }] });
    await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });

    await tab(common.terminal);
    await terminal.expectPrompt();
    await page.locator('.phone-input input').fill('echo $((6 * 7))');
    await page.getByRole('button', { name: common.send, exact: true }).tap();
    await expect.poll(() => terminal.rows()).toContain('42');
    await expect(page).toHaveURL(lesson);
  });
