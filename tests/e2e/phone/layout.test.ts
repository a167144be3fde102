import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { homeWords } from '../../../src/ui/words/sections/home.ts';
import { timelineWords } from '../../../src/ui/words/sections/timeline.ts';
import { test } from '../fixtures.ts';
import { HostTerminal, languages } from '../host-terminal.ts';
import { pressInLabMenu } from '../lab-menus.ts';
import { expand, openTerminal, phone, send, sizes, tab } from './phone.ts';

test.use(phone);

test("the home page's terminal opens with its field and the hosts in sight, and commands that are easy to tap", async ({
  page,
}) => {
  await page.goto('/en/');
  await page.getByRole('button', { name: homeWords.en.demo.openTerminal, exact: true }).tap();
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.expectPrompt();
  await expect(page.locator('.typing_phone-input input')).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.host_host:visible').last()).toBeInViewport({ ratio: 0.99 });
  const { height } = (await page.getByRole('button', { name: /^docker service update/ }).boundingBox())!;
  expect(height).toBeGreaterThanOrEqual(44);
  await send(page, 'echo $((6 * 7))');
  await expect.poll(() => terminal.rows()).toContain('42');
});

for (const [name, viewport] of Object.entries({
  'a phone on its side': sizes.onItsSide,
  'a window of 1280 × 720 at 200 %': { width: 640, height: 360 },
  'a small phone': { width: 320, height: 568 },
}))
  test(`an expanded terminal has at least ten lines: ${name}`, { tag: '@full' }, async ({ page }) => {
    const terminal = await openTerminal(page);
    await page.setViewportSize(viewport);
    await expand(page, 'terminal').tap();
    await page.locator('.typing_phone-input input').focus();
    await expect.poll(async () => (await terminal.rows()).length).toBeLessThan(25);
    await expect.poll(async () => (await terminal.rows()).length).toBeGreaterThanOrEqual(10);
    for (const control of await page.locator('.typing_phone-input').getByRole('button').all())
      await expect(control).toBeInViewport({ ratio: 1 });
  });

for (const path of ['', 'service-modes/', 'commands/', 'glossary/', 'emulated/'])
  test(`nothing is cut off at 320 px: /${path}`, { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    for (const language of languages) {
      await page.goto(`/${language}/${path}`);
      for (const view of path === 'service-modes/' ? (['text', 'lab'] as const) : [undefined]) {
        if (view) {
          await tab(page, view).tap();
          await expect(tab(page, view)).toHaveAttribute('aria-current', 'true');
        }
        expect(await page.evaluate(cutOff), `${language} ${view ?? ''}`).toEqual([]);
        expect(await page.evaluate(() => document.documentElement.scrollWidth), language).toBe(320);
      }
    }
  });

/** Controls that extend beyond an edge of the window, unless an ancestor scrolls sideways. */
function cutOff(): string[] {
  const scrolls = (element: Element | null): boolean =>
    element !== null && (/auto|scroll/.test(getComputedStyle(element).overflowX) || scrolls(element.parentElement));
  return [...document.querySelectorAll('button, a, select, input, h1, h2, h3, p')]
    .filter((each) => {
      const { left, right, width, height } = each.getBoundingClientRect();
      return width > 1 && height > 1 && (left < 0 || right > innerWidth + 0.5) && !scrolls(each.parentElement);
    })
    .map((each) => `${each.tagName} ${each.textContent || (each.getAttribute('aria-label') ?? '')}`);
}

test('a tap on the timeline goes back, and its words make way for typing', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 768, height: 1024 });
  await page.goto('/en/lab/?lab=S3');
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.expectPrompt();
  await send(page, 'sleep 1; echo woke$((1+1))');
  await expect.poll(() => terminal.text()).toContain('woke2');
  await expect(page.locator('.timeline_scrub')).toBeHidden();
  await pressInLabMenu(page, en.showTime);
  const timeline = page.getByRole('slider', { name: timelineWords.en.label });
  const { width } = (await timeline.boundingBox())!;
  await timeline.tap({ position: { x: width / 2, y: 20 } });
  const tip = timeline.locator('.timeline_tip');
  await expect(tip).toContainText(timelineWords.en.past);
  await expect(tip).toContainText(fill(timelineWords.en.latest, { what: 'sleep 1' }));
  await page.locator('.typing_phone-input input').focus();
  await expect(tip).toBeHidden();
});
