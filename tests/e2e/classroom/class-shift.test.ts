import { readFileSync } from 'node:fs';
import { expect, type Browser, type Page } from '@playwright/test';
import { generateIncident } from '../../../src/features/on-call/model/generate.ts';
import { parseShiftId, type ShiftId } from '../../../src/features/on-call/model/shift/id.ts';
import { incidentsOf } from '../../../src/features/on-call/model/shift/incidents.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { incidentDebriefWords, incidentWords, shiftWords } from '../../../src/features/on-call/words/index.ts';
import { classWords, examWords, markWords } from '../../../src/features/classroom/words/index.ts';
import { secretWords } from '../../../src/ui/words/sections/secret.ts';
import { violations } from '../../support/axe.ts';
import { startClassServer, type ClassServer } from './class-server.ts';
import { joinAndContinue, startClass, teachLink } from './signing-in.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

const [w, exam, inClass, incident] = [shiftWords.en, examWords.en, classWords.en, incidentWords.en];
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

/** Types the repairs for the shift's first incident, and waits until it's resolved. */
async function resolveFirst(page: Page, halfway?: () => Promise<void>): Promise<void> {
  const shift = parseShiftId(page.url().split('#shift=')[1]!) as ShiftId;
  const { faults } = generateIncident(incidentsOf(shift)[0]!);
  const wait = button(page, incident.time.wait);
  await button(page, w.begin).click();
  await halfway?.();
  for (const { host, line } of faults.flatMap(({ repairs }) => repairs[0].commands)) {
    const terminal = new HostTerminal(page, host);
    await terminal.enter();
    await page.keyboard.insertText(line);
    await terminal.press('Enter');
    await expect(async () => {
      await wait.click();
      await terminal.expectPrompt(1_000);
    }).toPass();
  }
  await expect(async () => {
    await wait.click();
    await expect(button(page, w.goOn)).toBeVisible({ timeout: 500 });
  }).toPass();
  await button(page, w.goOn).click();
}

async function giveUp(page: Page): Promise<void> {
  await button(page, incident.confirm.giveUpAction).click(labTime);
  await page.getByRole('dialog').getByRole('button', { name: incident.confirm.giveUpAction }).click();
}

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return file.path();
}

test('a shift survives a reload, and the board grades its hand-in file', { tag: '@full' }, async ({ page }) => {
  await page.goto('/en/on-call/#shift=1-easy-2-11');
  await resolveFirst(page, async () => {
    const manager = new HostTerminal(page, 'swarm-manager');
    await manager.enter();
    await manager.run('echo before');
    await manager.run('curl localhost:1');
    await expect(page.locator('.why_ask-why')).toHaveCount(0);
    await page.reload();
    await expect(manager.screen).toContainText('echo before');
    await expect(page.getByRole('button', { name: /hint|start over|undo|review/i })).toHaveCount(0);
  });
  await button(page, fill(w.next, { i: 2 })).click();
  await giveUp(page);

  await expect(page.getByText(fill(w.score, { marks: 1, n: 2 }))).toBeVisible();
  await expect(page.getByText(w.limits.code)).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await button(page, fill(w.reviewOf, { i: 1 })).click();
  await expect(page.locator('.incident-review_incident-review')).toContainText('Resolved');
  await button(page, w.backToResult).click();
  await page.getByRole('radio', { name: secretWords.en.confirm }).check();
  await page.getByRole('textbox', { name: w.name }).fill('Ada');
  const file = await download(page, w.save);

  await page.goto('/en/board/');
  await page.getByLabel(inClass.drop).setInputFiles(file);
  await expect(page.getByRole('row', { name: /^Ada 1 \/ 2 Resolved \d+:\d\d · clean Given up/ })).toBeVisible();
});

const openTab = (board: Page, tab: keyof typeof inClass.tabs): Promise<void> =>
  board.getByRole('tab', { name: inClass.tabs[tab] }).click();

