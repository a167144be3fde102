import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { pressInLabMenu } from '../lab-menus.ts';
import { expand, phone, send, sizes, tab } from './phone.ts';

test.use(phone);

const boxOf = async (page: Page, selector: string) => (await page.locator(selector).boundingBox())!;

test('a command runs below its diagram, and either can take the screen', async ({ page }) => {
  await page.goto('/en/self-healing/');
  await page.locator('.lesson-text_step[data-now] [data-run]:visible').first().tap();
  const terminal = new HostTerminal(page, 'swarm-manager');
  const [diagram, clock] = [page.locator('.diagram_diagram'), page.locator('.time_clock')];
  await expect.poll(() => terminal.text(), labTime).toContain('docker rm');
  await expect(diagram.locator('.host_host')).toHaveCount(3);
  for (const part of [
    ...(await diagram.locator('.host_host').all()),
    page.locator('.diagram_diagram-caption'),
    terminal.screen,
  ])
    await expect(part).toBeInViewport({ ratio: 0.99 });

  await expect(page.locator('.timeline_scrub')).toBeHidden();
  await pressInLabMenu(page, en.showTime);
  await expect(page.locator('.timeline_scrub')).toBeVisible();
  await expect(clock).toBeVisible();

  await expand(page, 'terminal').tap();
  await expect(diagram).toBeHidden();
  await page.getByRole('tab', { name: en.cluster }).tap();
  await expand(page, 'map').tap();
  await expect(diagram).toBeVisible();
  await expect(terminal.screen).toBeHidden();
  await page.getByRole('tab', { name: 'swarm-manager' }).tap();
  await expect(terminal.screen).toBeVisible();

  await page.setViewportSize(sizes.onItsSide);
  const picture = await boxOf(page, '#upper-pane');
  expect((await boxOf(page, '.terminal_screens')).x).toBeCloseTo(picture.x + picture.width, 0);
});

test('the end of a request is in sight', { tag: '@full' }, async ({ page }) => {
  await page.goto('/en/service-discovery/#grow-b');
  await expect(page.locator('html')).toHaveAttribute('data-prompt');
  await tab(page, 'lab').tap();
  await send(page, 'docker exec $(docker ps -q -f name=client) wget -qO- api');
  await expect(page.locator('.diagram_diagram-caption .diagram_sentence')).toContainText('which answered', labTime);
  await expect
    .poll(
      async () =>
        (await boxOf(page, '.diagram_diagram-caption')).y -
        (await boxOf(page, '.workload-marks_cell[data-tone=good]')).y,
    )
    .toBeGreaterThan(20);
});
