import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { violations } from '../../support/axe.ts';
import { openHost } from '../embed-host.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { expand } from '../phone/phone.ts';

test(
  "the playground's ports open in the browser, and take visitors until that is undone",
  { tag: '@full' },
  async ({ page }) => {
    await page.goto('/en/lab/');
    const send = page.getByRole('button', { name: fill(en.visitors.sendTo, { port: 8080 }) });
    await expect(send).toBeInViewport({ ratio: 1 });
    await send.click();
    await expect(page.locator('.visitors_tape i').nth(3)).toBeVisible();
    expect(await violations(page, { within: '#map' })).toEqual([]);
    await page.getByRole('button', { name: /^Undo: sent visitors to port 8080/ }).click();
    await expect(page.locator('.visitors_visits')).toHaveCount(0);

    await page.getByRole('button', { name: /^Open .*:8080 in the browser$/ }).click();
    await expect(page.getByRole('textbox', { name: en.address })).toHaveValue(/:8080\/$/);
    await expect(page.getByRole('tabpanel', { name: en.browser })).toContainText('200');
  },
);

for (const view of ['map', 'split'])
  test(`an embed's attribute sends visitors: ${view}`, { tag: '@full' }, async ({ page, baseURL }) => {
    const run = 'docker service create --name shop --replicas 3 -p 8080:80 demo/web:1.0';
    const host = await openHost(
      `<script src="${baseURL}/embed/v1/embed.js"></script>
       <div style="width: 720px"><swarm-lab view="${view}" visitors="8080" run="${run}" start="visible"></swarm-lab></div>`,
    );
    try {
      await page.goto(host.address);
      const frame = page.frameLocator('iframe');
      await expect(frame.locator('.visitors_visits .visitors_key:visible')).toContainText('1.0');
      await expect(frame.locator('.visitors_tape i:visible').last()).toBeInViewport();
    } finally {
      host.close();
    }
  });

test("a phone shows the visitors' strip above the terminal", { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('/en/rolling-updates/#no-gap');
  await page.getByRole('navigation', { name: en.views }).getByRole('button', { name: en.lab }).click();
  await new HostTerminal(page, 'swarm-manager').expectPrompt();
  await page.locator('.typing_phone-input input').fill('docker service update --force solo');
  await page.keyboard.press('Enter');
  await expect(page.locator('.diagram_diagram .visitors_visits .visitors_failed')).toBeVisible();
});

test('a lab goes on when its map is hidden and drawn again within one frame', async ({ page }) => {
  // An observer only reports in the next frame, which a slow phone may take long to reach.
  await page.addInitScript(() => {
    window.ResizeObserver = class extends ResizeObserver {
      constructor(report: ResizeObserverCallback) {
        super((entries, observer) => {
          const isMapHidden = entries.some(
            ({ target, contentRect }) => target.matches('.visitors_entrance') && !contentRect.width,
          );
          if (!isMapHidden) report(entries, observer);
        });
      }
    };
  });
  await page.setViewportSize({ width: 390, height: 780 });
  await page.goto('/en/shop-servers/');
  const lines = page.locator('.visitors_entrance [data-lines=working]');
  await expect(lines).toHaveAttribute('d', /^M\d/, labTime);
  await page.getByRole('navigation', { name: en.views }).getByRole('button', { name: en.lab }).click();
  await expand(page, 'terminal').click();
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.expectPrompt();
  await page.locator('.typing_phone-input input').fill('docker swarm init');
  await page.keyboard.press('Enter');
  await expect.poll(() => terminal.text(), labTime).toContain('Swarm initialized');
  await expect(lines).not.toHaveAttribute('d', /NaN/);
});
