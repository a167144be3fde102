import { expect, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { homeWords, searchWords, timelineWords } from '../../../src/ui/words/sections.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { test, testOnDisk } from '../fixtures.ts';
import { hold, lessons, topBar } from '../hold.ts';
import { chooseInDock, dockOf } from '../goal-dock.ts';
import { HostTerminal, openLesson } from '../host-terminal.ts';
import { openTimeMenu, pressInTerminalMenu } from '../lab-menus.ts';
import { expectStored } from '../stored-labs.ts';

/* Tests failures of a browser, its storage or the connection, and habits from other terminals. */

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

testOnDisk('a command that is typed before the database has opened survives a reload', async ({ page }) => {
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
});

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

testOnDisk('a lab is saved after the browser has closed its database, and asks to be kept', async ({ page }) => {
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
});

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
    const menu = await openTimeMenu(page);
    await menu.getByRole('group', { name: timelineWords.en.earlier }).getByRole('button').first().click();
    await expect.poll(() => first.text()).toMatch(/^second$/m);
  },
);

test(
  'a tap on Run before anything has loaded waits, and a double tap runs once',
  { tag: '@full' },
  async ({ page }) => {
    const release = await hold(page, /\.js$/);
    await page.goto('/en/service-modes/', { waitUntil: 'commit' });
    const run = page.locator('[data-step="replicated"] [data-run]').first();
    await run.dblclick();
    await expect(run).toHaveAttribute('aria-busy', 'true');
    await release();
    const manager = new HostTerminal(page, 'swarm-manager');
    const ran = async (): Promise<string> => {
      await expect.poll(() => manager.text()).toContain('converged');
      await manager.expectPrompt();
      return manager.output('history | grep -c "create --name [m]yweb"');
    };
    expect(await ran()).toBe('1');
    await expect(run).not.toHaveAttribute('aria-busy');

    await manager.run('docker service rm myweb');
    // The system decides how slow a double click may be.
    await run.dblclick({ delay: 600 });
    expect(await ran()).toBe('2');
  },
);

test('on the front page too, a tap before anything has loaded waits', { tag: '@full' }, async ({ page }) => {
  const release = await hold(page, /\.js$/);
  await page.goto('/en/', { waitUntil: 'commit' });
  const { demo } = homeWords.en;
  await page.getByRole('button', { name: demo.cut }).click();
  await page.getByRole('button', { name: demo.openTerminal }).click();
  await release();
  await expect(page.getByRole('button', { name: demo.turnOn })).toBeVisible();
  await expect(page.locator('.map').getByRole('region', { name: 'swarm-worker1' })).toContainText('Powered off');
  await new HostTerminal(page, 'swarm-manager').enter();
  await expect(page.locator('[aria-busy]')).toHaveCount(0);
});

test('Ctrl+V pastes', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const manager = await openLesson(page);
  await manager.enter();
  await page.evaluate(() => navigator.clipboard.writeText('echo pasted'));
  await manager.press('Control+v');
  await manager.submit('echo pasted');
  expect(await manager.rows()).toContain('pasted');
});

test('Option types characters on a Mac', { tag: '@full' }, async ({ page, context }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }));
  const manager = await openLesson(page);
  await manager.enter();
  const devtools = await context.newCDPSession(page);
  const option = 1;
  for (const [text, code] of [
    ['|', 'Digit7'],
    ['`', 'Backquote'],
  ] as const)
    await devtools.send('Input.dispatchKeyEvent', {
      type: 'keyDown',
      modifiers: option,
      key: text,
      code,
      text,
      windowsVirtualKeyCode: code === 'Digit7' ? 55 : 192,
    });
  await expect.poll(() => manager.lastRow()).toBe(`${manager.prompt} |\``);
});

test(
  'without a clipboard of its own the page copies all the same, or selects the command',
  { tag: '@full' },
  async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    // Pages over plain http have no such function.
    await page.addInitScript(() => {
      Object.assign(globalThis, { clipboard: navigator.clipboard });
      Object.defineProperty(navigator, 'clipboard', { value: undefined });
    });
    const manager = await openLesson(page);
    await manager.enter();
    const block = page.locator('[data-step="replicated"] .cmd').first();
    const copy = block.getByRole('button', { name: en.copy, exact: true });
    await copy.click();
    const clip = (): Promise<string> =>
      page.evaluate(() => (globalThis as unknown as { clipboard: Clipboard }).clipboard.readText());
    await expect.poll(clip).toContain('docker service create --name myweb');

    await page.evaluate(() => void Object.assign(document, { execCommand: () => false }));
    await copy.click();
    const selected = (): Promise<string | undefined> => page.evaluate(() => getSelection()?.toString());
    await expect.poll(selected).toContain('docker service create --name myweb');

    // Copying is impossible, so Ctrl+C interrupts the command although text is selected.
    await manager.start('sleep 1000');
    await manager.screen.dblclick({ position: { x: 40, y: 16 } });
    await expect(manager.screen.locator('.xterm-selection > div').first()).toBeAttached();
    await manager.press('Control+c');
    await manager.expectPrompt();
  },
);

