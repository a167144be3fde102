import { expect, type Page } from '@playwright/test';
import * as fc from 'fast-check';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { layoutFaults } from '../layout-faults.ts';

/* At any size of the window, the diagram is whole and the terminal has eight rows, even while a notice is showing. */

// As on Windows, scroll bars take room.
test.use({
  launchOptions: ({ launchOptions }, use) => use({ ...launchOptions, ignoreDefaultArgs: ['--hide-scrollbars'] }),
});

const named = [
  { width: 1280, height: 585 },
  { width: 1366, height: 650 },
  { width: 885, height: 479 },
  { width: 390, height: 844 },
  { width: 390, height: 664 },
  { width: 2560, height: 1300 },
];
const anySize = fc.noBias(
  fc.record({ width: fc.integer({ min: 700, max: 2000 }), height: fc.integer({ min: 480, max: 1000 }) }),
);

/** Where a window has room for either the text or the lab, switches to the lab. */
async function showLab(page: Page): Promise<void> {
  const button = page.locator('.phone_mbar [value=lab]');
  if (await button.isVisible()) await button.click();
}

const steps = [
  'en/node-failure/#stop-engine',
  'ko/secrets/#clean',
  'en/overlay-networks/#attachable',
  'ko/quorum/#back',
];

for (const [seed, step] of steps.entries())
  test(`${step} fits windows of any size`, async ({ page }) => {
    await page.goto(`/${step}`);
    await expect(page.locator('.diagram_diagram')).toHaveAttribute('data-diagram', /./, labTime);
    const terminal = new HostTerminal(page, (await page.locator('#screens').getAttribute('aria-label'))!);
    await terminal.enter();
    await terminal.run('dokcer ps');
    for (const size of [...named, ...(await fc.sample(anySize, { seed, numRuns: 6 }))]) {
      const message = JSON.stringify(size);
      await page.setViewportSize(size);
      await showLab(page);
      await expect(page.locator('.notice_notice.notice_tip'), message).toBeInViewport({ ratio: 0.95 });
      await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
      await expect
        .poll(() => terminal.screen.locator('.xterm-rows > div').count(), { message })
        .toBeGreaterThanOrEqual(8);
      await expect(page.locator('.diagram_diagram')).toHaveAttribute('data-diagram');
      await expect.poll(() => layoutFaults(page.locator('#upper-pane')), { message }).toEqual([]);
    }
  });

test('a picture that cannot fit says that there is more, and the editor can take the whole lab', async ({ page }) => {
  await page.setViewportSize(named[0]!);
  await page.goto('/en/overlay-networks/#create');
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.enter();
  await terminal.run('docker network create -d overlay myoverlay');
  await terminal.run('for n in $(seq 16); do docker service create -d --network myoverlay --mode global nginx; done');
  await page.getByRole('button', { name: en.diagrams.more }).click();
  await expect(page.locator('#upper-pane')).not.toHaveJSProperty('scrollTop', 0);

  await page.getByRole('tab', { name: en.editor }).click();
  await page.getByRole('button', { name: en.fullHeight }).click();
  await expect(terminal.screen).toBeHidden();
  expect((await page.locator('.browser_editor').boundingBox())!.height).toBeGreaterThan(480);
  await page.locator('#create [data-run]:visible').first().click();
  await expect(terminal.screen).toBeVisible();
});
