import { expect } from '@playwright/test';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { test } from '../fixtures.ts';
import { hold } from '../hold.ts';
import { compose, HostTerminal, openLesson, sharedLesson } from '../host-terminal.ts';

const lesson = sharedLesson();

test('the terminal shows a prompt and runs commands', { tag: '@smoke' }, async () => {
  const terminal = await lesson();
  expect(await terminal.output('echo hello | tr a-z A-Z')).toBe('HELLO');
  expect(await terminal.output('docker node ls --format "{{.Hostname}} {{.Status}}"')).toBe(
    'swarm-manager Ready\nswarm-worker1 Ready\nswarm-worker2 Ready',
  );
});

test('the prompt does not wait for the font of the text, which comes later', async ({ page }) => {
  const release = await hold(page, /\/text-font\./);
  await page.goto('/en/service-modes/', { waitUntil: 'commit' });
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.expectPrompt();
  await release();
  const isUsed = (): Promise<boolean> =>
    page.evaluate(() =>
      [...document.fonts].some(({ family, status }) => /Pretendard/.test(family) && status === 'loaded'),
    );
  await expect.poll(isUsed).toBe(true);
});

test('each host has its own terminal', async () => {
  const manager = await lesson();
  await manager.run('cd /tmp; cd; echo here > note');
  const worker = new HostTerminal(manager.page, 'swarm-worker1');
  await worker.enter();
  expect(await worker.output('hostname; cat note')).toBe('swarm-worker1\ncat: note: No such file or directory');
  await manager.enter();
  expect(await manager.output('cat note')).toBe('here');
});

test('Ctrl-C at the prompt discards the line; while a service converges, it only stops the display', async () => {
  const terminal = await lesson();
  await terminal.type('never run');
  await expect.poll(() => terminal.lastRow()).toBe(`${terminal.prompt} never run`);
  await terminal.press('Control+c');
  await terminal.expectPrompt();
  // No node has this role, so the service never converges.
  await terminal.start('docker service create --name web --constraint node.role==none nginx');
  await expect.poll(() => terminal.text()).toContain('overall progress');
  await terminal.press('Control+c');
  await terminal.expectPrompt();
  expect(await terminal.text()).toContain('Operation continuing in background.');
  expect(await terminal.output('docker service ls --format "{{.Name}}"')).toBe('web');
});

test('the text stays on the screen while the terminal is resized', async () => {
  const terminal = await lesson();
  await terminal.run('echo steady');
  const resizing = await terminal.screen.evaluateHandle(({ style }) =>
    setInterval(() => (style.paddingBottom = style.paddingBottom === '' ? '40px' : ''), 30),
  );
  const texts: string[] = [];
  while (texts.length < 60) texts.push(await terminal.text());
  await terminal.screen.evaluate(({ style }, timer) => {
    clearInterval(timer);
    style.paddingBottom = '';
  }, resizing);
  expect(texts.filter((text) => !text.includes('steady'))).toEqual([]);
});

test('“Start of the output” appears only if output has scrolled away since the screen was cleared', async () => {
  const terminal = await lesson();
  const button = terminal.page.getByRole('button', { name: en.toOutputStart });
  for (const clear of ['clear', String.raw`printf '\e[H\e[2J'`]) {
    await terminal.run('seq 100');
    await expect(button).toBeVisible();
    await terminal.run(`${clear}; echo short`);
    await expect(button).toBeHidden();
  }
});

