import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import type { LinkTokens } from '../../../src/features/classroom/model/people.ts';
import { connectToClass } from '../../../src/features/classroom/model/server-connection.ts';
import { day } from '../../../src/features/classroom/model/term.ts';
import { labBody } from '../../../src/features/classroom/model/work/entries.ts';
import type { Teacher } from '../../../src/features/classroom/ui/state/own-classes.ts';
import { classWords, markWords, rosterWords, termWords } from '../../../src/features/classroom/words/index.ts';
import { headerFor } from '../../../src/lessons/model/starts.ts';
import { toText } from '../../../src/sharing/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { violations } from '../../support/axe.ts';
import { readLesson } from '../../support/content.ts';
import { forgetfulShop } from '../../support/forgetful-shop.ts';
import { labTime, test } from '../fixtures.ts';
import { startClassServer, type ClassServer } from './class-server.ts';

const [w, marks, roster, term] = [classWords.en, markWords.en, rosterWords.en, termWords.en];

let server: ClassServer;
test.beforeAll(async () => (server = await startClassServer()));
test.afterAll(() => server.stop());

const addressOf = (path: string): string => `http://127.0.0.1:${server.port}/${path}`;
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });

async function startClass() {
  const { post } = connectToClass(addressOf(''));
  const teacher = await post<Teacher>('create', { lesson: 'service-modes', password: server.password });
  const ask = <T>(name: string, body = {}): Promise<T> => post(name, { ...teacher, ...body });
  const firstLink = async () => addressOf(`en/join/#me=${Object.values(await ask<LinkTokens>('links'))[0]}`);
  return { ...teacher, post, ask, firstLink, board: addressOf(`en/board/#${teacher.code}.${teacher.key}`) };
}

test("a teacher maps a roster's columns, extends a deadline and changes a mark", async ({ page, browser }) => {
  const { ask, board, firstLink } = await startClass();
  await ask('assign', { item: 'jobs', due: Date.now() - day });
  await page.goto(`${board}/people`);
  await page.getByText(roster.importRoster, { exact: true }).click();
  await page.getByLabel(roster.paste).fill('Wer,Kennung,Ort\nAnn,007,Bonn');
  await button(page, roster.preview).click();
  await expect(page.getByText(roster.whichColumn)).toBeVisible();
  await page.getByLabel(roster.fields.name).selectOption('Wer (Ann)');
  await page.getByLabel(roster.fields.studentId).selectOption('Kennung (007)');
  await expect(page.getByText(fill(roster.unusedColumns, { columns: 'Ort' }))).toBeVisible();
  await expect(page.getByRole('cell', { name: '007' })).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await button(page, roster.importNow).click();
  await expect(page.getByText(fill(roster.imported, { n: 1 }))).toBeVisible();

  await page.getByRole('tab', { name: w.tabs.marks }).click();
  const cell = page.locator('.marks_gradebook td').first();
  await expect(cell).toHaveText(marks.missing);
  await button(page, 'Ann').click();
  await page.getByRole('button', { name: marks.extend }).click();
  await page.getByLabel(marks.dueDate).fill('2999-01-01');
  const afterEnd = page.getByText(/^Work is due on .*2999, but the class takes none/);
  await expect(afterEnd).toBeVisible();
  await button(page, marks.save).click();
  await expect(cell).toHaveText(marks.extended);
  const change = page.getByRole('button', { name: marks.changeMark });
  await change.click();
  await page.getByRole('spinbutton').fill('1.5');
  await page.getByLabel(marks.reason).fill('<b>Shown</b> in class');
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(change).toBeFocused();
  await expect(cell).toContainText(marks.overridden);
  await page.keyboard.press('Escape');
  await expect(afterEnd).toBeVisible();
  await button(page, marks.export).click();
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, marks.csv.canvas).click()]);
  expect(readFileSync(await file.path(), 'utf8')).toContain(
    `Ann,,007,,,${Number((150 / (await readLesson('jobs')).steps.length).toFixed(4))}%`,
  );

  const learner = await browser.newPage();
  await learner.goto(await firstLink());
  await expect(learner.locator('.marks_homework')).toContainText(/1\.5 \/ .*<b>Shown<\/b> in class/);
});

test("an assistant's board only helps, and replacing the teacher's link closes the other boards", async ({
  page,
  browser,
}) => {
  const { ask, post, board, code } = await startClass();
  await ask('roster', { people: [{ name: 'Ann', identity: {} }], preview: false });
  await post('join', { code, name: 'Ben' });
  await page.goto(`${board}/settings`);
  await button(page, term.createAssistantLink).click();
  await expect(page.getByText(term.assistantCreated)).toBeFocused();
  await expect(button(page, term.copyAssistantLink)).toBeVisible();
  expect(await violations(page)).toEqual([]);
  const [assistant, colleague] = [await browser.newPage(), await browser.newPage()];
  await colleague.goto(board);
  await expect(button(colleague, w.moreForLearner)).toBeVisible();
  await assistant.goto(addressOf(`en/board/#${code}.${(await ask<Teacher>('assistant')).key}/settings`));
  await assistant.getByLabel(w.hintFor).fill('Start with the first step.');
  await button(assistant, fill(w.hintTo, { name: 'Ben' })).click();
  await expect(assistant.getByText(w.sent, { exact: true })).toBeVisible();
  await expect(assistant.getByRole('tab')).toHaveText([w.tabs.live]);
  for (const name of [w.pauseAll, w.moreForLearner]) await expect(button(assistant, name)).toBeHidden();

  await button(page, term.replaceTeacherLink).click();
  await button(page, term.replaceNow).click();
  await expect(page.getByText(term.teacherLinkReplaced)).toBeFocused();
  await expect(page.getByText(term.assistantCreated)).toBeHidden();
  await expect(assistant.getByText(term.assistantGone)).toBeVisible();
  await expect(colleague.getByText(term.gone)).toBeVisible();
  await page.reload();
  await expect(button(page, term.createAssistantLink)).toBeVisible();
});

