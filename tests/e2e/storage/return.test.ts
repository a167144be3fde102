import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { savedWorkWords } from '../../../src/ui/words/sections/saved-work.ts';
import { labTime, testOnDisk as test } from '../fixtures.ts';
import { hold } from '../hold.ts';
import { HostTerminal } from '../host-terminal.ts';

/*
 * Tests all ways of returning to a lesson, and of moving to another browser. tests/integration/course proves that the whole state
 * of each lesson is restored.
 */

const mark = 'echo left $((40 + 2))';

async function expectTheLab(page: Page): Promise<void> {
  const manager = new HostTerminal(page, 'swarm-manager');
  await expect.poll(() => manager.text()).toContain('left 42');
  await manager.enter();
  await expect(page.locator('.lesson-text_step[data-now]')).toHaveAttribute('data-step', 'crash-loop');
}

test('a lab comes back after a link and Back, another language, a closed tab, and in another browser', async ({
  page,
  context,
  browser,
}) => {
  await page.goto('/en/self-healing/#crash-loop');
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.run(mark);

  await page.goto('/en/glossary/');
  await page.goBack();
  await expectTheLab(page);

  await page.getByRole('link', { name: en.toOtherLabel }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'ko');
  await expectTheLab(page);

  await page.close();
  const later = await context.newPage();
  await later.goto('/en/self-healing/');
  await expectTheLab(later);

  const words = savedWorkWords.en;
  await later.goto('/en/');
  const download = later.waitForEvent('download');
  await later.getByRole('button', { name: words.save }).click();
  const file = await (await download).path();
  const other = await (await browser.newContext()).newPage();
  await other.goto('/en/');
  await other.getByLabel(words.open).setInputFiles(file);
  await expect(other.getByText('Imported 1 lab and your progress in 1 lesson.')).toBeVisible();
  await other.goto('/en/self-healing/');
  await expectTheLab(other);
  await other.context().close();
});

test(
  'the lab is seen as it was left before it is replayed, and what one does there is done afterwards',
  { tag: '@full' },
  async ({ page }) => {
    await page.goto('/en/self-healing/#crash-loop');
    const manager = new HostTerminal(page, 'swarm-manager');
    await manager.enter();
    await manager.run('docker service create -d --name left-here nginx; seq 101 160');
    const taskHost = page.locator('.machines_map .host_host', { hasText: 'left-here' });
    await expect(taskHost).toBeVisible(labTime);

    // The replay waits for the emulator's code.
    const release = await hold(page, /\/emulator-[^/]*\.js$/);
    await page.reload();
    const rows = page.locator('.terminal_last-rows');
    await expect(rows).toContainText(/101\s+102[\s\d]+160\s+root@swarm-manager:~# $/);
    expect(await rows.evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(0);
    await expect(taskHost).toBeVisible();
    await expect(page.locator('.terminal_preparing')).toHaveText(`${en.replaying} 0 %`);
    expect(await manager.lastRow()).toBe('');

    await page.getByRole('button', { name: fill(en.powerOff, { host: 'swarm-worker2' }) }).click();
    await rows.focus();
    await manager.press('Enter');
    await manager.type('echo back $((40 + 3');
    await manager.press('Backspace');
    await manager.type('2))\n');
    await expect(rows).toContainText('root@swarm-manager:~# echo back $((40 + 2))');
    await release();
    await expect.poll(() => manager.text()).toMatch(/160\n.*\nback 42/);
    await expect(rows).toHaveCount(0);
    await expect(page.getByRole('button', { name: fill(en.powerOn, { host: 'swarm-worker2' }) })).toBeVisible();
  },
);

test('a terminal can be clicked during a replay, and draws only its end', { tag: '@full' }, async ({ page }) => {
  await page.goto('/en/lab/?lab=S3');
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.run('echo first; sleep 1; seq 50');
  await manager.run('vi note');
  await page.getByRole('tab', { name: en.cluster }).click();
  await manager.run('echo undone');

  // Holds back what the page tells its emulator, and notes all that the terminal shows from now on.
  const replay = await manager.screen.evaluateHandle((frame) => {
    const { postMessage } = Worker.prototype;
    const held: (() => void)[] = [];
    Worker.prototype.postMessage = function (message: unknown) {
      held.push(() => postMessage.call(this, message));
    };
    const shown: string[] = [];
    const rows = frame.querySelector('.xterm-rows')!;
    new MutationObserver(() => shown.push(rows.textContent)).observe(rows, { childList: true, subtree: true });
    const release = (): void => {
      Worker.prototype.postMessage = postMessage;
      for (const post of held) post();
    };
    return { shown, release };
  });
  await page.getByRole('button', { name: fill(en.undoWhat, { what: 'echo undone' }) }).press('Enter');
  await manager.screen.click();
  await manager.type('echo typed $((1 + 1))\n');
  await expect(page.locator('.terminal_preparing .terminal_keys')).toHaveText('echo typed $((1 + 1))');
  await replay.evaluate(({ release }) => release());
  await expect.poll(() => manager.rows()).toContain('typed 2');
  // xterm empties its rows just before it draws them all again.
  const pictures = await replay.evaluate(({ shown }) => shown.filter((text) => text !== ''));
  // The old screen is followed by the end of the replay. What's typed afterwards is drawn row by row.
  expect(pictures.find((text) => !text.includes('undone'))).toContain('vi note');
  await expect(page.getByRole('tab', { name: en.cluster })).toHaveAttribute('aria-selected', 'true');
});

test.describe('in Safari', () => {
  test('learners are told once that it deletes their work', { tag: '@full' }, async ({ page }) => {
    await page.addInitScript(() =>
      Object.defineProperty(Navigator.prototype, 'vendor', { get: () => 'Apple Computer, Inc.' }),
    );
    await page.addInitScript(() => {
      const done = { version: 1, lesson: 'nodes', steps: { label: 'solved' }, hints: {}, predictions: {} };
      localStorage.setItem('swarmbox:progress:nodes', JSON.stringify(done));
    });
    await page.goto('/en/nodes/');
    await expect(page.getByText(savedWorkWords.en.safari)).toBeVisible();
    await page.reload();
    await new HostTerminal(page, 'swarm-manager').enter();
    await expect(page.getByText(savedWorkWords.en.safari)).toHaveCount(0);
  });
});
