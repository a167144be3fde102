import { expect, type Locator, type Page } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { homeWords, noticeWords, recallWords, timelineWords } from '../../../src/ui/words/sections.ts';
import { test } from '../fixtures.ts';
import { hold } from '../hold.ts';
import { goOn } from '../goal-dock.ts';
import { HostTerminal, languages, openLesson, type Language } from '../host-terminal.ts';
import { pressInTerminalMenu, setSpeed } from '../lab-menus.ts';

const words = { ko, en };
const sizes = { upright: { width: 390, height: 844 }, onItsSide: { width: 844, height: 390 } };

test.use({ viewport: sizes.upright, hasTouch: true, isMobile: true });

const tab = (page: Page, view: 'text' | 'terminal' | 'map', language: Language = 'en'): Locator =>
  page.locator('.mbar').getByRole('button', { name: words[language][view] });

/** The script of the lab panel. */
const panel = /\/LessonLab\.[^/]*\.js$/;

/** Opens the lesson, and its terminal as soon as that has its prompt. */
async function openTerminal(page: Page, language: Language = 'en'): Promise<HostTerminal> {
  const terminal = await openLesson(page, language);
  await tab(page, 'terminal', language).tap();
  await terminal.expectPrompt();
  return terminal;
}

/** Types a line into the field of the phone and taps the button beside it. */
async function send(page: Page, line: string, language: Language = 'en'): Promise<void> {
  await page.locator('.phone-input input').tap();
  await page.keyboard.type(line);
  await page.getByRole('button', { name: words[language].send, exact: true }).tap();
}

/** Keeps the size of the screen when the window's changes: the page compares both to detect a keyboard. */
const keepScreen = (page: Page, size: { width: number; height: number }): Promise<unknown> =>
  page.addInitScript(({ width, height }) => {
    Object.defineProperties(screen, { width: { value: width }, height: { value: height } });
  }, size);

/** Ends typing, as a phone does when its keyboard is closed. */
const closeKeyboard = (page: Page): Promise<void> => page.locator('.phone-input input').blur();

test('a tap on another view before the page is ready shows it later', { tag: '@full' }, async ({ page }) => {
  const release = await hold(page, panel);
  const terminal = await openLesson(page);
  await tab(page, 'terminal').tap();
  await expect(tab(page, 'terminal')).toHaveAttribute('aria-busy', 'true');
  await release();
  await terminal.expectPrompt();
  await expect(tab(page, 'terminal')).not.toHaveAttribute('aria-busy');
  await expect(tab(page, 'terminal')).toHaveAttribute('aria-current', 'true');
});

for (const key of ['', 'Enter']) {
  const then = key ? 'is sent after Enter' : 'stays there';
  test(`what is typed into the field before the page is ready ${then}`, { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width: 1180, height: 820 });
    const release = await hold(page, panel);
    const terminal = await openLesson(page);
    await terminal.expectPrompt();
    const field = page.locator('.phone-input input');
    await field.tap();
    await page.keyboard.type('hostname');
    if (key) await page.keyboard.press(key);
    await release();
    await expect(page.locator('astro-island[ssr]')).toHaveCount(0);
    await expect(field).toHaveValue(key ? '' : 'hostname');
    if (!key) await page.keyboard.press('Enter');
    await expect.poll(() => terminal.rows()).toContain('swarm-manager');
  });
}

test('Send works while the keyboard is open, and waits for a busy terminal; Undo is beside it', async ({ page }) => {
  const terminal = await openTerminal(page);
  await send(page, 'hostname -I');
  await expect.poll(() => terminal.text()).toContain('192.168.99.101');
  await expect(page.locator('.phone-input input')).toHaveValue('');
  const undo = page.getByRole('region', { name: en.terminal, exact: true }).getByRole('button', { name: en.undo });
  await expect(undo).toHaveAccessibleName(fill(en.undoWhat, { what: 'hostname -I' }));
  await undo.tap();
  await expect.poll(async () => (await terminal.text()).trim()).toBe(terminal.prompt);
  // Undoing the only command has left an earlier lab, which the same button restores.
  await expect(undo).toHaveAccessibleName(/hostname -I|1 command/);
  await undo.tap();
  await expect.poll(() => terminal.text()).toContain('192.168.99.101');

  await send(page, "sh -c 'echo busy$((1+1)); sleep 1d'");
  await expect.poll(() => terminal.text()).toContain('busy2');
  await send(page, 'echo late$((1+1))');
  await expect(page.locator('.notice .queued')).toHaveText('echo late$((1+1))');
  await page.getByRole('button', { name: noticeWords.en.interrupt }).tap();
  await expect.poll(() => terminal.text()).toContain('late2');
  await expect(page.locator('.phone-input input')).toBeFocused();
});

