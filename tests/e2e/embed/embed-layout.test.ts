import { expect } from '@playwright/test';
import * as fc from 'fast-check';
import { EmbeddedLab } from '../embed-host.ts';
import { layoutFaults } from '../layout-faults.ts';
import { test } from './host-page.ts';

/** A docs column, Moodle's frame, and the default height on a wide page. */
const named = [
  { width: 698, height: 678 },
  { width: 885, height: 479 },
  { width: 1100, height: 578 },
];
const anySize = fc.noBias(
  fc.record({ width: fc.integer({ min: 640, max: 1300 }), height: fc.integer({ min: 480, max: 800 }) }),
);

test(
  'a frame of any size has the text, eight rows and a notice together, and a whole diagram',
  { tag: '@full' },
  async ({ page }) => {
    await page.goto('/embed/v1/en/node-failure/?text=full&step=stop-engine');
    const lab = new EmbeddedLab(page, page.mainFrame());
    await page.locator('#run').click();
    await lab.expectRow(/#$/);
    await lab.type('dokcer ps');
    const show = async (view: string): Promise<void> => {
      const button = page.locator(`.phone_mbar [value=${view}]`);
      if (await button.isVisible()) await button.click();
    };
    for (const size of [...named, ...(await fc.sample(anySize, { seed: 1, numRuns: 12 }))]) {
      const message = JSON.stringify(size);
      await page.setViewportSize(size);
      await show('text');
      for (const part of ['.notice_notice.notice_tip', '.dock_dock', '#text'])
        await expect(page.locator(part), message).toBeInViewport({ ratio: 0.95 });
      await expect.poll(async () => (await lab.rows()).length, { message }).toBeGreaterThanOrEqual(8);
      await show('lab');
      await expect(page.locator('.diagram_diagram')).toHaveAttribute('data-diagram');
      await expect.poll(() => layoutFaults(page.locator('#upper-pane')), { message }).toEqual([]);
    }
  },
);

test("in a narrow column, an answer's badge doesn't take the room of its words", { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 688, height: 420 });
  await page.goto('/embed/v1/en/self-healing/?text=full');
  await new EmbeddedLab(page, page.mainFrame()).start();
  const answer = page.locator('.lesson-text_step[data-now] .goal_opts label').first();
  await answer.click();
  const [words, badge] = [answer.locator('> span').nth(1), answer.locator('.badge_badge')];
  await expect(badge).toBeVisible();
  expect((await badge.boundingBox())!.y).toBeGreaterThan((await words.boundingBox())!.y + 10);
});

test('in a low frame, the hint on leaving the terminal has room of its own', async ({ page }) => {
  await page.setViewportSize({ width: 885, height: 479 });
  await page.goto('/embed/v1/en/nodes/?text=full');
  await new EmbeddedLab(page, page.mainFrame()).start();
  await page.locator('.xterm-screen').first().click();
  const hint = page.locator('.terminal_leave-hint');
  await expect(hint).toBeVisible();
  await expect(hint).toBeInViewport({ ratio: 1 });
  const screens = (await page.locator('.terminal_screens').boundingBox())!;
  expect((await hint.boundingBox())!.y).toBeGreaterThanOrEqual(screens.y + screens.height);
});