test('long commands, errors and the errors in a table can be read without scrolling sideways', async () => {
  const terminal = await lesson();
  /** The text of the rows that end inside the terminal's frame, without white space. */
  const inSight = (): Promise<string> =>
    terminal.screen.evaluate((frame) =>
      [...frame.querySelectorAll('.xterm-rows > div')]
        .filter(
          (row) => (row.lastElementChild?.getBoundingClientRect().right ?? 0) <= frame.getBoundingClientRect().right,
        )
        .map((row) => row.textContent.replace(/\s/g, ''))
        .join(''),
    );
  const label = `node.labels.${'long'.repeat(25)}`;
  for (const [command, output] of [
    [`docker service create -d --name nowhere --constraint ${label}==1 nginx`, ''],
    [`docker service inspect ${label}`, `no such service: ${label}`],
    [
      'sleep 1; docker service ps --no-trunc nowhere',
      'no suitable node (scheduling constraints not satisfied on 3 nodes)',
    ],
  ] as const) {
    await terminal.clear();
    await terminal.run(command);
    for (const text of [command, output]) await expect.poll(inSight).toContain(text.replace(/\s/g, ''));
  }
  await terminal.run('docker service rm nowhere');
});

test('the line can be edited', async () => {
  const terminal = await lesson();
  await terminal.press('Control+l');
  await terminal.type('cho middle end');
  await terminal.press('Control+a');
  await terminal.type('e');
  await terminal.press('Control+e', 'Control+w');
  await terminal.type('last');
  await terminal.press('ArrowLeft', 'Backspace');
  await terminal.type('sss');
  await terminal.submit('echo middle lassst');
  expect(await terminal.rows()).toContain('middle lassst');
  await terminal.type('rubbish');
  await expect.poll(() => terminal.lastRow()).toContain('rubbish');
  await terminal.press('Control+u');
  await terminal.expectPrompt();
});

test('arrow keys and Ctrl-R find earlier commands', async () => {
  const terminal = await lesson();
  await terminal.run('echo first');
  await terminal.run('echo second');
  await terminal.press('ArrowUp', 'ArrowUp');
  await expect.poll(() => terminal.lastRow()).toBe(`${terminal.prompt} echo first`);
  await terminal.press('ArrowDown');
  await expect.poll(() => terminal.lastRow()).toBe(`${terminal.prompt} echo second`);
  await terminal.press('ArrowDown');
  await terminal.expectPrompt();
  await terminal.press('Control+r');
  await terminal.type('fir');
  await expect.poll(() => terminal.lastRow()).toContain("(reverse-i-search)`fir': echo first");
  await terminal.press('Control+l', 'Enter');
  await terminal.expectPrompt();
  expect(await terminal.output('!!')).toContain('first');
});

test('Tab completes the name of a node', async () => {
  const terminal = await lesson();
  await terminal.type('docker node inspect swarm-m');
  await terminal.press('Tab');
  await expect.poll(() => terminal.lastRow()).toBe(`${terminal.prompt} docker node inspect swarm-manager`);
  await terminal.press('Control+u');
});

test('a visible terminal answers, or explains why not and offers a remedy', { tag: '@full' }, async ({ page }) => {
  const manager = await openLesson(page);
  await manager.expectPrompt();
  const worker = new HostTerminal(page, 'swarm-worker1');
  const tab = page.getByRole('tab', { name: worker.host, exact: true });
  await tab.click();
  // The tabs' script loads after the first prompt. Until then, clicks are kept, but keys have no effect.
  await expect(tab).toHaveAttribute('aria-selected', 'true');
  await expect(worker.screen.locator(':focus')).toHaveCount(1);
  await worker.type('hostname');
  await worker.submit('hostname');
  expect(await worker.rows()).toContain(worker.host);

  await page.getByRole('button', { name: en.pause, exact: true }).click();
  await page.getByRole('tab', { name: worker.host, exact: true }).click();
  await worker.type('docker ps');
  await worker.press('Enter');
  const notice = page.locator('.notice_notice');
  await expect(notice).toContainText(en.timeStopped);
  await notice.getByRole('button', { name: en.resume }).click();
  await expect.poll(() => worker.text()).toContain('CONTAINER ID');
  await worker.expectPrompt();
  await expect(notice).toBeHidden();

  // The notice also appears if the other host of an ssh session has no power.
  await manager.enter();
  await manager.start(`ssh ${worker.host}`);
  await expect.poll(() => manager.lastRow()).toBe(worker.prompt);
  await worker.page.getByRole('button', { name: fill(en.powerOff, { host: worker.host }) }).click();
  const off = fill(en.hostOff, { host: worker.host });
  await expect(notice).toContainText(off);
  await page.getByRole('tab', { name: worker.host, exact: true }).click();
  await expect(notice).toContainText(off);
  await notice.getByRole('button', { name: en.switchOn }).click();
  await worker.expectPrompt();
  await worker.run('docker ps');
});