test('a reload keeps the tip and what has been typed, until the line is sent', async ({ page }) => {
  const terminal = await openTerminal(page);
  const [field, tip] = [page.locator('.phone-input input'), page.locator('.notice.tip')];
  const reload = async (): Promise<void> => {
    await page.reload();
    await tab(page, 'terminal').tap();
    await terminal.expectPrompt();
    await expect(page.locator('astro-island[ssr]')).toHaveCount(0);
  };
  await send(page, 'odkcer ps');
  await expect(tip).toContainText('Did you mean docker?');
  await page.keyboard.type('echo $((6 * ');
  await reload();
  await expect(tip).toContainText('Did you mean docker?');
  await expect(field).toHaveValue('echo $((6 * ');

  await field.tap();
  await page.keyboard.press('End');
  await page.keyboard.type('7))\n');
  await expect.poll(() => terminal.rows()).toContain('42');
  await reload();
  await expect.poll(() => terminal.rows()).toContain('42');
  await expect(field).toHaveValue('');
  await expect(tip).toHaveCount(0);
});

test("the field shows what is left on the shell's line, after another tab and after a reload", async ({ page }) => {
  const terminal = await openTerminal(page);
  const field = page.locator('.phone-input input');
  await field.fill('docker ser');
  await page.getByRole('button', { name: 'Tab', exact: true }).tap();
  await expect(field).toHaveValue('docker service ');
  await page.getByRole('tab', { name: 'swarm-worker1' }).tap();
  await expect(field).toHaveValue('');
  await page.getByRole('tab', { name: 'swarm-manager' }).tap();
  await expect(field).toHaveValue('docker service ');

  await page.reload();
  await tab(page, 'terminal').tap();
  await expect(field).toHaveValue('docker service ');
  await field.fill('echo $((6 * 7))');
  await field.press('Enter');
  await expect.poll(() => terminal.rows()).toContain('42');
});

test('a tip goes away as soon as the next command starts', { tag: '@full' }, async ({ page }) => {
  await openTerminal(page);
  await send(page, 'odkcer ps');
  await expect(page.locator('.notice.tip')).toBeVisible();
  await send(page, 'sleep 1d');
  await expect(page.locator('.notice.tip')).toHaveCount(0);
});

test('a phone on its side shows the hosts next to each other', { tag: '@full' }, async ({ page }) => {
  await openTerminal(page);
  await page.setViewportSize(sizes.onItsSide);
  await tab(page, 'map').tap();
  const hosts = page.locator('.upper .hosts > .host');
  await expect(hosts.last()).toBeVisible();
  const tops = await hosts.evaluateAll((all) => all.map((host) => host.getBoundingClientRect().top));
  expect(tops.length).toBeGreaterThan(1);
  expect(new Set(tops).size).toBe(1);
});

test('the way to the start of a long output is labeled, and hides no part of a line in sight', async ({ page }) => {
  const terminal = await openTerminal(page);
  await send(page, 'seq 100');
  const way = page.getByRole('button', { name: en.toOutputStart });
  await expect(way.getByText(en.toOutputStart)).toBeVisible();
  const bar = (await way.boundingBox())!;
  const second = (await terminal.screen.locator('.xterm-rows > div').nth(1).boundingBox())!;
  expect(bar.y + bar.height).toBeLessThanOrEqual(second.y + 1);
  await way.tap();
  await expect.poll(async () => (await terminal.rows())[0]).toContain('seq 100');
});

