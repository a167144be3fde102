import { expect, type Locator } from '@playwright/test';
import { course } from '../../../src/course/built-in.ts';
import { test } from '../fixtures.ts';
import { dockOf } from '../goal-dock.ts';
import { languages, openLesson } from '../host-terminal.ts';

/** Puts each goal into the dock in turn, and returns those that are cut off or leave too little room for the text. */
const misfits = (dock: Locator, goals: readonly string[]): Promise<string[]> =>
  dock.evaluate((bar, all) => {
    const line = bar.querySelector('.dock_dock-text > b')!;
    const partOf = (text: string, n: number): Node => {
      if (n % 2 === 0) return new Text(text);
      return Object.assign(document.createElement('code'), { textContent: text, className: 'w' });
    };
    return all.filter((goal) => {
      line.firstElementChild!.replaceChildren(...goal.split('`').map(partOf));
      const range = new Range();
      range.selectNodeContents(line);
      const [text, room, whole] = [range, line, bar].map((each) => each.getBoundingClientRect());
      return text!.right > room!.right + 1 || text!.bottom > room!.bottom + 2 || whole!.height > innerHeight / 5;
    });
  }, goals);

for (const language of languages)
  test(`the dock shows every goal in full: ${language}`, async ({ page }) => {
    const goals = course.lessons.flatMap(({ steps }) => steps.map(({ goal }) => goal[language]));
    await page.setViewportSize({ width: 1280, height: 720 });
    await openLesson(page, language);
    await page.evaluate(() => document.fonts.ready);
    expect(await misfits(dockOf(page), goals)).toEqual([]);
    await page.setViewportSize({ width: 360, height: 740 });
    await expect(dockOf(page)).toBeVisible();
    expect(await misfits(dockOf(page), goals)).toEqual([]);
  });