test("a teacher sees why an absent learner's project failed, and opens a copy of their lab", async ({ page }) => {
  const body = labBody(1, await toText(await forgetfulShop()));
  const { ask, post, board, code } = await startClass();
  for (const item of ['shop-servers', 'jobs']) await ask('assign', { item });
  const { token } = await post<{ token: string }>('join', { code, name: 'Ann' });
  await post('store-work', { token, entries: [{ name: 'shop-servers', version: 0, body }] });
  await page.goto(`${board}/marks`);
  await button(page, 'Ann').click();
  await page.getByRole('button', { name: marks.work.show }).last().click();
  await expect(page.getByText(marks.work.none)).toBeVisible();
  await page.getByRole('button', { name: marks.changeMark }).first().click();
  await expect(page.getByText(fill(marks.work.tested, { n: 2, all: 3 }))).toBeVisible(labTime);
  await expect(page.locator('.marks_learner-work [data-state=failed]')).toContainText(/Whichever server dies.*orders/);
  expect(await violations(page)).toEqual([]);

  const stored = async (): Promise<unknown> => page.context().storageState({ indexedDB: true });
  const before = await stored();
  await button(page, marks.work.open).click();
  const lab = page.getByRole('dialog', { name: fill(w.clusterOf, { name: 'Ann' }) });
  await expect(lab.locator('.xterm-rows')).toContainText('docker service ls');
  await expect(lab.locator('.diagram_diagram')).toContainText('shop');
  await expect(lab.getByText(w.readOnly)).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(button(page, marks.work.open)).toBeFocused();
  expect(await stored()).toEqual(before);
});

test("a copy of a learner's lab shows a long command whole, whatever the width of their terminal", async ({ page }) => {
  const header = headerFor(await readLesson('shop-servers'));
  const command = `echo ${Array.from({ length: 40 }, (_, n) => `word${n}`).join('-')} >/dev/null`;
  const terminal = 'tab:swarm-manager';
  const inputs = [
    { type: 'terminal.open', terminal, host: 'swarm-manager', cols: 180, rows: 24 },
    { type: 'terminal.input', terminal, data: `${command}\r` },
  ] as const;
  const lines = inputs.map((input, seq) => ({ at: header.start + seq * 1e6, seq, input }));
  const body = labBody(1, await toText({ script: { header, lines }, until: header.start + 2e6 }));
  const { ask, post, board, code } = await startClass();
  await ask('assign', { item: 'shop-servers' });
  const { token } = await post<{ token: string }>('join', { code, name: 'Ann' });
  await post('store-work', { token, entries: [{ name: 'shop-servers', version: 0, body }] });
  await page.goto(`${board}/marks`);
  for (const name of ['Ann', marks.work.show, marks.work.open])
    await page.getByRole('button', { name }).first().click(labTime);
  const shown = async (): Promise<string | undefined> =>
    (await page.locator('.xterm-rows').textContent())?.replaceAll(/\s/g, '');
  await expect.poll(shown, labTime).toContain(command.replaceAll(' ', ''));
});

test("a teacher tests a learner's untested project, and reads its files beside their lab", async ({ page }) => {
  const lesson = await readLesson('shop-releases');
  const header = headerFor(lesson);
  const content = '# <b>가게</b>\nservices: {}\n';
  const input = { type: 'file.write', host: 'swarm-manager', path: '/root/shop/stack.yml', content } as const;
  const step = { type: 'mark', name: `step ${lesson.steps[0]!.id}` } as const;
  const script = { header, lines: [step, input].map((each, seq) => ({ at: header.start, seq, input: each })) };
  const body = labBody(1, await toText({ script, until: header.start + 1 }));
  const { ask, post, board, code } = await startClass();
  await ask('assign', { item: 'shop-releases' });
  const { token } = await post<{ token: string }>('join', { code, name: 'Ann' });
  await post('store-work', { token, entries: [{ name: 'shop-releases', version: 0, body }] });
  await page.goto(`${board}/marks`);
  for (const name of ['Ann', marks.work.show, marks.work.testNow])
    await page.getByRole('button', { name }).first().click(labTime);
  await expect(page.locator('.marks_learner-work [data-state=failed]')).toContainText(
    ['The test couldn’t start'],
    labTime,
  );
  await button(page, marks.work.open).click();
  const files = page.getByRole('region', { name: fill(marks.work.files, { folder: '/root/shop' }) });
  await expect(files.locator('details[open]')).toHaveText(`stack.yml${content}`);
  expect(await violations(page)).toEqual([]);
});