test("the home page's terminal opens with its field and the hosts in sight, and commands that are easy to tap", async ({
  page,
}) => {
  await page.goto('/en/');
  await page.getByRole('button', { name: homeWords.en.demo.openTerminal, exact: true }).tap();
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.expectPrompt();
  await expect(page.locator('.phone-input input')).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.small-hosts')).toBeInViewport({ ratio: 0.99 });
  const { height } = (await page.getByRole('button', { name: /^docker service update/ }).boundingBox())!;
  expect(height).toBeGreaterThanOrEqual(44);
  await send(page, 'echo $((6 * 7))');
  await expect.poll(() => terminal.rows()).toContain('42');
});

test(
  'the terminal follows its output after the text was shown, and scrolls by touch',
  { tag: '@full' },
  async ({ page }) => {
    const terminal = await openTerminal(page);
    // The output comes while the text is shown: the solved goal proves that the line has run to its end.
    await send(page, 'sleep 900; seq 200; docker service create -d --name myweb --replicas 2 -p 80:80 nginx');
    await closeKeyboard(page);
    await tab(page, 'text').tap();
    await setSpeed(page, 1000);
    await expect(page.locator('.step[data-now] .goal')).toHaveClass(/\bmet\b/);
    await tab(page, 'terminal').tap();
    await expect.poll(() => terminal.rows()).toContain('200');
    await terminal.expectPrompt();

    const box = (await terminal.screen.boundingBox())!;
    const devtools = await page.context().newCDPSession(page);
    const x = box.x + box.width / 2;
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', y?: number): Promise<unknown> =>
      devtools.send('Input.dispatchTouchEvent', { type, touchPoints: y === undefined ? [] : [{ x, y }] });
    await touch('touchStart', box.y + 40);
    for (let y = 60; y < 300; y += 20) await touch('touchMove', box.y + y);
    await touch('touchEnd');
    await expect.poll(() => terminal.rows()).not.toContain('200');
    await send(page, 'echo $LINES');
    await expect.poll(() => terminal.lastRow()).toBe(terminal.prompt);
  },
);

for (const [name, viewport] of Object.entries({
  'a phone on its side': sizes.onItsSide,
  'a window of 1280 × 720 at 200 %': { width: 640, height: 360 },
  'a small phone': { width: 320, height: 568 },
}))
  test(`at least ten lines of the terminal are left: ${name}`, { tag: '@full' }, async ({ page }) => {
    const terminal = await openTerminal(page);
    await page.setViewportSize(viewport);
    await expect.poll(async () => (await terminal.rows()).length).toBeLessThan(25);
    await expect.poll(async () => (await terminal.rows()).length).toBeGreaterThanOrEqual(10);
    for (const control of await page.locator('.phone-input').getByRole('button').all())
      await expect(control).toBeInViewport({ ratio: 1 });
  });

test(
  'an upright tablet shows text and terminal, also after Run and while its keyboard is open',
  { tag: '@full' },
  async ({ page }) => {
    const tablet = { width: 768, height: 1024 };
    await keepScreen(page, tablet);
    await page.setViewportSize(tablet);
    const terminal = await openLesson(page);
    await terminal.expectPrompt();
    const run = page.locator('[data-now] [data-run]').first();
    await run.tap();
    await expect.poll(() => terminal.text()).toContain('docker service create');
    await expect(run).toBeInViewport();
    await page.locator('.phone-input input').tap();
    await page.setViewportSize({ width: 768, height: 600 });
    await expect(page.locator('.phone-input input')).toBeFocused();
    await expect(page.locator('.phone-input input')).toBeInViewport({ ratio: 1 });
  },
);

