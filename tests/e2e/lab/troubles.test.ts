import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { homeWords } from '../../../src/ui/words/sections/home.ts';
import { timelineWords } from '../../../src/ui/words/sections/timeline.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { test, testOnDisk } from '../fixtures.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';
import { openLabMenu } from '../lab-menus.ts';
import { expectStored } from '../stored-labs.ts';

/* Failures of a browser, its storage or the connection. */

/** Files of the emulator's worker, and of the browser pane. */
const [worker, browserPane] = [/\/worker-[\w-]+\.js$/, /\/BrowserPane\.[\w-]+\.js$/];

test('an emulator that cannot be fetched can be fetched again, and the page stays open while offline', async ({
  page,
  context,
}) => {
  await page.route(worker, (route) => route.abort());
  const manager = await openLesson(page);
  await expect(page.getByRole('alert')).toContainText(en.emulatorMissing);
  await page.unroute(worker);
  const retry = page.getByRole('button', { name: en.retry });
  await context.setOffline(true);
  await retry.click();
  await expect(page.getByRole('alert')).toContainText(en.emulatorMissing);
  await context.setOffline(false);
  await retry.click();
  await manager.enter();
});

/** Makes the browser slow to open databases. */
const openDatabasesSlowly = (page: Page, delay: number): Promise<unknown> =>
  page.addInitScript((milliseconds) => {
    const { open } = IDBFactory.prototype;
    IDBFactory.prototype.open = function (...given) {
      const request = open.apply(this, given);
      const delay = (event: Event): void => {
        event.stopImmediatePropagation();
        setTimeout(() => request.dispatchEvent(new Event('success')), milliseconds);
      };
      request.addEventListener('success', delay, { once: true });
      return request;
    };
  }, delay);

testOnDisk(
  'a command that is typed before the database has opened survives a reload',
  { tag: '@full' },
  async ({ page }) => {
    const manager = await openLesson(page);
    await manager.expectPrompt();
    await openDatabasesSlowly(page, 2000);
    await page.reload();
    await manager.screen.locator('.xterm').waitFor();
    await manager.screen.click();
    await manager.type('echo kept > note\n');
    await page.reload();
    await expect.poll(() => manager.text()).toContain('echo kept > note');
    await manager.enter();
    expect(await manager.output('cat note')).toBe('kept');
  },
);

testOnDisk(
  'a missing part of the page can be fetched again, and the lab is kept',
  { tag: '@full' },
  async ({ page }) => {
    await openDatabasesSlowly(page, 1500);
    const manager = await openLesson(page);
    await manager.enter();
    await manager.run('echo kept > note');
    await page.route(browserPane, (route) => route.fulfill({ status: 404 }));
    await page.getByRole('tab', { name: en.browser, exact: true }).click();
    await expect(page.getByRole('alert')).toContainText(en.partMissing);
    const terminal = (await page.locator('#screens').boundingBox())!;
    expect((await page.getByRole('alert').boundingBox())!.y).toBeGreaterThan(terminal.y + terminal.height - 1);
    await page.unroute(browserPane);
    const loadedAgain = page.waitForEvent('domcontentloaded');
    await page.getByRole('button', { name: en.retry }).click();
    await loadedAgain;
    await manager.enter();
    expect(await manager.output('cat note')).toBe('kept');
  },
);

test(
  'a script of the lab panel that cannot be fetched can be fetched again, and the page stays open while offline',
  { tag: '@full' },
  async ({ page, context }) => {
    for (const path of ['/en/service-modes/', '/en/']) {
      await page.route(/\/(Lesson|Home)Lab\.[\w-]+\.js/, (route) => route.abort());
      await page.goto(path);
      const alert = page.getByRole('alert');
      await expect(alert).toContainText(en.partMissing);
      await page.unroute(/\/(Lesson|Home)Lab\.[\w-]+\.js/);
      await context.setOffline(true);
      await alert.getByRole('button', { name: en.retry }).click();
      await expect(alert).toContainText(en.partMissing);
      await context.setOffline(false);
      await Promise.all([page.waitForEvent('load'), alert.getByRole('button', { name: en.retry }).click()]);
      if (path === '/en/') await page.getByRole('button', { name: homeWords.en.demo.openTerminal }).click();
      await new HostTerminal(page, 'swarm-manager').enter();
      await expect(alert).toHaveCount(0);
    }
  },
);

test('after a crash of the emulator the lab goes back to before the last command', async ({ page }) => {
  await page.addInitScript(() => {
    globalThis.Worker = class extends Worker {
      constructor(...given: ConstructorParameters<typeof Worker>) {
        super(...given);
        const data = [{ type: 'failed', message: 'out of memory' }];
        Object.assign(globalThis, { crash: () => this.dispatchEvent(new MessageEvent('message', { data })) });
      }
    };
  });
  const manager = await openLesson(page);
  await manager.enter();
  await manager.run('echo kept > note');
  await manager.run('rm note');
  await page.evaluate(() => (globalThis as unknown as { crash: () => void }).crash());
  await expect(page.getByRole('alert')).toContainText('out of memory');
  await page.getByRole('button', { name: fill(en.backBefore, { what: 'rm note' }) }).click();
  await expect(page.getByRole('alert')).toHaveCount(0);
  await manager.enter();
  expect(await manager.output('cat note')).toBe('kept');
});

