import { expect, type BrowserContext, type Locator, type Page } from '@playwright/test';
import { codeOf } from '../../../src/features/classroom/model/hand-in-code.ts';
import { connectToClass } from '../../../src/features/classroom/model/server-connection.ts';
import type { Teacher } from '../../../src/features/classroom/ui/state/own-classes.ts';
import {
  classWords,
  markWords,
  peopleWords,
  rosterWords,
  termWords,
} from '../../../src/features/classroom/words/index.ts';
import { shiftWords } from '../../../src/features/on-call/words/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { secretWords } from '../../../src/ui/words/sections/secret.ts';
import { violations } from '../../support/axe.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { startClassServer, type ClassServer } from './class-server.ts';
import { joinAndContinue, signOut, startClass, teachLink } from './signing-in.ts';

const [w, pw] = [classWords.en, peopleWords.en];

let server: ClassServer;
test.beforeAll(async () => (server = await startClassServer()));
test.afterAll(() => server.stop());

const addressOf = (path: string): string => `http://127.0.0.1:${server.port}/en/${path}`;
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const stored = async (context: BrowserContext): Promise<string> => JSON.stringify(await context.storageState());
const post = <T>(name: string, body: object): Promise<T> =>
  connectToClass(`http://127.0.0.1:${server.port}/`).post(name, body);

test('a teacher and two learners take turns, and none can reach or lose what is another’s', async ({
  page,
  context,
}) => {
  await page.goto(teachLink(server));
  await page.getByRole('combobox', { name: w.lesson }).selectOption('service-modes');
  await startClass(page);
  const code = (await page.locator('.class_code').textContent())!;
  const signedOut = fill(w.noKey, { code });
  const projector = await context.newPage();
  await projector.goto(page.url());
  await expect(button(projector, w.big)).toBeVisible();
  await projector.close();
  expect(await stored(context)).not.toContain('key');

  // The teacher walks away from an open board.
  const ann = await context.newPage();
  await ann.goto(addressOf(`join/#${code}`));
  // A new tab first joins the visit that is going on.
  await expect(ann.locator('html')).not.toHaveAttribute('data-visit-state');
  await expect(ann.getByText(fill(pw.signsTeacherOut, { code }))).toBeVisible();
  await ann.getByRole('textbox', { name: w.name }).fill('Ann');
  await button(ann, w.join).click();
  const link = await ann.getByRole('textbox', { name: pw.personalLink, exact: true }).inputValue();
  expect(await violations(ann)).toEqual([]);
  await expect(page.getByText(signedOut)).toBeVisible();
  await page.close();
  await button(ann, fill(w.continueAs, { name: 'Ann' })).click();
  const terminal = new HostTerminal(ann, 'swarm-manager');
  await terminal.enter();
  await ann.route('**/class/**', (route) => route.abort());
  await terminal.run('echo never-sent');
  await ann.evaluate(() => document.labPage!.lab.save());
  await ann.close();

  const next = await context.newPage();
  await next.goto(addressOf(`join/#${code}`));
  await next.getByRole('textbox', { name: w.name }).fill('Ben');
  await expect(next.getByText('Ann')).toHaveCount(0);
  await expect(next.locator('html')).toHaveCSS('text-decoration-line', 'none');
  expect(await stored(context)).not.toMatch(/token|Ann/);
  await joinAndContinue(next);
  const { screen } = new HostTerminal(next, 'swarm-manager');
  await expect(screen).toContainText('root@');
  await expect(screen).not.toContainText('never-sent');
  await signOut(next);

  await next.getByRole('textbox', { name: w.code }).fill(link);
  await expect(next.getByText('Ben')).toHaveCount(0);
  await button(next, w.join).click();
  await expect(next.getByText(pw.work.copied)).toBeVisible();
  await button(next, fill(w.continueAs, { name: 'Ann' })).click();
  await expect(screen).toContainText('never-sent');
});

test('a password is shown to the class only knowingly, and work can be removed after the end', async ({
  page,
  browser,
}) => {
  const teacher = await post<Teacher>('create', { lesson: 'service-modes', password: server.password });
  const ann = await browser.newPage();
  await ann.goto(addressOf(`join/#${teacher.code}`));
  await ann.getByRole('textbox', { name: w.name }).fill('Ann');
  await joinAndContinue(ann);
  const terminal = new HostTerminal(ann, 'swarm-manager');
  await terminal.enter();
  await terminal.run('export DB_PASSWORD=Sunfl0wer-77x');

  await page.goto(addressOf(`board/#${teacher.code}.${teacher.key}`));
  await button(page, 'Ann').click();
  const panel = page.locator('.learner-panel_learner-panel');
  await expect(panel.locator('.xterm-rows')).toContainText('Sunfl0wer-77x', labTime);
  await expect(panel.getByText('read-only', { exact: true })).toBeVisible();
  await button(page, w.moreForLearner).click();
  await button(page, w.showToAll).click();
  const gate = page.getByRole('dialog', { name: w.showToAll });
  await expect(gate).toContainText('DB_PASSWORD=Sunfl0wer-77x');
  await expect(button(page, w.stopShowing)).toHaveCount(0);
  await gate.getByLabel(secretWords.en.confirm).check();
  await gate.getByRole('button', { name: w.showToAll }).click();
  await expect(ann.getByText(w.shown)).toBeVisible();
  await button(page, w.stopShowing).click();

  await post('end', teacher);
  await expect(page.getByText(w.hasEnded)).toBeVisible();
  await expect(panel.getByLabel(w.hintFor)).toBeHidden();
  await terminal.enter();
  await terminal.run('echo too-late');
  await ann.evaluate(() => document.labPage!.lab.save());
  await ann.goto(addressOf('join/'));
  for (const name of [pw.erase, w.deleteNow, pw.eraseAnyway, pw.eraseUnsent]) await button(ann, name).click();
  await expect(ann.getByRole('textbox', { name: w.code })).toBeVisible();
  expect(JSON.stringify(await ann.context().storageState({ indexedDB: true }))).not.toContain('service-modes');
  await ann.close();
});

