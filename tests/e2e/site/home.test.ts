import { expect, type Locator, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { composeLessons } from '../../../src/site/routes/compose.ts';
import { siteLinkWords } from '../../../src/ui/words/sections/site-link.ts';
import { homeWords } from '../../../src/ui/words/sections/home.ts';
import { violations } from '../../support/axe.ts';
import { test } from '../fixtures.ts';
import { hold } from '../hold.ts';
import { HostTerminal } from '../host-terminal.ts';

const { demo } = homeWords.en;
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const runningTasks = (page: Page): Locator => page.locator('.machines_map').getByRole('button', { name: /Running$/ });
const isLive = (page: Page): Promise<void> => expect(page.locator('.home-lab_picture')).toHaveCount(0);

/** The play state of each dot. */
const dots = (page: Page): Promise<string[]> =>
  page.locator('.visitors_dots i').evaluateAll((all) => all.map((dot) => dot.getAnimations()[0]?.playState ?? 'gone'));

/** The ages, in milliseconds, of the dots that match no request by the lab's clock. */
const misplacedDots = (page: Page): Promise<number[]> =>
  page.locator('.visitors_dots i').evaluateAll(async (all) => {
    const animations = all.flatMap((dot) => dot.getAnimations());
    await Promise.all(animations.map(({ ready }) => ready));
    const { lab, drawn } = document.labPage!;
    const now = Math.max(lab.clock.value!.now, drawn.view!.clock.now);
    const ages = drawn.view!.visitors!.recent.map(({ at }) => (now - at) / 1000);
    return animations
      .map(({ currentTime }) => Number(currentTime))
      .filter((time) => ages.every((age) => Math.abs(age - time) > 0.5));
  });

test('visitors keep getting answers through a power cut, and the captions follow the cluster', async ({ page }) => {
  await page.goto('/en/');
  await isLive(page);
  const caption = page.locator('.home-lab_caption p');
  await expect.poll(() => dots(page)).toContain('running');
  await button(page, en.pause).click();
  await expect.poll(async () => [...new Set(await dots(page))]).toEqual(['paused']);
  expect(await misplacedDots(page)).toEqual([]);

  // While the lab is paused, a caption that came from a timer would move on.
  await button(page, demo.cut).click();
  await expect(caption).toContainText("the manager doesn't know yet");
  await page.evaluate(() => document.labPage!.lab.time.setSpeed(10));
  await expect(page.locator('.visitors_visits .visitors_key')).toContainText('failed');
  await expect(caption).toContainText('nobody had to step in');
  await button(page, demo.turnOn).click();
  await expect(caption).toContainText("Swarm doesn't move healthy containers");
  await expect(runningTasks(page)).toHaveCount(3);
  await expect(page.locator('.machines_map .workload-marks_cell.workload-marks_past')).toHaveCount(0);

  // On a phone, a node's two tasks share a row, so that the buttons below them stay in place.
  const size = page.viewportSize()!;
  await page.setViewportSize({ width: 320, height: 740 });
  const rowsOfTasks = () =>
    runningTasks(page).evaluateAll((tasks) => new Set(tasks.map((task) => task.getBoundingClientRect().top)).size);
  await expect.poll(rowsOfTasks).toBe(2);
  await page.setViewportSize(size);

  await button(page, 'Open 192.168.99.102:8080 in the browser').first().click();
  await expect(page.frameLocator('.browser_browser iframe').locator('body')).toContainText('web 1.0');
});

test('with reduced motion, a sentence takes the place of the dots', { tag: '@full' }, async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/en/');
  await isLive(page);
  await button(page, demo.cut).click();
  await expect(page.locator('.visitors_visits .visitors_sentence')).toHaveText(
    /^Of the last 60 requests to port 8080 on 2 hosts, \d+ were answered by 3 containers running 1\.0, \d timed out\.$/,
  );
  expect((await page.locator('.visitors_visits .visitors_sentence').boundingBox())!.width).toBeGreaterThan(300);
  expect(await dots(page)).toEqual([]);
  expect(await violations(page)).toEqual([]);
});

for (const [name, size] of Object.entries({
  desktop: { width: 1440, height: 900 },
  phone: { width: 390, height: 844 },
}))
  test(`the page draws the cluster that its lab then has: ${name}`, { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize(size);
    const release = await hold(page, /\.js$/);
    await page.goto('/en/', { waitUntil: 'commit' });
    await expect(runningTasks(page)).toHaveCount(3);
    const words = (): Promise<string[]> => page.locator('.machines_map:visible, .home-lab_caption').allInnerTexts();
    const drawn = await words();
    await release();
    await isLive(page);
    expect(await words()).toEqual(drawn);

    // A learner who returns gets the saved lab instead of the picture.
    await button(page, demo.openTerminal).click();
    const terminal = new HostTerminal(page, 'swarm-manager');
    await expect(terminal.screen).toBeInViewport({ ratio: 0.9 });
    await page.evaluate(() => document.labPage!.terminals.runCommand('swarm-manager', 'docker service scale shop=9'));
    await expect(runningTasks(page)).toHaveCount(9);
    await page.reload({ waitUntil: 'domcontentloaded' });
    expect(await page.locator('.home-lab_picture').isVisible()).toBe(false);
    await expect(runningTasks(page)).toHaveCount(9);
    await button(page, en.restart).click();
    await expect(button(page, demo.cut)).toBeVisible();
  });

