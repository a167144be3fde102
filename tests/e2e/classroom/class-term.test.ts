import { readFileSync } from 'node:fs';
import { expect, type Page, type Route } from '@playwright/test';
import { writeHandIn } from '../../../src/features/classroom/model/hand-in-file.ts';
import { day } from '../../../src/features/classroom/model/term.ts';
import {
  classWords,
  markWords,
  peopleWords,
  rosterWords,
  termWords,
} from '../../../src/features/classroom/words/index.ts';
import { asCommand } from '../../../src/lessons/model/actions.ts';
import { toText } from '../../../src/sharing/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { commonWords } from '../../../src/ui/words/sections/common.ts';
import { violations } from '../../support/axe.ts';
import { readLesson } from '../../support/content.ts';
import { typedSolutions } from '../../integration/course/typed-solutions.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { startClassServer } from './class-server.ts';
import { passLink, startClass, teachLink } from './signing-in.ts';

const [w, inClass, roster, term] = [markWords.en, classWords.en, rosterWords.en, termWords.en];
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return file.path();
}

test(
  'homework outlasts a holiday and a killed server, and moves to another server',
  { tag: '@full' },
  async ({ page: board, browser }) => {
    const [server, other] = [await startClassServer(), await startClassServer()];
    const openTab = (tab: keyof typeof inClass.tabs): Promise<void> =>
      board.getByRole('tab', { name: inClass.tabs[tab] }).click();
    const lesson = await readLesson('service-modes');
    const [step, n] = [lesson.steps[0]!, lesson.steps.length];
    try {
      await board.goto(teachLink(server));
      await startClass(board);
      await openTab('people');
      await board.getByText(roster.importRoster, { exact: true }).click();
      await board.getByLabel(roster.paste).fill('Name\tStudent ID\nAda\t001\nBen\t002\nBen\t003\nDropped\t004');
      await button(board, roster.preview).click();
      await board.getByRole('checkbox', { name: 'Dropped' }).uncheck();
      await button(board, roster.importNow).click();
      const link = /http\S+/.exec(readFileSync(await download(board, roster.saveLinks), 'utf8'))![0];
      await openTab('marks');
      await button(board, w.assign).click();
      await board.getByLabel(w.what).selectOption(lesson.id);
      expect(await violations(board)).toEqual([]);
      await button(board, w.assignNow).click();
      await expect(board.getByRole('row', { name: `Ada ${w.notStarted}` })).toBeVisible();

      await server.restart(15 * day);
      const page = await (await browser.newContext()).newPage();
      await page.goto(link);
      await expect(page.locator('.marks_homework')).toContainText(w.missing);
      expect(await violations(page)).toEqual([]);
      await page.getByLabel(peopleWords.en.rememberMe).check();
      await page.locator('.marks_homework').getByRole('link', { name: lesson.title.en }).click();
      const manager = new HostTerminal(page, 'swarm-manager');
      await manager.enter();
      // Ada loses the server, and leaves the class on her own computer before it's back.
      await page.context().route(/\/class\//, (route) => route.abort());
      for (const action of step.solution) await manager.run(asCommand(lesson, action)!.line);
      await expect(page.getByText(peopleWords.en.solvedUnsent)).toBeVisible();
      await button(page, inClass.leave).click();
      await expect(page.getByText(fill(peopleWords.en.leftUnsent, { name: 'Ada' }))).toBeVisible();
      await page.context().unrouteAll();

      const lab = await toText((await typedSolutions({ ...lesson, steps: [step] })).get(step.id)!);
      const buffer = Buffer.from(writeHandIn({ name: 'ben', lesson: lesson.id, solved: [step.id], labs: [lab] }));
      await board.getByLabel(inClass.drop).setInputFiles({ name: 'ben.txt', mimeType: 'text/plain', buffer });
      await button(board, 'Ben 002').click();
      const marks = board.locator('.marks_gradebook td:nth-child(2)');
      const expected = [`1 / ${n} ${w.late}`, `1 / ${n}`, w.missing];
      await expect(marks).toHaveText(expected, { timeout: 60_000 });
      expect(await violations(board)).toEqual([]);

      await page.goto(new URL(`../${lesson.id}/`, link).href);
      await expect(page.getByText(w.outside)).toBeVisible();

      await openTab('settings');
      const asked = new Promise<Route>((hold) => void board.route('**/class/export-learner', hold, { times: 1 }));
      const exported = download(board, term.export);
      const firstLearner = await asked;
      await openTab('marks');
      await openTab('settings');
      await expect(board.getByRole('progressbar', { name: term.export })).toBeVisible();
      await firstLearner.continue();
      const archive = await exported;
      await expect(board.getByText(term.exported)).toBeVisible();
      await board.goto(teachLink(other));
      await expect(button(board, inClass.startLive)).toBeEnabled();
      await board.getByLabel(term.import).setInputFiles({ name: 'ben.txt', mimeType: 'text/plain', buffer });
      await expect(board.getByText(term.refused['not an archive'])).toBeVisible();
      const held = new Promise<Route>((hold) => void board.route('**/class/import-rows', hold, { times: 1 }));
      await board.getByLabel(term.import).setInputFiles(archive);
      const rows = await held;
      await button(board, commonWords.en.cancel).click();
      await expect(board.getByRole('progressbar')).toBeHidden();
      await Promise.all([board.waitForResponse('**/class/import-cancel'), rows.continue()]);
      await board.getByLabel(term.import).setInputFiles(archive);
      await passLink(board);
      await openTab('marks');
      // This server's clock is still before the due date.
      await expect(marks).toHaveText(expected.with(2, w.notStarted));
      await page.goto(link.replace(server.port, other.port));
      await expect(page.locator('.marks_homework')).toContainText(expected[0]!);
      await page.context().close();
    } finally {
      server.stop();
      other.stop();
    }
  },
);
