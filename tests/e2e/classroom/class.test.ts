import { globSync } from 'node:fs';
import { expect as usualExpect, type Browser, type BrowserContext, type Locator, type Page } from '@playwright/test';
import { violations } from '../../support/axe.ts';
import { findBrowser } from '../../../scripts/browser/find-browser.ts';
import type { BoardNews, SentLab } from '../../../src/features/classroom/model/protocol.ts';
import { advanceTo, createLab } from '../../../src/lab/index.ts';
import { linesFromText } from '../../../src/sharing/index.ts';
import { classWords } from '../../../src/features/classroom/words/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { startClassServer, type ClassServer } from './class-server.ts';
import { joinAndContinue, startClass, teachLink } from './signing-in.ts';
import { labTime, test } from '../fixtures.ts';
import { goOn } from '../goal-dock.ts';
import { HostTerminal } from '../host-terminal.ts';
import { readLesson } from '../../support/content.ts';

const modes = await readLesson('service-modes');

const w = classWords.en;
const [create, scale] = modes.steps.map(({ solution }) => solution[0] as string) as [string, string];
const createOne = 'docker service create --name myweb nginx';

// Nearly everything here waits for a lab, and up to eleven of them share the machine.
const expect = usualExpect.configure(labTime);

/** A host name such as those of a school's network: unlike localhost, it is no secure context over plain http. */
const inSchool = 'class.school.test';
const { executablePath, args } = await findBrowser();
test.use({
  launchOptions: { executablePath, args: [...args, `--host-resolver-rules=MAP ${inSchool} 127.0.0.1`] },
});

let server: ClassServer;
test.beforeAll(async () => (server = await startClassServer()));
test.afterAll(() => server.stop());

const addressAt = (host: string): string => `http://${host}:${server.port}`;

/** Opens a class on a lesson; returns its board, its code and its teacher's key. */
async function openBoard(browser: Browser): Promise<{ board: Page; code: string; key: string }> {
  const board = await (await browser.newContext({ locale: 'en-GB' })).newPage();
  await board.goto(teachLink(server));
  await board.getByRole('combobox', { name: w.lesson }).selectOption(modes.id);
  const stream = board.waitForRequest('**/class/board/stream');
  await startClass(board);
  await expect(board.locator('.class_code')).toHaveText(/^[a-z]+-[a-z]+-\d\d$/);
  const { code, key } = (await stream).postDataJSON() as { code: string; key: string };
  return { board, code, key };
}

interface LearnerBrowser {
  readonly context: BrowserContext;
  readonly host?: string;
}

async function joinClass(
  { context, host = '127.0.0.1' }: LearnerBrowser,
  code: string,
  name: string,
): Promise<HostTerminal> {
  const page = await context.newPage();
  await page.goto(`${addressAt(host)}/en/join/#${code}`);
  await page.getByRole('textbox', { name: w.name }).fill(name);
  await joinAndContinue(page);
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  return manager;
}

/** The returned function waits until a learner's lab has all of its code, and can continue without a connection. */
function untilKept(context: BrowserContext): () => Promise<void> {
  const missing = new Set(globSync('_astro/{commands,programs,images}-*.js', { cwd: 'dist' }));
  expect(missing.size).toBe(3);
  context.on('requestfinished', (request) => missing.delete(new URL(request.url()).pathname.slice(1)));
  return () => expect.poll(() => missing.size, labTime).toBe(0);
}

/** Replays a learner's lab from the class server, and compares the digests that the learner's page recorded. */
async function expectSameReplay(board: Page, teacher: { code: string; key: string }, name: string): Promise<void> {
  const ask = async <T>(what: string, more: object): Promise<T> => {
    const data = { ...teacher, ...more };
    return (await (await board.request.post(`${addressAt('127.0.0.1')}/class/${what}`, { data })).json()) as T;
  };
  const { rows } = await ask<BoardNews>('board', {});
  const { header, now, parts } = await ask<SentLab>('lab', {
    learner: rows.find((row) => row.name === name)!.id,
    from: 0,
  });
  const lines = parts.flatMap((part) => linesFromText(part.lines, part.since, part.first));
  expect(lines.filter(({ digest }) => digest !== undefined).length).toBeGreaterThan(0);
  const lab = createLab(header);
  lab.replay(lines);
  await advanceTo(lab, now);
  expect(lab.script().lines).toEqual(lines);
}