test('a suggested command releases a new version to the visitors', { tag: '@full' }, async ({ page }) => {
  await page.goto('/en/');
  await button(page, demo.openTerminal).click();
  await page.getByRole('button', { name: /^docker service update/ }).click();
  await expect(page.locator('.visitors_visits .visitors_key')).toContainText('1.1');
  await expect(page.locator('.visitors_tape .visitors_old').first()).toBeVisible();
});

test('Next follows the Compose route in either language, and the course without it', async ({ page }) => {
  const { ways } = homeWords.en;
  const next = page.locator('[data-way-on]').first();
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('/en/');
  // The three ways in leave room for the demonstration, even in a short window.
  await expect(button(page, demo.cut)).toBeInViewport({ ratio: 1 });
  await page.getByRole('link', { name: ways.move.start }).click();
  await page.getByRole('link', { name: 'Services and tasks' }).click();
  await expect(next).toHaveJSProperty('pathname', '/en/rolling-updates/');
  await page.locator('[data-opens="menu"][data-part="learn"]:visible').first().click();
  const route = page.getByRole('dialog').getByRole('region', { name: siteLinkWords.en.links.fromCompose.name });
  await expect(route.getByRole('link')).toHaveCount(composeLessons.length + 1);
  await expect(route.locator('[aria-current]')).toContainText('Services and tasks');
  await expect(route.getByRole('link').first()).toHaveJSProperty('search', '?route=compose');
  await page.keyboard.press('Escape');
  await page.locator('[data-language="ko"]').click();
  await expect(next).toHaveJSProperty('pathname', '/ko/rolling-updates/');
  await expect(next).toHaveJSProperty('search', '?route=compose');
  await page.goto('/en/compose-to-swarm/?route=compose');
  await expect(next).toHaveJSProperty('pathname', '/en/rehearse/');
  await expect
    .poll(() => page.evaluate(() => Object.values(localStorage).filter((each) => each === 'compose-to-swarm').length))
    .toBe(2);
  await page.goto('/en/');
  await expect(page.getByRole('link', { name: ways.move.resume })).toHaveClass(/primary/);
  await page.goto('/en/services-and-tasks/');
  await expect(next).toHaveJSProperty('pathname', '/en/service-modes/');
  await page.locator('[data-opens="menu"][data-part="learn"]:visible').first().click();
  await expect(page.getByRole('dialog').getByRole('link', { name: 'Services and tasks' })).toHaveCount(1);
});

test('New to Swarm starts the core route, which the front page resumes and which ends in the rest', async ({
  page,
}) => {
  const { core, ways } = homeWords.en;
  const next = page.locator('[data-way-on]').first();
  const resume = page.locator('[data-continue]');
  const openLesson = async (id: string, query: string): Promise<void> => {
    await page.goto(`/en/${id}/${query}`);
    await expect.poll(() => page.evaluate(() => localStorage.getItem('swarmbox:last-lesson'))).toBe(id);
  };
  await page.goto('/en/');
  await expect(resume).toHaveAttribute('href', /first-swarm\/\?route=core$/);
  await page.getByRole('link', { name: ways.learn.primer }).click();
  await expect(next).toHaveAttribute('href', /first-swarm\/\?route=core$/);

  await openLesson('node-failure', '?route=core');
  await expect(next).toHaveAttribute('href', /rolling-updates\/\?route=core$/);
  await page.locator('[data-opens="menu"][data-part="learn"]:visible').first().click();
  const menu = page.getByRole('dialog').getByRole('region', { name: core.name });
  await expect(menu.getByRole('link').last()).toHaveText(core.rest);
  await page.goto('/en/');
  await expect(resume).toHaveAttribute('href', /node-failure\/\?route=core$/);

  await openLesson('service-discovery', '?route=core');
  await expect(next).toContainText(core.rest);
  await expect(next).toHaveAttribute('href', /rebalancing\/$/);

  await openLesson('node-failure', '');
  await expect(next).toHaveAttribute('href', /rebalancing\/$/);
  await page.goto('/en/');
  await expect(resume).toHaveAttribute('href', /node-failure\/$/);
});