test('a lab that froze its page is not replayed until the learner has chosen', { tag: '@full' }, async ({ page }) => {
  const manager = await openLesson(page);
  await manager.enter();
  await manager.run('echo kept > note');
  await manager.run('rm note');
  // A page that freezes or crashes doesn't hear that it's closing.
  await page.addInitScript(() => addEventListener('pagehide', (event) => event.stopImmediatePropagation()));
  await page.reload();
  await manager.expectPrompt();
  await page.reload();
  const alert = page.getByRole('alert');
  await expect(alert).toContainText(en.pageDied);
  await alert.getByRole('button', { name: fill(en.backBefore, { what: 'rm note' }) }).click();
  await expect(alert).toHaveCount(0);
  await manager.enter();
  expect(await manager.output('cat note')).toBe('kept');
});

interface Emulator {
  /** Holds back the emulator's messages, as a command does that keeps it busy. */
  silence: () => Promise<void>;
  /** Lets them through. */
  answer: () => Promise<void>;
}

/** Adds commands to the emulator's worker that make it silent. */
async function openWithSilence(page: Page): Promise<Emulator> {
  await page.route(worker, async (route) => {
    const answer = await route.fetch();
    const commands = `
      const tell = self.postMessage.bind(self);
      let held;
      self.postMessage = (message) => (held ? held.push(message) : tell(message));
      addEventListener("message", ({ data }) => {
        if (data.type === "silence") held = [];
        if (data.type !== "answer") return;
        held.forEach((message) => tell(message));
        held = undefined;
      });
    `;
    await route.fulfill({ response: answer, body: commands + (await answer.text()) });
  });
  await page.addInitScript(() => {
    globalThis.Worker = class extends Worker {
      constructor(...given: ConstructorParameters<typeof Worker>) {
        super(...given);
        Object.assign(globalThis, { emulator: this });
      }
    };
  });
  const tell = (type: string): Promise<void> =>
    page.evaluate((name) => (globalThis as unknown as { emulator: Worker }).emulator.postMessage({ type: name }), type);
  return { silence: () => tell('silence'), answer: () => tell('answer') };
}

test(
  'an emulator that does not answer can be waited for, or the lab goes back to before the last command',
  { tag: '@full' },
  async ({ page }) => {
    const emulator = await openWithSilence(page);
    const manager = await openLesson(page);
    await manager.enter();
    await manager.run('echo kept > note');

    const alert = page.getByRole('alert');
    await emulator.silence();
    await expect(alert).toContainText(en.silent);
    await alert.getByRole('button', { name: en.wait }).click();
    await expect(alert).toHaveCount(0);
    await emulator.answer();
    await manager.run('rm note');

    await emulator.silence();
    await expect(alert).toContainText(en.silent);
    await alert.getByRole('button', { name: fill(en.backBefore, { what: 'rm note' }) }).click();
    await expect(alert).toHaveCount(0);
    await manager.enter();
    expect(await manager.output('cat note')).toBe('kept');
  },
);

testOnDisk(
  'a lab is saved after the browser has closed its database, and asks to be kept',
  { tag: '@full' },
  async ({ page }) => {
    await page.addInitScript(() => {
      const { open } = IDBFactory.prototype;
      IDBFactory.prototype.open = function (...given) {
        const request = open.apply(this, given);
        // The page's own connection is the first.
        request.addEventListener('success', () => {
          if (!('database' in globalThis)) Object.assign(globalThis, { database: request.result });
        });
        return request;
      };
      StorageManager.prototype.persist = () => {
        document.documentElement.dataset['persist'] = 'asked';
        return Promise.resolve(true);
      };
    });
    const manager = await openLesson(page);
    await manager.enter();
    await manager.run('echo lost > note');
    await expectStored(page, 'echo lost > note');
    await page.evaluate(() => (globalThis as unknown as { database: IDBDatabase }).database.close());
    await manager.run('echo kept > note');
    await expect(page.locator('html')).toHaveAttribute('data-persist', 'asked');
    await expectStored(page, 'echo kept > note');
    await page.reload();
    await manager.enter();
    expect(await manager.output('cat note')).toBe('kept');
  },
);

testOnDisk('full storage is told', async ({ page }) => {
  await page.addInitScript(() => {
    IDBObjectStore.prototype.put = () => {
      throw new DOMException('no room', 'QuotaExceededError');
    };
  });
  const manager = await openLesson(page);
  await manager.enter();
  await manager.run('echo lost > note');
  await expect(page.getByRole('alert')).toContainText(en.storageFull);
});

testOnDisk(
  'of two tabs with one lesson, the one that was taken last saves it, and the other loses nothing',
  { tag: '@full' },
  async ({ page, context }) => {
    const first = await openLesson(page);
    await first.enter();
    await first.run('echo first > note');
    await expectStored(page, 'echo first > note');
    const other = await context.newPage();
    const second = await openLesson(other);
    await second.enter();
    expect(await second.output('cat note')).toBe('first');
    await second.run('echo second > note');
    await expectStored(other, 'echo second > note');

    await expect(page.getByRole('alert')).toContainText(en.openElsewhere);
    await page.bringToFront();
    await first.run('echo unsaved > note');
    await expectStored(page, 'echo unsaved > note');
    await other.reload();
    await second.enter();
    expect(await second.output('cat note')).toBe('second');

    await page.bringToFront();
    await page.getByRole('button', { name: en.continueHere }).click();
    await expect(other.getByRole('alert')).toContainText(en.openElsewhere);
    await page.reload();
    await first.enter();
    expect(await first.output('cat note')).toBe('unsaved');
    const menu = await openLabMenu(page);
    await menu.getByRole('group', { name: timelineWords.en.earlier }).getByRole('button').first().click();
    await expect.poll(() => first.text()).toMatch(/^second$/m);
  },
);
