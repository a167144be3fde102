import { expect, type Page } from '@playwright/test';
import { lessons } from '../../../src/course/loaders.ts';
import { test } from '../fixtures.ts';
import { languages } from '../host-terminal.ts';

/* Tests the layout of every lesson's text. */

async function openWithFonts(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await expect(page.locator('html')).not.toHaveClass(/\bstarting\b/);
  await expect(page.locator('.dock_dock .dock_link')).toBeAttached();
  // The bar grows when it can say what's wrong with a check.
  await page.waitForFunction(() => {
    const runner = document.labPage?.lesson;
    return runner?.resultsOf(runner.shownStep);
  });
  await page.evaluate(() => document.fonts.ready);
}

/** The words of commands that take more than one line, in all steps. */
const brokenWords = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    for (const step of document.querySelectorAll('.lesson-text_step')) {
      step.setAttribute('data-now', '');
      step.setAttribute('data-solved', '');
    }
    for (const folded of document.querySelectorAll('details')) folded.open = true;
    return [...document.querySelectorAll('#text code')].flatMap((code) => {
      const broken: string[] = [];
      const texts = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
      while (texts.nextNode())
        for (const { 0: word, index } of texts.currentNode.textContent!.matchAll(/\S+/g)) {
          const range = new Range();
          range.setStart(texts.currentNode, index);
          range.setEnd(texts.currentNode, index + word.length);
          const tops = [...range.getClientRects()].map(({ top }) => top);
          if (Math.max(...tops) - Math.min(...tops) > 8) broken.push(word);
        }
      return broken;
    });
  });

for (const lesson of Object.keys(lessons))
  for (const language of languages)
    test(
      `${lesson} has its first command on the first screen, and breaks no word of a command: ${language}`,
      { tag: [`@${lesson}`, '@full'] },
      async ({ page }) => {
        await page.setViewportSize({ width: 1280, height: 720 });
        await openWithFonts(page, `/${language}/${lesson}/`);
        // A project has no commands, and begins with the owner's request instead.
        const opening =
          '.lesson-text_step[data-now] :is(.blanks_blanks, .command-block_cmd), .lesson-text_step[data-now]:has(.project_drills) blockquote';
        const command = (await page.locator(opening).first().boundingBox())!;
        const dock = (await page.locator('.dock_dock').boundingBox())!;
        expect.soft(command.y + command.height).toBeLessThanOrEqual(dock.y);

        await page.setViewportSize({ width: 320, height: 640 });
        expect(await brokenWords(page)).toEqual([]);
        expect(await page.locator('#text').evaluate((text) => text.scrollWidth - text.clientWidth)).toBe(0);
      },
    );