test(
  'a teacher and five learners go through a lesson, whatever their connections do',
  { tag: '@full' },
  async ({ browser }) => {
    // Six pages share this machine, and one of them is offline for a minute.
    test.setTimeout(900_000);
    const { board, code, key } = await openBoard(browser);
    const rowOf = (name: string): Locator => board.getByRole('row', { name: new RegExp(`^${name}`) });
    const expectSolved = (name: string, count: number): Promise<void> =>
      expect(rowOf(name).getByRole('cell', { name: w.solved })).toHaveCount(count);

    const contexts = await Promise.all(Array.from({ length: 5 }, () => browser.newContext()));
    const [offline, reloading, blocked, plain, following] = contexts as [
      BrowserContext,
      BrowserContext,
      BrowserContext,
      BrowserContext,
      BrowserContext,
    ];
    const kept = untilKept(offline);
    await blocked.route(/class\/actions\/stream/, (route) => route.abort());
    const [ada, ben, cho, dan, eve] = await Promise.all([
      joinClass({ context: offline }, code, 'Ada'),
      joinClass({ context: reloading }, code, 'Ben'),
      joinClass({ context: blocked }, code, 'Cho'),
      joinClass({ context: plain, host: inSchool }, code, 'Dan'),
      joinClass({ context: following }, code, ''),
    ]);
    expect(await dan.page.evaluate(() => isSecureContext)).toBe(false);
    await expect(board.getByRole('rowheader')).toHaveCount(5);

    await test.step('Ada continues to work while she is offline for a minute', async () => {
      await kept();
      await offline.setOffline(true);
      await ada.run('hostname');
      await expect(ada.page.locator('.class_class-bar .class_warn')).toHaveText([w.late]);
      await ada.run(create);
      await goOn(ada.page);
    });

    await test.step('Ben reloads in the middle of the lesson', async () => {
      await ben.run(create);
      await goOn(ben.page);
      await ben.run(scale);
      await expectSolved('Ben', 2);
      await ben.page.reload();
      await ben.enter();
      await ben.run('docker service ls');
      await expect(rowOf('Ben')).toContainText('docker service ls');
      await expectSolved('Ben', 2);
    });

    await test.step('a hint reaches only the learners who have not met a condition', async () => {
      await Promise.all([cho.run(createOne), dan.run(createOne)]);
      await expect(rowOf('Dan')).toContainText(createOne);
      await expect(rowOf('Cho')).toContainText(createOne);
      await rowOf('Cho').getByRole('button', { name: 'Cho' }).click();
      const panel = board.getByRole('region', { name: fill(w.clusterOf, { name: 'Cho' }) });
      await expect(panel.getByRole('button', { name: /^myweb\.1 .*Running/ })).toBeVisible();
      await panel.getByRole('button', { name: w.hideMap }).click();
      await expect(panel.locator('.xterm-rows')).toContainText('docker service create');
      await panel.getByRole('textbox', { name: w.hintFor }).fill('<i>Look</i> at REPLICAS.');
      await panel.getByRole('button', { name: fill(w.hintToAll, { n: 2 }) }).click();
      for (const { page } of [cho, dan])
        await expect(page.getByText('<i>Look</i> at REPLICAS.', { exact: false }).first()).toBeVisible();
      await dan.page.reload();
      await expect(dan.page.getByText('<i>Look</i> at REPLICAS.', { exact: false }).first()).toBeVisible();
      expect(await violations(board)).toEqual([]);
    });

    await test.step('the teacher types along once the learner agrees', async () => {
      const panel = board.locator('.learner-panel_learner-panel');
      await panel.getByRole('button', { name: w.askToType }).click();
      await cho.page.getByRole('button', { name: w.allow }).click();
      await expect(panel.getByRole('group', { name: fill(w.terminalOpen, { name: 'Cho' }) })).toBeVisible();
      await panel.locator('.xterm-screen').click();
      await board.keyboard.type('docker service scale myweb=2\n');
      await expectSolved('Cho', 1);
      await dan.run('docker service scale myweb=2');
      await expectSolved('Dan', 1);
    });

    await test.step('everybody sees the cluster that the teacher shows', async () => {
      const panel = board.locator('.learner-panel_learner-panel');
      await panel.getByRole('button', { name: w.moreForLearner }).click();
      await panel.getByRole('button', { name: w.showToAll }).click();
      await expect(eve.page.getByRole('heading', { name: w.looked })).toBeVisible();
      await expect(eve.page.locator('.class_looked')).toContainText('myweb.2');
      await board.getByRole('button', { name: w.stopShowing }).click();
      await expect(eve.page.getByRole('heading', { name: w.looked })).toHaveCount(0);
    });

    await test.step('a pause, a message and a raised hand arrive', async () => {
      await board.getByRole('button', { name: w.pauseAll }).click();
      for (const { page } of [cho, dan, eve]) await expect(page.getByText(w.paused, { exact: true })).toBeVisible();
      await board.getByRole('button', { name: w.resumeAll }).click();
      await expect(dan.page.getByText(w.paused, { exact: true })).toHaveCount(0);
      await board.getByRole('textbox', { name: w.toAll }).fill('Five minutes left');
      await board.getByRole('button', { name: w.send, exact: true }).click();
      await expect(cho.page.getByText('Five minutes left').first()).toBeVisible();
      await eve.page.getByRole('button', { name: w.raise }).click();
      await expect(board.getByRole('rowheader').getByText(w.hand)).toBeVisible();
    });

    await test.step('after her minute Ada has lost nothing, and the board has it all', async () => {
      await expect(rowOf('Ada')).toContainText(new RegExp(fill(w.timeAgo, { time: fill(w.minutes, { n: '[1-9]' }) })), {
        timeout: 90_000,
      });
      await expectSolved('Ada', 0);
      await expect(ada.page.locator('.class_class-bar .class_warn')).toHaveText([/hasn't reached your teacher/]);
      await ada.run(scale);
      await offline.setOffline(false);
      await expectSolved('Ada', 2);
      await expect(ada.page.locator('.class_class-bar .class_warn')).toHaveCount(0);
      await expect(ada.page.getByText('Five minutes left').first()).toBeVisible();
      for (const { page } of [ada, ben, eve]) await expect(page.getByText('at REPLICAS.')).toHaveCount(0);
    });

    for (const name of ['Ada', 'Ben', 'Dan']) await expectSameReplay(board, { code, key }, name);

    await board.getByRole('tab', { name: w.tabs.settings }).click();
    await board.getByRole('button', { name: w.end }).click();
    await board.getByRole('button', { name: w.endConfirm }).click();
    for (const { page } of [ada, ben, cho, dan, eve]) await expect(page.getByText(w.ended)).toBeVisible();
    await dan.run('echo still here');
  },
);