test('the keyboard covers nothing that one types with', async ({ page }) => {
  await keepScreen(page, sizes.upright);
  const terminal = await openTerminal(page);
  await terminal.screen.tap();
  await expect(page.locator('.phone-input input')).toBeFocused();
  const controls = page.locator('.phone-input :is(input, button)');
  const expectRoom = async (rows: number): Promise<void> => {
    await expect(tab(page, 'text')).toBeHidden();
    for (const control of await controls.all()) await expect(control).toBeInViewport({ ratio: 1 });
    await expect.poll(async () => (await terminal.rows()).length).toBeGreaterThanOrEqual(rows);
  };
  await page.setViewportSize({ width: 390, height: 500 });
  await expectRoom(10);
  await expect(page.locator('.suggest .btn').first()).toBeInViewport();
  await page.getByRole('button', { name: en.moreKeys }).tap();
  await page.getByRole('button', { name: '$', exact: true }).tap();
  await expect(page.locator('.phone-input input')).toHaveValue('$');
  // An iPhone's keyboard leaves about this much.
  for (const height of [420, 400]) {
    await page.setViewportSize({ width: 390, height });
    await expectRoom(11);
    await expect(page.locator('.suggest .btn').first()).toBeInViewport();
  }
  await page.setViewportSize({ width: 390, height: 340 });
  await expectRoom(11);
  await page.setViewportSize({ width: 844, height: 160 });
  await expectRoom(5);

  // The phone's own button closes the keyboard without moving the focus.
  await page.setViewportSize(sizes.upright);
  await expect(tab(page, 'text')).toBeInViewport({ ratio: 1 });

  // Safari covers the page instead of making it smaller, and moves it up.
  await page.evaluate(() => {
    Object.defineProperties(visualViewport, { height: { value: 400 }, pageTop: { value: 300 } });
    visualViewport!.dispatchEvent(new Event('resize'));
  });
  await expect.poll(() => page.locator('.app').boundingBox()).toMatchObject({ y: 300, height: 400 });
  await expectRoom(12);
});

test('above the keyboard, the editor has room, returns from a long line, and saves at one tap', async ({ page }) => {
  await keepScreen(page, sizes.upright);
  await openTerminal(page);
  await send(page, 'vi notes.txt');
  await page.locator('.cm-content').tap();
  const timeBar = page.locator('.lab .time');
  await expect(timeBar).toBeVisible();
  await page.setViewportSize({ width: 390, height: 460 });
  await expect(timeBar).toBeHidden();

  const scrolled = (): Promise<number> => page.locator('.cm-scroller').evaluate(({ scrollLeft }) => scrollLeft);
  await page.keyboard.insertText(`        ${'long '.repeat(20)}`);
  await expect.poll(scrolled).toBeGreaterThan(0);
  await page.keyboard.press('Enter');
  await expect.poll(scrolled).toBe(0);

  await page.getByRole('button', { name: en.save, exact: true }).tap();
  await page.setViewportSize(sizes.upright);
  await expect(timeBar).toBeVisible();
  await tab(page, 'terminal').tap();
  await send(page, 'wc -w notes.txt');
  await expect.poll(() => new HostTerminal(page, 'swarm-manager').rows()).toContain('20 notes.txt');
});

test('docker service ps can be read as a table at 360 px', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 740 });
  const terminal = await openTerminal(page);
  await send(page, 'docker service create --name myweb --replicas 2 nginx');
  await expect.poll(() => terminal.text()).toContain('converged');
  await terminal.expectPrompt();
  await send(page, 'docker service ps myweb');
  await closeKeyboard(page);
  await pressInTerminalMenu(page, en.transcript);
  const table = page.getByRole('log', { name: en.transcript }).getByRole('table');
  const state = table.getByRole('cell', { name: /^Running \d+ seconds ago$/ }).first();
  await state.scrollIntoViewIfNeeded();
  await expect(state).toBeInViewport({ ratio: 1 });
  await expect(table.getByRole('cell', { name: 'myweb.1' })).toBeInViewport({ ratio: 1 });
});