/** Starts a class with an exam of two easy incidents, and returns the page of Ada, who joins it. */
async function startExam(board: Page, browser: Browser, server: ClassServer, minutes = ''): Promise<Page> {
  const site = `http://127.0.0.1:${server.port}`;
  await board.goto(teachLink(server));
  await startClass(board);
  await openTab(board, 'exam');
  // The seed is random, and the test should be the same every time.
  await board.evaluate(() => (Math.random = () => 0));
  await board.getByRole('combobox', { name: w.length }).selectOption('2');
  await board.getByRole('combobox', { name: w.level }).selectOption('easy');
  await board.getByLabel(exam.limit).fill(minutes);
  await button(board, exam.start).click();
  await expect(button(board, exam.end)).toBeVisible();

  const page = await (await browser.newContext()).newPage();
  await page.goto(`${site}/en/join/#${await board.locator('.class_code').textContent()}`);
  await page.getByRole('textbox', { name: inClass.name }).fill('Ada');
  await joinAndContinue(page);
  await page.waitForURL(/#shift=2-easy-2-1$/);
  return page;
}

test(
  'a teacher starts an exam, follows it and exports its marks',
  { tag: '@full' },
  async ({ page: board, browser }) => {
    const server = await startClassServer();
    try {
      const page = await startExam(board, browser, server);
      await resolveFirst(page, async () => {
        await expect(board.getByRole('row', { name: /^Ada .* Working/ })).toBeVisible();
        await openTab(board, 'live');
        // The grader would reject this input if it reached the learner's lab.
        await board.getByRole('combobox', { name: inClass.faultForAll }).selectOption('registryCut');
        await openTab(board, 'exam');
      });
      await expect(page.getByText(fill(exam.received, { n: 1 }))).toBeVisible();
      // The server's grading thread has to load the emulator, test the repair and look for side effects.
      await expect(board.getByRole('row', { name: /^Ada 1 \/ 2 Resolved \d+:\d\d · clean Not finished/ })).toBeVisible({
        timeout: 180_000,
      });

      await openTab(board, 'marks');
      await button(board, markWords.en.export).click();
      expect(readFileSync(await download(board, markWords.en.csv.canvas), 'utf8')).toContain('Exam 1\r\nAda,,,,,50%');
      await page.context().close();
    } finally {
      server.stop();
    }
  },
);

test(
  "an exam runs on the server's clock, and holds its reviews until it ends",
  { tag: '@full' },
  async ({ page: board, browser }) => {
    const server = await startClassServer();
    try {
      const page = await startExam(board, browser, server, '30');
      const timer = page.locator('.class_class-bar').getByRole('timer');
      await expect(timer).toHaveText(/^2\d:\d\d left/);
      await button(page, w.begin).click();
      await giveUp(page);
      await button(page, fill(w.next, { i: 2 })).click();
      const manager = new HostTerminal(page, 'swarm-manager');
      await manager.enter();
      await manager.run('echo before');

      await server.restart(31 * 60_000);
      await expect(page.getByText(w.timeUp)).toBeVisible();
      const review = (on: Page) => button(on, fill(w.reviewOf, { i: 1 }));
      await expect(review(page)).toBeDisabled();
      await expect(board.getByText(exam.allUp)).toBeVisible();
      await board.getByRole('combobox', { name: inClass.learner }).selectOption({ label: 'Ada' });
      await button(board, exam.give).click();
      await expect(timer).toHaveText(/^1\d:\d\d left/);
      await expect(manager.screen).toContainText('echo before');
      expect(await violations(board)).toEqual([]);

      // A private window is no way around it.
      const outsider = await (await browser.newContext()).newPage();
      await outsider.goto(page.url());
      await expect(outsider.getByRole('link', { name: w.signedOut.action, exact: true })).toBeVisible();
      await expect(button(outsider, w.begin)).toBeHidden();
      await outsider.context().close();

      await button(board, exam.end).click();
      await button(board, exam.endNow).click();
      await expect(page.getByText(w.examEnded)).toBeVisible();
      await review(page).click();
      await button(page, incidentDebriefWords.en.question.unsure).click();
      await expect(page.locator('.incident-review_incident-review')).toBeVisible();
      await page.context().close();
    } finally {
      server.stop();
    }
  },
);
