import { expect } from '@playwright/test';
import { violations } from '../../support/axe.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { menuWords } from '../../../src/ui/words/sections/menu.ts';
import { searchWords } from '../../../src/ui/words/sections/search.ts';
import { siteLinkWords } from '../../../src/ui/words/sections/site-link.ts';
import { test } from '../fixtures.ts';
import { chooseInDock } from '../goal-dock.ts';
import { hold, lessons, topBar } from '../hold.ts';
import { openLesson } from '../host-terminal.ts';

test(
  'a lesson’s title opens the menu, by keys too; search, menu and bars go to a step, as soon as the page can',
  { tag: '@full' },
  async ({ page }) => {
    await page.addInitScript(() => {
      localStorage.setItem('swarmbox:progress:first-swarm', '{"steps":{"init":"solved"}}');
      const steps = { replicated: 'solved' };
      localStorage.setItem(
        'swarmbox:progress:service-modes',
        JSON.stringify({ version: 1, lesson: 'service-modes', steps }),
      );
    });
    const [releaseLesson, releaseTopBar] = [await hold(page, lessons), await hold(page, topBar)];
    const manager = await openLesson(page);
    const bar = page.locator('[data-steps]:visible i');
    await bar.nth(2).click();
    await releaseLesson();
    await expect(page.locator('[data-step="to-zero"]')).toBeVisible();
    await manager.expectPrompt();

    const title = page.getByRole('button', { name: '3 · Service modes' });
    const menu = page.getByRole('dialog', { name: siteLinkWords.en.groups.learn });
    await title.focus();
    await page.keyboard.press('Space');
    await releaseTopBar();
    await expect(menu.getByRole('link', { name: 'Your first swarm' })).toContainText('1/8');
    await expect(menu.getByRole('link', { name: 'Ask for a number' })).toContainText('✓');
    await expect(menu.getByRole('link', { name: 'Service modes' })).toHaveAttribute('aria-current', 'page');
    expect(await violations(page)).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(menu).toBeHidden();
    await expect(title).toBeFocused();

    await title.click();
    await menu.getByRole('link', { name: 'Run one task on every node' }).click();
    await expect(page).toHaveURL(/\/en\/service-modes\/#global$/);
    await bar.nth(1).click();
    await expect(page).toHaveURL(/#scale-up$/);
    await page.goBack();
    await expect(page.locator('[data-step="global"]')).toBeVisible();
    await chooseInDock(page, en.back);
    await expect(page.locator('[data-step="global"]')).toBeHidden();
    await page.goBack();
    await expect(page.locator('[data-step="global"]')).toBeVisible();

    await page.getByRole('button', { name: en.search }).click();
    const search = page.getByRole('dialog', { name: searchWords.en.title });
    await search.getByRole('searchbox').fill('terraform');
    await expect(search.getByRole('status')).toHaveText(searchWords.en.nothing);
    await search.getByRole('searchbox').fill('zero downtime');
    const found = search.getByRole('listitem').first();
    await expect(found).toContainText('Lesson 7 · Update a single replica without downtime');
    expect(await violations(page)).toEqual([]);
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/\/en\/rolling-updates\/#no-gap$/);
  },
);

test('the top bar leads to the tools and the reference, whose code can be copied', async ({
  page,
  context,
  baseURL,
}) => {
  const { groups, links } = siteLinkWords.en;
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  // Even the page for missing addresses has it, in the language of the address.
  expect((await page.goto('/en/nope/'))?.status()).toBe(404);
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
  const nav = page.getByRole('navigation', { name: en.mainNav });
  await expect(nav.locator('a')).toHaveText(Object.values({ ...groups, playground: links.playground.name }));
  await nav.getByRole('button', { name: groups.practice }).press('Enter');
  const menu = page.getByRole('dialog');
  await expect(menu.getByRole('link').locator('b')).toHaveText(
    [links.challenges, links.review, links.onCall].map(({ name }) => name),
  );
  // One click leads from an open menu to the next, although the bar is inert.
  const next = (await nav.locator('[data-part="reference"]').boundingBox())!;
  await page.mouse.click(next.x + 10, next.y + 10);
  await expect(menu).toHaveAccessibleName(groups.reference);
  await expect(menu.getByRole('link', { name: links.onCall.name })).toBeHidden();
  await page.keyboard.press('Escape');
  await nav.getByRole('link', { name: groups.teach }).click();
  await page.getByRole('link', { name: links.embed.name }).click();

  await page.locator('.page_copyable').first().getByRole('button', { name: en.copy }).click();
  await expect(page.getByRole('button', { name: en.copied })).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain(`src="${baseURL}/embed/v1/embed.js"`);

  await page.goto('/ko/playground/?import#a');
  await expect(page).toHaveURL(/\/ko\/lab\/\?import#a$/);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 320, height: 640 }, hasTouch: true, isMobile: true });

  test(
    'the menu button leads from a lab of one’s own to lessons and challenges',
    { tag: '@full' },
    async ({ page }) => {
      await page.goto('/ko/lab/');
      await page.getByRole('button', { name: menuWords.ko.menu, exact: true }).tap();
      const menu = page.getByRole('dialog', { name: menuWords.ko.menu });
      await expect(menu.getByRole('link', { name: '첫 스웜 만들기' })).toBeVisible();
      expect(await violations(page)).toEqual([]);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(320);
      await menu.getByRole('link', { name: '반만 바뀐 서비스' }).tap();
      await expect(page).toHaveURL(/\/ko\/challenges\/half-and-half\/$/);
    },
  );
});
