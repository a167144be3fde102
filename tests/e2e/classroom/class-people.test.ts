import { expect, type Locator, type Page } from '@playwright/test';
import type { Teacher } from '../../../src/features/classroom/ui/state/own-classes.ts';
import { linkFragment } from '../../../src/features/classroom/ui/state/write-link.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { agendaWords } from '../../../src/features/plans/words/index.ts';
import { classWords, termWords } from '../../../src/features/classroom/words/index.ts';
import { violations } from '../../support/axe.ts';
import { startClassServer, type ClassServer } from './class-server.ts';
import { joinAndContinue } from './signing-in.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

const w = classWords.en;
const solveFirstStep = 'docker service create -d --name myweb --replicas 2 nginx';

let server: ClassServer;
test.beforeAll(async () => (server = await startClassServer()));
test.afterAll(() => server.stop());

const addressOf = (path: string): string => `http://127.0.0.1:${server.port}/${path}`;
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const rowOf = (board: Page, name: string): Locator => board.getByRole('row', { name: new RegExp(`^${name}`) });

/** Starts a class, and opens its board with the teacher's link. */
async function openBoard(board: Page): Promise<Teacher> {
  const answer = await board.request.post(addressOf('class/create'), {
    data: { lesson: 'service-modes', password: server.password },
  });
  const { code, key } = (await answer.json()) as Teacher;
  await board.goto(addressOf(`en/board/#${code}.${key}`));
  return { code, key };
}

async function terminalOf(page: Page): Promise<HostTerminal> {
  const terminal = new HostTerminal(page, 'swarm-manager');
  await terminal.enter();
  return terminal;
}

/** The form is folded while someone is signed in. */
async function fillName(page: Page, name: string): Promise<void> {
  await page.locator('.people_join-page form').waitFor({ state: 'attached' });
  const folded = page.locator('.people_join-again:not([open]) > summary');
  if (await folded.isVisible()) await folded.click();
  await page.getByRole('textbox', { name: w.name }).fill(name);
}

async function join(page: Page, code: string, name: string, isOwnComputer = false): Promise<HostTerminal> {
  await page.goto(addressOf(`en/join/#${code}`));
  await fillName(page, name);
  await joinAndContinue(page, { isOwnComputer });
  return terminalOf(page);
}

test(
  'people who share their own computer each keep their own work, and so does its owner',
  { tag: '@full' },
  async ({ page, browser }) => {
    const board = await browser.newPage();
    const { code } = await openBoard(board);
    await page.goto(addressOf('en/service-modes/'));
    await (await terminalOf(page)).run('touch by-owner');

    // A chat program may leave a stray character at the end of a link.
    const ann = await join(page, `${code}%`, 'Ann', true);
    await expect(ann.screen).not.toContainText('by-owner');
    await ann.run(solveFirstStep);
    await expect(rowOf(board, 'Ann').getByRole('cell', { name: w.solved })).toHaveCount(1);

    // Ann walks away without leaving, and her tab stays open.
    const other = await page.context().newPage();
    await other.goto(addressOf('en/join/'));
    await expect(button(other, fill(w.continueAs, { name: 'Ann' }))).toBeVisible();
    const ben = await join(other, code, 'Ben', true);
    await expect(page.getByText(fill(w.inClass, { code, name: 'Ben' }))).toBeVisible();
    await page.close();
    await ben.run('echo 7');
    await expect(ben.screen).not.toContainText('myweb');
    await expect(rowOf(board, 'Ben')).toContainText('echo 7');
    await expect(rowOf(board, 'Ben').getByRole('cell', { name: w.solved })).toHaveCount(0);

    await button(other, w.leave).click();
    await expect(other.getByText(w.joinedBefore)).toBeVisible();
    expect(await violations(other)).toEqual([]);
    await button(other, fill(w.continueAs, { name: 'Ann' })).click();
    await expect((await terminalOf(other)).screen).toContainText('myweb');
    await expect(board.getByRole('rowheader')).toHaveCount(2);

    await button(other, w.leave).click();
    await other.waitForURL(/join/);
    await other.goto(addressOf('en/service-modes/'));
    await expect((await terminalOf(other)).screen).toContainText('by-owner');
    await board.close();
  },
);

test('the next learner gets in even if another tab saves something meanwhile', async ({ page, context }) => {
  const other = await context.newPage();
  const { code } = await openBoard(other);
  await expect(button(other, w.big)).toBeVisible();
  await join(page, code, 'Ann', true);
  await page.goto(addressOf(`en/join/#${code}`));
  await expect(button(page, fill(w.continueAs, { name: 'Ann' }))).toBeVisible();
  await page.evaluate(() =>
    addEventListener('storage', ({ key }) => key === 'question' && localStorage.setItem('answer', 'yes')),
  );
  // Hold the next page back until the page that is leaving has seen the other tab's write.
  await page.route('**/en/join/', async (route) => {
    await other.evaluate(async () => {
      const answer = new Promise((resolve) => addEventListener('storage', ({ key }) => key === 'answer' && resolve(0)));
      localStorage.setItem('question', 'yes');
      await answer;
    });
    await route.continue();
  });
  await fillName(page, 'Ben');
  await joinAndContinue(page);
  await expect(page).toHaveURL(/service-modes/);
});

