import { expect, type Locator, type Page } from '@playwright/test';
import { findBrowser } from '../../../scripts/browser/find-browser.ts';
import { common } from '../../../src/ui/words/en/index.ts';
import { homeWords } from '../../../src/ui/words/sections/home.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { element, test } from '../embed/host-page.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';

// The headless shell has no gesture for going back, so these tests need the full browser.
const { executablePath, args } = await findBrowser();

test.use({
  launchOptions: { executablePath, args: [...args] },
  viewport: { width: 390, height: 844 },
  hasTouch: true,
  isMobile: true,
});

const directions = { left: [-20, 0], right: [20, 0], up: [0, -10], down: [0, 10] } as const;

/** Moves a finger through the middle of an element. */
async function swipe(page: Page, part: Locator, towards: keyof typeof directions): Promise<void> {
  await part.scrollIntoViewIfNeeded();
  const { x, y, width, height } = (await part.boundingBox())!;
  const [dx, dy] = directions[towards];
  const path = Array.from({ length: 15 }, (_, i) => ({
    x: x + width / 2 + (i - 7) * dx,
    y: y + height / 2 + (i - 7) * dy,
  }));
  const devtools = await page.context().newCDPSession(page);
  for (const [i, point] of path.entries())
    await devtools.send('Input.dispatchTouchEvent', { type: i ? 'touchMove' : 'touchStart', touchPoints: [point] });
  await devtools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
}

/** Swipes to the right in an empty terminal, and then through a table and past its start. Ends in the table. */
async function overshoot(page: Page, screen: Locator, run: (line: string) => Promise<void>): Promise<void> {
  const address = page.url();
  await swipe(page, screen, 'right');
  await run('docker node ls');
  await expect(screen).toHaveAttribute('data-more', 'right');
  await swipe(page, screen, 'left');
  await expect(screen).toHaveAttribute('data-more', /left/);
  for (let i = 0; i < 4; i++) await swipe(page, screen, 'right');
  await expect(screen).toHaveAttribute('data-more', 'right');
  await swipe(page, screen, 'left');
  await expect(screen).toHaveAttribute('data-more', /left/);
  await expect(page).toHaveURL(address);
}

for (const [view, target] of [
  ['lab', '.terminal_screen'],
  ['text', '.command-block_cmd pre'],
] as const)
  test(`a swipe to the right in the ${view} does not leave the lesson`, async ({ page }) => {
    await page.goto('/en/glossary/');
    const terminal = await openLesson(page, 'en');
    const lesson = page.url();
    const tab = (name: string): Promise<void> => page.locator('.phone_mbar').getByRole('button', { name }).tap();
    await tab(common[view]);
    await swipe(page, page.locator(`${target}:visible`).first(), 'right');

    await tab(common.lab);
    await terminal.expectPrompt();
    await page.locator('.typing_phone-input input').fill('echo $((6 * 7))');
    await page.getByRole('button', { name: common.send, exact: true }).tap();
    await expect.poll(() => terminal.rows()).toContain('42');
    await expect(page).toHaveURL(lesson);
  });

async function openHomeTerminal(page: Page): Promise<{ terminal: HostTerminal; run: (line: string) => Promise<void> }> {
  await page.goto('/en/');
  await page.getByRole('button', { name: homeWords.en.demo.openTerminal, exact: true }).tap();
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.expectPrompt();
  const run = async (line: string): Promise<void> => {
    await terminal.screen.tap();
    await page.keyboard.type(`${line}\n`);
  };
  return { terminal, run };
}

test("a swipe past the start of a table in the home page's terminal does not leave the page", async ({ page }) => {
  await page.goto('/en/glossary/');
  const { terminal, run } = await openHomeTerminal(page);
  await overshoot(page, terminal.screen, run);
});

test("a swipe scrolls the home page where its terminal can't scroll any further", async ({ page }) => {
  const { terminal, run } = await openHomeTerminal(page);
  await run('seq 100');
  await expect.poll(() => terminal.rows()).toContain('100');
  await terminal.screen.scrollIntoViewIfNeeded();
  const scrolled = (): Promise<number> => page.evaluate(() => scrollY);
  const before = await scrolled();
  await swipe(page, terminal.screen, 'down');
  await expect.poll(() => terminal.rows()).not.toContain('100');
  expect(await scrolled()).toBe(before);
  await swipe(page, terminal.screen, 'up');
  await swipe(page, terminal.screen, 'up');
  await swipe(page, terminal.screen, 'up');
  await expect.poll(() => terminal.rows()).toContain('100');
  await expect.poll(scrolled).toBeGreaterThan(before);
});

test('a swipe past the start of a table in an embedded lab does not leave the page', async ({
  page,
  host,
  baseURL,
}) => {
  await page.goto('/en/glossary/');
  await host(`<meta name="viewport" content="width=device-width">${element(baseURL, '', 'lesson="self-healing"')}`);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await overshoot(page, lab!.frame.locator('.terminal_screen:not([hidden])'), (line) => lab!.type(line));
});

test("a swipe scrolls the page around an embedded lab whose terminal can't scroll any further", async ({
  page,
  host,
  baseURL,
}) => {
  const embed = element(baseURL, '', 'lesson="self-healing"');
  await host(`<meta name="viewport" content="width=device-width">${embed}<div style="height: 3000px"></div>`);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.type('seq 100');
  const screen = lab!.frame.locator('.terminal_screen:not([hidden])');
  await expect(screen).toHaveCSS('touch-action', 'pan-down');
  await screen.scrollIntoViewIfNeeded();
  const before = await page.evaluate(() => scrollY);
  await swipe(page, screen, 'up');
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(before);
});