test(
  'a terminal that is chosen before its script has loaded is shown afterwards',
  { tag: '@full' },
  async ({ page }) => {
    const release = await hold(page, /\/LessonLab\.[^/]*\.js$/);
    const manager = await openLesson(page);
    await manager.expectPrompt();
    const worker = new HostTerminal(page, 'swarm-worker1');
    await page.getByRole('tab', { name: worker.host, exact: true }).click();
    await release();
    await worker.expectPrompt();
    await manager.enter();
    await manager.run('hostname');
  },
);

test('a step whose first host is off at the beginning shows a host that answers', async ({ page }) => {
  await page.goto('/en/quorum/#back');
  const second = new HostTerminal(page, 'swarm-manager2');
  await second.expectPrompt(120_000);
  await expect(page.getByRole('tab', { name: second.host, exact: true })).toHaveAttribute('aria-selected', 'true');
});

test('pasted text waits for Enter, also when it has several lines', async () => {
  const terminal = await lesson();
  const { page } = terminal;
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const paste = async (text: string): Promise<void> => {
    await page.evaluate((clip) => navigator.clipboard.writeText(clip), text);
    await terminal.press('Control+Shift+V');
  };
  await paste('echo 붙여 넣은 줄');
  await terminal.submit('echo 붙여 넣은 줄');
  expect(await terminal.rows()).toContain('붙여 넣은 줄');
  await terminal.press('Control+l');
  await paste('echo one\necho two\n');
  await expect.poll(() => terminal.text()).toContain('echo two');
  await terminal.press('Enter');
  await terminal.expectPrompt();
  expect((await terminal.rows()).filter((row) => row === 'one' || row === 'two')).toEqual(['one', 'two']);
});

test('Korean can be typed with an input method', async () => {
  const terminal = await lesson();
  const devtools = await terminal.page.context().newCDPSession(terminal.page);
  await terminal.type('echo ');
  await compose(devtools, ['ㅎ', '하', '한']);
  await compose(devtools, ['ㄱ', '그', '글']);
  await expect.poll(() => terminal.lastRow()).toBe(`${terminal.prompt} echo 한글`);
  await terminal.press('Backspace');
  await expect.poll(() => terminal.lastRow()).toBe(`${terminal.prompt} echo 한`);
  await compose(devtools, ['ㄱ', '구', '국']);
  await terminal.submit('echo 한국');
  expect(await terminal.rows()).toContain('한국');
});

test('the shell knows the size of its window, also after a change', async () => {
  const terminal = await lesson();
  const { page } = terminal;
  const size = async (): Promise<number[]> => (await terminal.output('echo $LINES $COLUMNS')).split(' ').map(Number);
  const shown = async (): Promise<number> => (await terminal.rows()).length;
  const before = await shown();
  expect((await size())[0]).toBe(before);
  await page.setViewportSize({ width: 1440, height: 1000 });
  await expect.poll(shown).not.toBe(before);
  // The page may take its new size in several steps.
  await expect(async () => {
    const [rows, columns] = await size();
    expect(rows).toBe(await shown());
    expect(columns).toBeGreaterThanOrEqual(133);
  }).toPass();
});

test('the prompt is in view when the window got lower behind another terminal', async () => {
  const manager = await lesson();
  const { page } = manager;
  await manager.run('seq 100');
  for (const height of [680, 620]) {
    await new HostTerminal(page, 'swarm-worker1').enter();
    await page.setViewportSize({ width: 1280, height });
    await page.getByRole('tab', { name: manager.host, exact: true }).click();
    await manager.expectPrompt();
  }
});