test('a teacher reads a plan, starts two classes, and is offered no changes to the one that ends', async ({
  page,
  context,
}) => {
  await page.goto(teachLink(server));
  await expect(page).toHaveURL(addressOf('teach/'));
  await page.goto(addressOf('teach/half-day/'));
  await page.goto(addressOf('teach/?plan=half-day'));
  await startClass(page);
  const second = await context.newPage();
  await second.goto(teachLink(server));
  await expect(second).toHaveURL(addressOf('teach/'));
  await startClass(second);
  await page.reload();
  await expect(page.getByRole('timer')).toBeVisible();

  const openTab = (tab: keyof typeof w.tabs): Promise<void> => page.getByRole('tab', { name: w.tabs[tab] }).click();
  await openTab('settings');
  for (const name of [w.end, w.endConfirm]) await button(page, name).click();
  await expect(page.getByText(w.hasEnded)).toBeVisible();
  await expect(page.getByRole('timer')).toHaveCount(0);
  await openTab('plan');
  await expect(page.getByRole('tabpanel').getByRole('listitem').first()).toContainText(/^0:00/);
  await expect(page.getByRole('tabpanel').getByRole('combobox').last()).toBeDisabled();
  await openTab('marks');
  await expect(page.getByText(w.record, { exact: true })).toBeVisible();
  await expect(button(page, markWords.en.assign)).toHaveCount(0);
  await openTab('live');
  await button(page, w.guesses).click();
  await expect(page.getByRole('dialog', { name: w.guesses })).toBeVisible();
});

test('Back doesn’t return to a board that was left a while ago', async ({ page, context }) => {
  const { code, key } = await post<Teacher>('create', { password: server.password });
  await page.goto(addressOf(`board/#${code}.${key}`));
  await expect(page.getByText(w.nobody)).toBeVisible();
  await page.reload();
  await expect(page.getByText(w.nobody)).toBeVisible();
  expect(await page.evaluate(() => JSON.stringify([location.href, history.state]))).not.toContain(key);
  await page.goto(`http://localhost:${server.port}/class/health`);
  await context.clock.setFixedTime(Date.now() + 60_000);
  await page.goBack();
  await expect(page.getByText(fill(w.noKey, { code }))).toBeVisible();
});

test('a pasted link opens the board, and a running exam opens for nobody who is signed out', async ({ page }) => {
  const teacher = await post<Teacher>('create', { password: server.password });
  const shift = '2-easy-2-31';
  await post('act', { ...teacher, deed: { type: 'shift', shift } });
  await page.goto(addressOf(`on-call/#shift=${shift}`));
  await page.getByRole('link', { name: shiftWords.en.signedOut.action, exact: true }).click();
  await page.getByLabel(w.code).fill(addressOf(`board/#${teacher.code}.${teacher.key}`));
  await button(page, w.join).click();
  await expect(page.getByText(w.nobody)).toBeVisible();
});

test('Back doesn’t return to results that the board without a server had a while ago', async ({ page, context }) => {
  await page.goto(addressOf('board/'));
  await page.getByLabel(w.chat).fill(`Ann: ${codeOf({ lesson: 1, revision: 1, steps: ['solved'], hints: 0 })}`);
  await button(page, w.codes).click();
  await button(page, `${rosterWords.en.rename.action}: Ann`).click();
  await page.getByRole('dialog').getByRole('textbox').fill('Ann Lee');
  await button(page, rosterWords.en.save).click();
  await page.reload();
  await expect(page.getByRole('rowheader', { name: 'Ann Lee' })).toBeVisible();
  await page.goto(`http://localhost:${server.port}/class/health`);
  await context.clock.setFixedTime(Date.now() + 60_000);
  await page.goBack();
  await expect(button(page, w.codes)).toBeVisible();
  await expect(page.getByRole('rowheader')).toHaveCount(0);
});

test('keys from before 2.0.0 stay until their owners have been asked, and have had their links', async ({
  page,
  context,
}) => {
  const teacher = await post<Teacher>('create', { password: server.password });
  const { code, id, token } = await post<Record<string, string>>('join', { code: teacher.code, name: 'Ann' });
  await page.goto(addressOf('glossary/'));
  await page.evaluate((values) => Object.assign(localStorage, values), {
    'swarmbox:classes': JSON.stringify([{ ...teacher, started: 1 }]),
    'swarmbox:class': JSON.stringify({ code, id, token, name: 'Ann', heard: 0, profile: 'ann' }),
    'swarmbox:profile': 'ann',
  });
  await page.goto(addressOf('join/'));
  await button(page, pw.itIsShared).click();
  await expect(page.getByRole('textbox', { name: pw.personalLink, exact: true })).toHaveValue(new RegExp(`${token}$`));
  expect(await stored(context)).not.toContain(token);
  expect(await stored(context)).toContain(teacher.key);

  await page.goto(addressOf(`board/#${code}`));
  await button(page, pw.itIsShared).click();
  await expect(button(page, w.copyTeacherLink)).toBeVisible();
  expect(await violations(page)).toEqual([]);
  expect(await stored(context)).not.toContain(teacher.key);
  await button(page, termWords.en.openBoard).click();
  await signOut(page);
  await expect(page.getByText(fill(w.noKey, { code: teacher.code }))).toBeVisible();
});
