import { expect, type FrameLocator } from '@playwright/test';
import { EmbeddedLab } from '../embed-host.ts';
import { labTime } from '../fixtures.ts';
import { element, errorsOf, test } from './host-page.ts';

const column = (content: string): string =>
  `<main style="width: 700px; margin: auto; transform: scale(1)">${content}<a href="#" style="display: block; height: 100vh">After</a></main>`;

test('a lesson is read before it starts, grows with its step, and expands', async ({ page, host, baseURL }) => {
  const errors = errorsOf(page);
  const paths: string[] = [];
  page.on('request', (request) => paths.push(request.url()));
  await host(column(element(baseURL, '', 'lesson="self-healing" text="full" height="auto"')));
  const [lab] = await EmbeddedLab.all(page);
  const { frame } = lab!;
  const step = frame.locator('.lesson-text_step[data-now]');
  const box = async () => (await page.locator('iframe').boundingBox())!;
  /** The pixels by which the frame is too low or too high for its content. */
  const misfit = (): Promise<number> =>
    frame.evaluate(() => {
      const text = document.querySelector('#text')!;
      return Math.abs(document.body.offsetHeight - innerHeight) + text.scrollHeight - text.clientHeight;
    });

  await step.locator('.goal_quiz label').first().click();
  await expect.poll(misfit).toBeLessThan(2);
  expect(paths.filter((path) => /lab\.js|worker|emulator/.test(path))).toEqual([]);

  // Run starts the lab, which keeps both the command and the guess.
  const run = step.locator('[data-run]').first();
  const line = (await run.getAttribute('data-run'))!;
  await run.click();
  await expect(frame.locator('.terminal_screen:not([hidden]) .xterm-rows')).toContainText(line.slice(0, 20));
  await expect(step.locator('.goal_quiz label').first()).toContainText('my prediction');
  await expect(frame.locator('.diagram_diagram .host_host').first()).toBeVisible();
  await expect.poll(misfit).toBeLessThan(2);

  await expect(frame.locator('.terminal_screens')).toBeInViewport({ ratio: 0.9 });
  await expect(run).toBeInViewport();
  const lower = (await frame.locator('.work_lab').boundingBox())!;
  expect((await step.locator('.goal_goal').boundingBox())!.y).toBeGreaterThan(lower.y + lower.height);

  const status = frame.locator('.growing_goal-status');
  await expect(status).toBeInViewport();
  await status.getByRole('button').click();
  await expect(frame.locator('#text :focus')).toBeInViewport();
  await expect(frame.locator('.terminal_screens')).not.toBeInViewport();

  const { height } = await box();
  await frame.getByRole('button', { name: 'Next step' }).click();
  await expect.poll(async () => (await box()).height).not.toBe(height);
  await expect.poll(misfit).toBeLessThan(2);

  await lab!.type('echo kept');
  await frame.getByRole('button', { name: 'Expand' }).click();
  await expect.poll(box).toEqual({ x: 0, y: 0, ...page.viewportSize() });
  await lab!.expectRow(/^kept$/);
  await expect(page.locator('html')).toHaveCSS('overflow-y', 'hidden');
  await page.keyboard.press('Escape');
  await expect.poll(async () => (await box()).width).toBe(700);
  await expect(page.locator('html')).toHaveCSS('overflow-y', 'visible');
  await expect.poll(misfit).toBeLessThan(2);
  expect(errors).toEqual([]);
});

test.describe('in a short window', () => {
  test.use({ viewport: { width: 1280, height: 640 } });
  test.beforeEach(async ({ page, host, baseURL }) => {
    await host(column(element(baseURL, '', 'lesson="rolling-updates" text="full" height="auto"')));
    const frame = page.frameLocator('swarm-lab iframe');
    await frame.locator('.lesson-text_step[data-now] [data-run]').first().click();
    await frame.locator('.growing_goal-status.growing_met').getByRole('button').click(labTime);
  });

  async function openMenu(frame: FrameLocator): Promise<void> {
    const button = frame.locator('[popovertarget="time-menu"]');
    await button.evaluate((each) => each.scrollIntoView({ block: 'center' }));
    await button.click();
  }

  test("a step's second command stays in view with the terminal", async ({ page }) => {
    const frame = page.frameLocator('swarm-lab iframe');
    const second = frame.locator('.lesson-text_step[data-now] [data-run]').nth(1);
    await second.click();
    await expect(frame.locator('.terminal_screens')).toBeInViewport({ ratio: 0.99 });
    await expect(second).toBeInViewport({ ratio: 0.99 });
  });

  test("the lab's menu opens in view", async ({ page }) => {
    const frame = page.frameLocator('swarm-lab iframe');
    await openMenu(frame);
    await expect(frame.locator('#time-menu')).toBeInViewport({ ratio: 0.99 });
  });

  test('a dialog opens in view, and can be closed', async ({ page }) => {
    const frame = page.frameLocator('swarm-lab iframe');
    await openMenu(frame);
    await frame.getByRole('button', { name: 'Share this lab' }).click();
    await expect(frame.getByRole('dialog')).toBeInViewport({ ratio: 0.99 });
    await frame.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
    await expect(frame.getByRole('dialog')).toHaveCount(0);
  });
});

test('a sandboxed lab has the browser, and loads the editor when it opens', async ({ page, host, baseURL }) => {
  const errors = errorsOf(page);
  const paths: string[] = [];
  page.on('request', (request) => paths.push(request.url()));
  await host(`<iframe sandbox="allow-scripts" src="${baseURL}/embed/v1/en/" width="885" height="479"></iframe>`);
  const [lab] = await EmbeddedLab.all(page);
  const { frame } = lab!;
  await lab!.start();
  const index = '<a href=next.html>On</a><script>document.write("Ran")</script>';
  await lab!.type(
    `mkdir w; echo '${index}' > w/index.html; docker run -dq -p 80:80 -v ~/w:/usr/share/nginx/html nginx`,
  );
  await lab!.expectRow(/^[\da-f]{64}$/);
  expect(paths.filter((path) => path.includes('editor.js'))).toEqual([]);
  await lab!.type('vi w/next.html');
  await frame.locator('.cm-content').fill('<form action=index.html><input name=q><button>Find</button></form>');
  await frame.getByRole('button', { name: 'Save' }).click();

  await frame.getByRole('tab', { name: 'Browser' }).click();
  const address = frame.locator('.browser_browser form input');
  await address.fill('192.168.99.101');
  await address.press('Enter');
  const shown = frame.frameLocator('.browser_browser iframe');
  await expect(shown.locator('body')).toHaveText('On');
  await shown.getByRole('link').click();
  await shown.getByRole('textbox').fill('a b');
  await shown.getByRole('button').click();
  await expect(address).toHaveValue(/\/index\.html\?q=a\+b$/);
  expect(errors.filter((each) => !each.includes('inline script'))).toEqual([]);
});