test('people who share a browser take turns with a class link', { tag: '@full' }, async ({ page }) => {
  await page.goto(`/en/service-modes/${linkFragment({ seed: 'homework' })}`);
  await (await terminalOf(page)).run('echo first');
  await page.getByText(w.sharing).click();
  await page.getByRole('textbox', { name: w.ownName }).fill('Ben');
  await button(page, w.switchPerson).click();
  await expect(page.getByText(fill(w.workingAs, { name: 'Ben' }))).toBeVisible();
  await expect((await terminalOf(page)).screen).not.toContainText('echo first');
  await button(page, w.backToOwner).click();
  await expect(page.getByText(w.sharing)).toBeVisible();
  await expect((await terminalOf(page)).screen).toContainText('echo first');
});

test(
  'removing a learner can be undone after both pages were reloaded',
  { tag: '@full' },
  async ({ page: board, browser }) => {
    const { code } = await openBoard(board);
    const page = await browser.newPage();
    await (await join(page, code, 'Ann')).run(solveFirstStep);
    await expect(rowOf(board, 'Ann').getByRole('cell', { name: w.solved })).toHaveCount(1);
    await board.getByRole('textbox', { name: w.toAll }).fill('Five minutes left');
    await button(board, w.send).click();
    await expect(page.getByText('Five minutes left').first()).toBeVisible();
    await button(board, 'Ann').click();
    await button(board, w.moreForLearner).click();
    await button(board, w.remove).press('Enter');
    const undo = button(board, fill(w.undoRemoval, { name: 'Ann' }));
    await expect(undo).toBeFocused();
    await expect(board.getByRole('status').getByText(fill(w.wasRemoved, { name: 'Ann' }))).toBeVisible();
    expect(await violations(board)).toEqual([]);
    await expect(page.getByText(w.youWereRemoved)).toBeVisible();

    await Promise.all([board.reload(), page.reload()]);
    await (await terminalOf(page)).run('echo 42');
    await expect(page.getByText(w.youWereRemoved)).toBeVisible();
    await board.getByRole('tab', { name: w.tabs.people }).click();
    await undo.press('Enter');
    await board.getByRole('tab', { name: w.tabs.live }).click();
    await expect(rowOf(board, 'Ann')).toContainText('echo 42');
    await expect(rowOf(board, 'Ann').getByRole('cell', { name: w.solved })).toHaveCount(1);
    await expect(button(page, w.raise)).toBeVisible();
    await (await terminalOf(page)).start('sleep 1h');
    await expect(rowOf(board, 'Ann')).toContainText('sleep 1h');
    // Ann hasn't closed the teacher's message, so it has survived the reload too.
    await expect(page.getByText('Five minutes left')).toBeVisible();

    await board.getByRole('tab', { name: w.tabs.settings }).click();
    await button(board, w.end).click();
    await button(board, w.endConfirm).click();
    await expect(page.getByText(w.ended)).toBeVisible();
    await button(board, termWords.en.reopen).click();
    await expect(button(page, w.raise)).toBeVisible();
    await button(board, w.deleteClass).click();
    await button(board, w.deleteClassNow).click();
    await expect(page.getByText(w.deleted)).toBeVisible();
    await page.close();
  },
);

test('a projector stays a projector, and only the copied link has the key', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const { code, key } = await openBoard(page);
  const address = addressOf(`en/board/#${code}`);
  await expect(page).toHaveURL(address);
  await page.getByRole('tab', { name: w.tabs.settings }).click();
  await button(page, w.copyTeacherLink).click();
  await expect(page.getByText(w.teacherLinkCopied)).toBeVisible();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain(`/en/board/#${code}.${key}`);

  // Opening the link again leaves an earlier entry for the board in the history.
  await page.goto(`${address}.${key}`);
  await expect(page).toHaveURL(address);
  await page.getByRole('tab', { name: w.tabs.people }).click();
  await page.getByRole('checkbox', { name: w.door }).uncheck();
  await button(page, w.big).click();
  await expect(page.getByText(w.refused['door closed'])).toBeVisible();
  for (const go of [() => page.reload(), () => page.goBack(), () => page.goForward()]) {
    await go();
    await expect(page).toHaveURL(`${address}/projector`);
    await expect(page.locator('.projector_projector')).toBeVisible();
  }
  await button(page, agendaWords.en.toBoard).click();
  await page.reload();
  await expect(button(page, w.big)).toBeVisible();
});
