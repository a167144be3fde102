import { expect } from '@playwright/test';
import { test } from '../fixtures.ts';

test.use({ viewport: { width: 390, height: 844 } });

/** Tries paragraphs at each width that phones give them, and lists the code that loses its particle or sticks out. */
function badWraps(paragraphs: HTMLElement[]): string[] {
  const found = new Set<string>();
  for (const paragraph of paragraphs)
    for (const code of paragraph.querySelectorAll('code')) {
      const [particle] = /^[가-힣]+/.exec(code.nextSibling?.nodeValue ?? '') ?? [];
      if (!particle) continue;
      const lastWord = code.lastElementChild ?? code;
      const range = new Range();
      range.setStart(code.nextSibling!, 0);
      range.setEnd(code.nextSibling!, particle.length);
      for (let width = 260; width <= 400; width += 4) {
        paragraph.style.width = `${width}px`;
        const { top, right } = [...range.getClientRects()].at(-1)!;
        if (top >= lastWord.getBoundingClientRect().bottom - 2) found.add(`${code.textContent} / ${particle}`);
        if (right > paragraph.getBoundingClientRect().right + 1) found.add(`${code.textContent}${particle} overflows`);
      }
    }
  return [...found];
}

test('a Korean particle stays on the line of its code, and nothing comes between them in a copy', async ({ page }) => {
  await page.goto('/ko/stacks/');
  const step = page.locator('.lesson-text_step[data-now]');
  // Browsers also break after punctuation, and after a word that is long enough to scroll.
  await step.evaluate((section) =>
    section.insertAdjacentHTML(
      'beforeend',
      `<p>파일은 모두 이 폴더에 있으니 먼저 <code><span class="w">/run/secrets/</span></code>를 보세요.</p>
       <p>이 <code><span class="w long">com.docker.stack.namespace=shop</span></code>이라는 라벨이 붙어요.</p>
       <p id="long">라벨은 <code><span class="w long">traefik.http.services.web.loadbalancer.server.port</span></code>이에요.</p>`,
    ),
  );
  expect(await step.locator('p:visible').evaluateAll(badWraps)).toEqual([]);
  const long = page.locator('#long');
  await long.selectText();
  expect(await page.evaluate(() => String(getSelection()))).not.toContain('\u2060');
  expect(await long.ariaSnapshot()).not.toContain('\u2060');
});
