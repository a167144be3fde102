import { expect, type Page } from '@playwright/test';
import { violations } from '../../support/axe.ts';
import { loadCourse } from '../../../src/course/index.ts';
import { withRole } from '../../../src/lessons/model/roles.ts';
import { challengeWords } from '../../../src/ui/words/sections/challenge.ts';
import { cheatSheetWords } from '../../../src/ui/words/sections/cheat-sheet.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { test } from '../fixtures.ts';
import { readToEnd } from '../goal-dock.ts';
import { openLesson, repairFault } from '../host-terminal.ts';
import { chooseSpeed } from '../lab-menus.ts';
import { expectStored } from '../stored-labs.ts';

const course = withRole((await loadCourse()).lessons, 'lesson').map(({ id }) => id);

/* Tests that pages show the learner's position in the course, and the next lesson. */

/**
 * Stores the first `count` lessons as done, as a learner's browser does. Without a number, it stores the whole course.
 */
async function storeDone(page: Page, count?: number): Promise<void> {
  await page.goto('/en/');
  await page.locator(count ? '[data-lesson][data-role="lesson"]' : '[data-lesson]').evaluateAll((links, end) => {
    for (const { dataset } of (links as HTMLElement[]).slice(0, end)) {
      const current = dataset['steps']!.split(',').at(-1)!;
      const steps = Object.fromEntries(current.split(' ').map((id) => [id, 'solved']));
      localStorage.setItem(dataset['lesson']!, JSON.stringify({ version: 1, lesson: dataset['id'], steps }));
    }
  }, count);
}

test(
  'the front page says how far the learner is, and goes on with the lesson that was open last',
  { tag: '@full' },
  async ({ page }) => {
    await storeDone(page, 4);
    await page.goto('/en/service-modes/#global');
    await expect.poll(() => page.evaluate(() => localStorage.getItem('swarmbox:last-lesson'))).toBe('service-modes');
    await page.goto('/en/');
    await expect(page.getByText(`4 of ${course.length} lessons done`)).toBeInViewport();
    await expect(page.getByRole('link', { name: 'Start project 1' })).toHaveAttribute('href', /\/en\/shop-servers\/$/);

    await page.goto('/en/configs/');
    await expect.poll(() => page.evaluate(() => localStorage.getItem('swarmbox:last-lesson'))).toBe('configs');
    await page.goto('/ko/');
    await page.getByRole('link', { name: `${course.indexOf('configs') + 1}과 1단계부터 이어서 하기` }).click();
    await expect(page).toHaveURL('/ko/configs/');
  },
);

test(
  'after all lessons the front page says so, and leads on; the cheat sheet can be printed',
  { tag: '@full' },
  async ({ page }) => {
    await storeDone(page);
    await page.goto('/ko/');
    await expect(page.locator('.front-page_hero')).toContainText(`수업 ${course.length}개를 모두 마쳤어요`);
    await page.locator('.front-page_hero .primary').click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(challengeWords.ko.title);
    await page.goto('/ko/commands/');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(cheatSheetWords.ko.all);
    const card = page.locator('.commands_sheet-cards section').nth(3);
    await expect(card.getByText('docker service scale SERVICE=N')).toBeVisible();
    await expect(card).toContainText('태스크 수 바꾸기');
    expect(await violations(page)).toEqual([]);

    await page.evaluate(() => {
      globalThis.print = () => document.documentElement.setAttribute('data-printed', '');
    });
    await page.getByRole('button', { name: cheatSheetWords.ko.print }).click();
    await expect(page.locator('html')).toHaveAttribute('data-printed');
    await page.emulateMedia({ media: 'print' });
    await expect(card).toBeVisible();
    await expect(page.getByRole('button')).toHaveCount(0);
    await expect(page.getByRole('banner')).toBeHidden();
  },
);

for (const size of [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
])
  test(
    `a lesson ends with its recap and commands, and leads to the next one: ${size.width} × ${size.height}`,
    { tag: size.width < 900 ? '@full' : [] },
    async ({ page }) => {
      await page.setViewportSize(size);
      const phone = size.width < 900;
      const showTerminal = (): Promise<void> =>
        page.getByRole('navigation', { name: en.views }).getByText(en.lab).click();
      const card = page.getByRole('complementary', { name: cheatSheetWords.en.learnt });
      const manager = await openLesson(page, 'en', '#three-owners');
      if (phone) await showTerminal();
      await manager.enter();
      await expect(card).toBeHidden();
      await repairFault(page, manager);
      await readToEnd(page);
      // The lesson's other steps are still to do.
      await expect(page.locator('.finish_finish-card.unfinished')).toBeInViewport();
      await expect(page.locator('.lesson-text_recap')).toBeVisible();
      await expect(card).toContainText('docker service scale SERVICE=N');
      expect(await violations(page, { within: '.work_work > main' })).toEqual([]);
      await expect(page.locator('.work_foot').getByRole('link', { name: 'Project 1' })).toBeInViewport({ ratio: 1 });
      // There is only one such button, although the recap's text may link to that lesson too.
      await page.locator('.work_work a.btn:visible').click();
      await expect(page).toHaveURL('/en/shop-servers/');
    },
  );

test('a lab that was used for long says how far it is while it is replayed', { tag: '@full' }, async ({ page }) => {
  const manager = await openLesson(page);
  await manager.enter();
  await manager.run('docker service create --name myweb --replicas 6 --health-cmd true --health-interval 1s nginx');
  await chooseSpeed(page, 1000);
  await manager.run('sleep 900');
  await chooseSpeed(page, 1);
  await expectStored(page, 'sleep 900');
  await page.addInitScript(() => {
    const seen = new Set<string>();
    Object.assign(globalThis, { seen });
    new MutationObserver(() => {
      const text = document.querySelector('.terminal_preparing')?.textContent;
      if (text) seen.add(text);
    }).observe(document, { subtree: true, childList: true, characterData: true });
  });
  await page.reload();
  await manager.enter();
  const seen = await page.evaluate(() => [...(globalThis as unknown as { seen: Set<string> }).seen]);
  const shares = seen
    .filter((text) => text.startsWith(en.replaying))
    .map((text) => parseInt(text.slice(en.replaying.length)));
  expect(
    shares.some((share) => share > 0 && share < 100),
    seen.join('\n'),
  ).toBe(true);
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
  await expect(page.locator('.terminal_preparing')).toHaveCount(0);
});