test('keys that are typed before the terminal has loaded reach the shell in order', async ({ page }) => {
  const release = await hold(page, /\.js$/);
  await page.goto('/en/service-modes/', { waitUntil: 'commit' });
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.screen.click();
  await manager.type('echo earlu');
  await manager.press('Backspace');
  await manager.type('y; ec');
  await expect(manager.screen.locator('.starting-notice')).toHaveText(`${en.starting} echo early; ec`);
  await release();
  await expect.poll(() => manager.lastRow()).toContain(`${manager.prompt} echo early; ec`);
  // The prompt appears once, not also above the typed line.
  expect((await manager.rows())[0]).toBe(`${manager.prompt} echo early; ec`);
  await manager.type('ho late');
  await manager.submit('echo early; echo late');
  expect((await manager.rows()).filter((row) => /^(early|late)$/.test(row))).toEqual(['early', 'late']);
});

test('the terminal takes a command while the emulator is still being fetched', { tag: '@full' }, async ({ page }) => {
  const release = await hold(page, /\/emulator-[^/]*\.js$/);
  const manager = await openLesson(page);
  // Meanwhile the page's components are hydrated, without changing the terminal.
  await manager.screen.focus();
  await manager.press('Enter');
  await manager.type('hostname');
  await expect(page.locator('html')).not.toHaveClass(/starting/);
  await expect(page.locator('astro-island[ssr]')).toHaveCount(0);
  await expect(page.locator('.preparing .keys')).toHaveText('hostname');
  await manager.press('Enter');
  await release();
  const lines = [`${manager.prompt} hostname`, 'swarm-manager', manager.prompt];
  await expect.poll(async () => (await manager.rows()).slice(0, 3)).toEqual(lines);
  await expect(manager.screen.locator('.starting-notice')).toBeHidden();
  // The terminal has the focus, so typed keys reach it.
  await manager.type('echo on');
  await manager.submit('echo on');
});

test(
  'the terminal works before the components are there, which then know what was done',
  { tag: '@full' },
  async ({ page }) => {
    const release = await hold(page, /\/LessonLab\.[^/]*\.js$/);
    const manager = await openLesson(page);
    await manager.screen.click();
    await manager.expectPrompt();
    await manager.run('docker service create --detach --name myweb --replicas 2 -p 80:80 nginx');
    await release();
    await expect(dockOf(page)).toContainText(en.goalMet);
    await pressInTerminalMenu(page, en.transcript);
    await expect(page.getByRole('log').getByRole('heading')).toContainText(['docker service create']);
  },
);

test('buttons of a step that are pressed before the lesson is there take effect when it comes', async ({ page }) => {
  const release = await hold(page, lessons);
  await page.goto('/en/service-modes/', { waitUntil: 'commit' });
  const goal = page.locator('[data-step="replicated"]').getByRole('region', { name: en.goal });
  await dockOf(page).getByRole('button', { name: en.hint }).click();
  await dockOf(page).getByRole('button', { name: en.stepMenu }).click();
  await release();
  await page.getByRole('button', { name: en.skip }).click();
  await expect(page.locator('[data-step="scale-up"]')).toBeVisible();
  await chooseInDock(page, en.back);
  await expect(goal.locator('.hints > li')).toHaveCount(1);
});

test(
  'a command that is copied before the lesson is there is in the clipboard when it comes',
  { tag: '@full' },
  async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const release = await hold(page, lessons);
    await page.goto('/en/service-modes/', { waitUntil: 'commit' });
    const block = page.locator('[data-step="replicated"] .cmd').first();
    await block.getByRole('button', { name: en.copy, exact: true }).click();
    await release();
    const clip = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
    await expect.poll(clip).toContain('docker service create --name myweb');
    await expect(page.locator('[aria-busy]')).toHaveCount(0);
  },
);

test(
  'the search that is asked for before its script is there opens when it comes',
  { tag: '@full' },
  async ({ page }) => {
    const release = await hold(page, topBar);
    const manager = await openLesson(page);
    await manager.expectPrompt();
    await page.getByRole('button', { name: en.search }).click();
    await release();
    const dialog = page.getByRole('dialog', { name: searchWords.en.title });
    await expect(dialog).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
    await page.getByRole('button', { name: en.search }).click();
    await expect(dialog).toBeVisible();
    await expect(page.locator('[aria-busy]')).toHaveCount(0);
  },
);
