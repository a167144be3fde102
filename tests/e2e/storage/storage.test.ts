import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { playgroundWords } from '../../../src/features/playground/words/index.ts';
import { testOnDisk as test } from '../fixtures.ts';
import { hold } from '../hold.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';
import { expectStored } from '../stored-labs.ts';

/* Tests saving and restoring labs in a profile on disk. */

/** Drops a file on the editor. Its text is random, so that it is as large when it is compressed. */
async function dropFile(page: Page, name: string, length: number): Promise<void> {
  await page.getByRole('tab', { name: en.editor, exact: true }).click();
  await expect(page.locator('.browser_editor .browser_files p')).toHaveText('/root');
  await page.locator('.browser_editor').evaluate(
    (editor, file) => {
      const text = Array.from({ length: file.length / 10 }, () =>
        Math.random().toString(36).padEnd(12, '0').slice(2, 11),
      );
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([`${text.join('\n')}\n`], file.name));
      editor.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
    },
    { name, length },
  );
  await expect(page.locator('.browser_editor .browser_files').getByText(name)).toBeVisible();
  await page.getByRole('tab', { name: en.cluster, exact: true }).click();
}

/** Lets the site store nothing more. Deleting still works. */
async function fillStorage(page: Page): Promise<void> {
  await page.evaluate(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('no room', 'QuotaExceededError');
    };
  });
}

test('a lab above 64 KB, which Chromium stores as a file, opens again', { tag: '@full' }, async ({ page }) => {
  const manager = await openLesson(page);
  await manager.enter();
  await dropFile(page, 'large.txt', 300_000);
  await manager.run('echo kept > note');
  await expectStored(page, 'echo kept > note');
  await page.reload();
  await manager.enter();
  expect(await manager.output('cat note; wc -c < large.txt')).toBe('kept\n300000');
});

test('the host tabs work after a reload that restores several terminals', { tag: '@full' }, async ({ page }) => {
  await page.goto('/en/first-swarm/');
  const [first, second] = [new HostTerminal(page, 'swarm-worker1'), new HostTerminal(page, 'swarm-worker2')];
  await second.enter();
  await second.run('echo w2');
  await expectStored(page, 'echo w2');
  // The lab knows about the second terminal before the components are hydrated.
  const release = await hold(page, /\/LessonLab\.[\w-]+\.js/);
  const worker = page.waitForEvent('worker');
  await page.reload({ waitUntil: 'commit' });
  await worker;
  await expectStored(page, 'echo w2');
  await release();
  await expect.poll(() => second.text()).toContain('echo w2');
  await first.enter();
  expect(await first.output('hostname')).toBe('swarm-worker1');
});

test(
  'a lab that cannot be renamed on full storage keeps its name, and the page says so',
  { tag: '@full' },
  async ({ page }) => {
    const w = playgroundWords.en;
    await page.goto('/en/lab/');
    await page.getByLabel(w.name, { exact: true }).fill('One');
    await page.getByRole('button', { name: w.start }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('One');
    await page.goto('/en/lab/');
    await page.getByRole('button', { name: `${w.rename}: One` }).click();
    await fillStorage(page);
    await page.getByLabel(fill(w.newName, { name: 'One' })).fill('Two');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('alert')).toHaveText(w.notChanged.full);
    await page.reload();
    await expect(page.getByTitle(fill(w.open, { name: 'One' }))).toBeVisible();
  },
);

test(
  'a saved lab opens even if the lesson’s progress is gone, so that the visit looks like the first',
  { tag: '@full' },
  async ({ page }) => {
    const manager = await openLesson(page);
    await manager.enter();
    await manager.run('echo kept > note');
    await page.goto('/en/glossary/');
    await page.evaluate(() => localStorage.removeItem('swarmbox:progress:service-modes'));
    await openLesson(page);
    await expect.poll(() => manager.text()).toContain('echo kept > note');
  },
);