test('a table that is swiped sideways keeps its names in sight, and stops at its end', async ({ page }) => {
  const terminal = await openTerminal(page);
  await send(page, 'docker service create -d --name myweb --replicas 2 nginx; sleep 1; docker service ps myweb');
  await expect.poll(() => terminal.text()).toContain('myweb.2');
  await terminal.expectPrompt();
  const pinned = (): Promise<string[]> =>
    terminal.screen
      .locator('[data-name]')
      .evaluateAll((rows) => rows.map((row) => getComputedStyle(row, '::before').content.replaceAll(/[" ]/g, '')));
  await terminal.screen.evaluate((screen) => screen.scrollTo({ left: 400 }));
  await expect.poll(pinned).toEqual(['NAME', 'myweb.1', 'myweb.2']);
  const bar = (await terminal.screen.locator('.scrollbar.vertical').boundingBox())!;
  expect(bar.x + bar.width).toBeCloseTo(sizes.upright.width, 0);
  await terminal.screen.evaluate((screen) => screen.scrollTo({ left: 0 }));
  await expect.poll(pinned).toEqual([]);

  await terminal.screen.evaluate((screen) => screen.scrollTo({ left: screen.scrollWidth }));
  const rightOf = (part: Locator): Promise<number> => part.evaluate((each) => each.getBoundingClientRect().right);
  const lastHeading = terminal.screen.getByText('PORTS');
  await expect.poll(() => rightOf(lastHeading)).toBeGreaterThan(sizes.upright.width - 20);
  expect(await rightOf(lastHeading)).toBeLessThan(sizes.upright.width);
  await send(page, 'clear');
  await expect.poll(() => terminal.screen.evaluate((screen) => screen.scrollWidth)).toBe(sizes.upright.width);
  // Where scroll bars take up room, the terminal must keep its height.
  await expect(terminal.screen).toHaveCSS('overflow-x', 'scroll');
});

test('a sample output that is swiped sideways keeps its names in sight', async ({ page }) => {
  await page.goto('/ko/nodes/');
  await page.emulateMedia({ media: 'print' });
  const sample = page.locator('.out.whole pre', { hasText: 'MANAGER STATUS' }).first();
  await sample.evaluate((pre) => {
    pre.style.width = '300px';
    pre.scrollTo({ left: pre.scrollWidth });
  });
  expect(await sample.evaluate((pre) => pre.scrollLeft)).toBeGreaterThan(50);
  const name = await sample.getByText('swarm-manager').boundingBox();
  expect(name!.x).toBeGreaterThanOrEqual((await sample.boundingBox())!.x);
  expect(name!.width).toBeLessThan(150);
});

test('a solved step leads on from the terminal and from the map', async ({ page }) => {
  await openTerminal(page, 'ko');
  const onwards = page.locator('.sticky-step').locator('.btn.primary');
  await expect(onwards).toBeHidden();
  await send(page, 'docker service create -d --name myweb --replicas 2 -p 80:80 nginx', 'ko');
  await closeKeyboard(page);
  await expect(onwards).toBeVisible();
  await tab(page, 'map', 'ko').tap();
  await onwards.tap();
  await expect(page.locator('[data-step="replicated"] > :focus')).toBeInViewport();
  await goOn(page);
  await expect(page.locator('[data-step="scale-up"] h2')).toBeFocused();
});

test('a command that is sent before the emulator is there is shown, and runs', async ({ page }) => {
  const release = await hold(page, /\/emulator-[^/]*\.js$/);
  const manager = await openLesson(page);
  await tab(page, 'terminal').tap();
  await page.locator('.phone-input input').fill('hostname');
  await page.getByRole('button', { name: en.send, exact: true }).tap();
  await expect(page.locator('.preparing .keys')).toHaveText('hostname');
  await release();
  const lines = [`${manager.prompt} hostname`, 'swarm-manager', manager.prompt];
  await expect.poll(async () => (await manager.rows()).slice(0, 3)).toEqual(lines);
});

test('the suggestions move on to the next command', async ({ page }) => {
  await page.goto('/en/ingress/#any-door');
  await tab(page, 'terminal').tap();
  const next = page.getByRole('group', { name: en.suggestions }).getByRole('button', { name: /for h in/ });
  await new HostTerminal(page, 'swarm-manager').expectPrompt();
  await expect(next).not.toBeInViewport({ ratio: 0.9 });
  await send(page, 'for i in 1 2 3 4; do curl -s 192.168.99.102; echo; done');
  await expect(next).toBeInViewport({ ratio: 0.9 });
});

test('the suggestions stay on a command that has failed, unless it is meant to', async ({ page }) => {
  await page.goto('/en/ingress/#busy-port');
  await tab(page, 'terminal').tap();
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.expectPrompt();
  const first = page.getByRole('group', { name: en.suggestions }).getByRole('button').first();
  await send(page, 'docker service create -d --nmae second -p 80:80 nginx');
  await expect.poll(() => terminal.text()).toContain('unknown flag');
  await terminal.expectPrompt();
  await expect(first).toBeInViewport({ ratio: 0.9 });
  await first.tap();
  await expect.poll(() => terminal.text()).toContain('already in use');
  await expect(first).not.toBeInViewport({ ratio: 0.9 });
});

test('the terminal suggests the commands of the text, and those that are asked for only once opened', async ({
  page,
}) => {
  await page.goto('/en/self-healing/');
  await tab(page, 'terminal').tap();
  const suggestions = page.getByRole('group', { name: en.suggestions }).getByRole('button');
  await expect(suggestions.first()).toBeVisible();
  const known = suggestions.filter({ hasText: 'docker service ps web' });
  await expect(known).toHaveCount(0);
  await tab(page, 'text').tap();
  await page.locator('[data-step="kill-one"]').getByText(recallWords.en.show).first().tap();
  await tab(page, 'terminal').tap();
  await expect(known).toHaveCount(1);
  await page.goto('/en/first-swarm/#join-one');
  await tab(page, 'terminal').tap();
  await expect(suggestions.last()).toHaveText(
    'swarm-worker1# docker swarm join --token SWMTKN-1-… 192.168.99.101:2377',
  );
});

for (const path of ['', 'service-modes/', 'commands/', 'glossary/', 'emulated/'])
  test(`nothing is cut off at 320 px: /${path}`, { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width: 320, height: 640 });
    for (const language of languages) {
      await page.goto(`/${language}/${path}`);
      for (const view of path === 'service-modes/' ? (['text', 'terminal', 'map'] as const) : [undefined]) {
        if (view) {
          await tab(page, view, language).tap();
          await expect(tab(page, view, language)).toHaveAttribute('aria-current', 'true');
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

test(
  'a tablet on its side, and a lab of one’s own, have the keys that on-screen keyboards lack',
  { tag: '@full' },
  async ({ page }) => {
    await page.setViewportSize({ width: 1180, height: 820 });
    const terminal = await openLesson(page, 'en');
    await terminal.expectPrompt();
    await page.locator('.phone-input input').tap();
    await page.keyboard.type('hostn');
    await page.getByRole('button', { name: 'Tab', exact: true }).tap();
    await expect.poll(() => terminal.lastRow()).toContain('hostname');
    const field = page.locator('.phone-input input');
    await expect(field).toHaveValue(/^hostname/);
    await field.fill('hostname -I');
    await page.keyboard.press('Enter');
    await expect.poll(() => terminal.text()).toMatch(/# hostname -I\s+192\.168\.99\.101/);
    await page.getByRole('button', { name: '↑', exact: true }).tap();
    await expect(field).toHaveValue('hostname -I');
    await page.setViewportSize(sizes.upright);
    await page.goto('en/lab/?lab=S3');
    await tab(page, 'terminal').tap();
    await expect(page.locator('.phone-input .keys')).toBeVisible();
    await expect.poll(async () => (await page.locator('.screens').boundingBox())!.height).toBeGreaterThan(150);
  },
);

test('a tap on the timeline goes back, and its words make way for typing', { tag: '@full' }, async ({ page }) => {
  // An upright tablet shows the timeline and the terminal together.
  await page.setViewportSize({ width: 768, height: 1024 });
  await page.goto('/en/lab/?lab=S3');
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.expectPrompt();
  await send(page, 'sleep 1; echo woke$((1+1))');
  await expect.poll(() => terminal.text()).toContain('woke2');
  const timeline = page.getByRole('slider', { name: timelineWords.en.label });
  const { width } = (await timeline.boundingBox())!;
  await timeline.tap({ position: { x: width / 2, y: 20 } });
  const tip = timeline.locator('.tip');
  await expect(tip).toContainText(timelineWords.en.past);
  await expect(tip).toContainText(fill(timelineWords.en.latest, { what: 'sleep 1' }));
  await page.locator('.phone-input input').focus();
  await expect(tip).toBeHidden();
});
