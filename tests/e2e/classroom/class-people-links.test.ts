import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import type { LinkTokens } from '../../../src/features/classroom/model/people.ts';
import type { WorkEntry } from '../../../src/features/classroom/model/work/entries.ts';
import { connectToClass } from '../../../src/features/classroom/model/server-connection.ts';
import type { Teacher } from '../../../src/features/classroom/ui/state/own-classes.ts';
import { classWords, peopleWords, rosterWords } from '../../../src/features/classroom/words/index.ts';
import { incidentWords, shiftWords } from '../../../src/features/on-call/words/index.ts';
import { fromText } from '../../../src/sharing/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { violations } from '../../support/axe.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { startClassServer, type ClassServer } from './class-server.ts';

const [w, pw, rw] = [classWords.en, peopleWords.en, rosterWords.en];
const continueAsAnn = fill(w.continueAs, { name: 'Ann' });

let server: ClassServer;
test.beforeAll(async () => (server = await startClassServer()));
test.afterAll(() => server.stop());

const addressOf = (path: string): string => `http://127.0.0.1:${server.port}/${path}`;
const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true });
const terminalOf = (page: Page): HostTerminal => new HostTerminal(page, 'swarm-manager');

async function run(page: Page, command: string): Promise<void> {
  const terminal = terminalOf(page);
  await terminal.enter();
  await terminal.run(command);
}

/** A class with Ann on its roster. */
async function startClass() {
  const { post } = connectToClass(addressOf(''));
  const teacher = await post<Teacher>('create', { lesson: 'service-modes', password: server.password });
  const ask = <T>(name: string, body = {}): Promise<T> => post(name, { ...teacher, ...body });
  await ask('roster', { people: [{ name: 'Ann', identity: {} }], preview: false });
  const [learner] = Object.keys(await ask<LinkTokens>('links'));
  const token = async () => (await ask<LinkTokens>('links'))[learner!];
  /** What was typed in the server's copy of a lab. After a restart, that's empty until the new lab is saved. */
  const stored = async (name = 'service-modes'): Promise<string> => {
    const [entry] = await post<WorkEntry[]>('read-work', { token: await token(), names: [name] });
    const lines = entry?.body ? (await fromText(entry.body.split(' ')[1]!)).script.lines : [];
    return lines.map(({ input }) => (input.type === 'terminal.input' ? input.data : '')).join('');
  };
  return { ...teacher, ask, learner, stored, link: async () => addressOf(`en/join/#me=${await token()}`) };
}

async function enter(page: Page, link: string): Promise<void> {
  await page.goto(link);
  await expect(page.getByText(pw.work.copied)).toBeVisible();
  await expect(page).toHaveURL(addressOf('en/join/'));
  await page.getByLabel(pw.rememberMe).check();
  await button(page, continueAsAnn).click();
}

test(
  'a personal link takes work to another device and back, in a locked class',
  { tag: '@full' },
  async ({ page, browser }) => {
    const { ask, link, stored } = await startClass();
    await ask('door', { open: false });
    await enter(page, await link());
    await run(page, 'docker service create -d --name myweb --replicas 2 nginx');
    await expect.poll(() => stored('solved service-modes/replicated')).toContain('myweb');
    await page.getByRole('link', { name: pw.myClass }).click();
    await expect(page.getByText(pw.work.copied)).toBeVisible();
    expect(await violations(page)).toEqual([]);
    await page.goto('about:blank');

    const phone = await browser.newPage();
    await enter(phone, `${await link()}).`);
    await expect(terminalOf(phone).screen).toContainText('myweb');
    await run(phone, 'echo from-phone');
    await expect.poll(stored).toContain('from-phone\r');
    await phone.close();
    await page.goto(addressOf('en/service-modes/#replicated'));
    await expect(terminalOf(page).screen).toContainText('from-phone');
  },
);

test('work that was set aside for another device’s is pointed out, and can be taken up again', async ({
  page,
  browser,
}) => {
  const { link, stored } = await startClass();
  await enter(page, await link());
  await run(page, 'echo one');
  await expect.poll(stored).toContain('one\r');
  await page.route('**/class/**', (route) => route.abort());
  await run(page, 'echo unsent');
  await page.evaluate(() => document.labPage!.lab.save());
  await page.goto('about:blank');
  const phone = await browser.newPage();
  await enter(phone, await link());
  await run(phone, 'echo two');
  await expect.poll(stored).toContain('two\r');
  await phone.close();

  await page.unrouteAll();
  await page.goto(addressOf('en/service-modes/'));
  await expect(terminalOf(page).screen).toContainText('echo two');
  await expect(page.getByText(pw.setAside)).toBeVisible();
  // On a phone, buttons beside the text would squeeze it.
  const laptop = page.viewportSize()!;
  await page.setViewportSize({ width: 390, height: 800 });
  await expect(async () => {
    const text = (await page.getByText(pw.setAside).boundingBox())!;
    expect((await button(page, pw.openSetAside).boundingBox())!.y).toBeGreaterThanOrEqual(text.y + text.height);
  }).toPass({ timeout: 20_000 });
  await page.setViewportSize(laptop);
  // The other device's work becomes an earlier lab too, and a newer one.
  await page.evaluate(() => document.labPage!.lab.restart());
  await expect(terminalOf(page).screen).not.toContainText('echo two');
  await button(page, pw.openSetAside).click();
  await expect(terminalOf(page).screen).toContainText('echo unsent');
  await expect.poll(stored).toContain('unsent\r');
  await expect(page.getByText(pw.setAside)).toBeHidden();
});

test(
  'a device that was left open offers the newer work, and hears of a rename and a break',
  { tag: '@full' },
  async ({ page, browser }) => {
    const { ask, link, stored, learner } = await startClass();
    await enter(page, await link());
    await run(page, 'echo one');
    await expect.poll(stored).toContain('one\r');
    const phone = await browser.newPage();
    await enter(phone, await link());
    await terminalOf(phone).enter();
    await server.restart();
    await run(phone, 'echo two');
    await expect.poll(stored).toContain('two\r');
    await expect(page.getByText(pw.outdated)).toBeVisible();
    await expect(page.getByText('This lab is open in another tab')).toBeHidden();
    await button(page, pw.loadNewer).click();
    await expect(terminalOf(page).screen).toContainText('echo two');
    await ask('edit-learner', { learner, name: 'Ann Lee', identity: {} });
    await expect(phone.getByText('you are Ann Lee')).toBeVisible();
    await expect(phone.getByText(pw.outdated)).toBeHidden();
    await ask('act', { deed: { type: 'lesson', lesson: 'jobs' } });
    await expect(phone.getByText(w.goOn)).toBeVisible();
    await ask('act', {
      deed: { type: 'agenda', at: 0, items: [{ kind: 'pause', minutes: 5, title: { en: 'Break', ko: '휴식' } }] },
    });
    await expect(phone.getByText(pw.onBreak)).toBeVisible();
    await expect(phone.getByText(w.goOn)).toBeHidden();
    await phone.close();
  },
);

test(
  'unsent work survives a replaced link, and removing it waits for the server',
  { tag: '@full' },
  async ({ page }) => {
    const { ask, link, stored, learner } = await startClass();
    const old = await link();
    await enter(page, old);
    await terminalOf(page).enter();
    await ask('replace-link', { learner });
    await expect(page.getByText(pw.replaced)).toBeVisible();
    await run(page, 'echo unsent');
    await page.goto(old);
    await expect(page.getByText(pw.badLink.unknown)).toBeVisible();
    await page.goto(old.slice(0, -3));
    await expect(page.getByText(pw.badLink.cutOff)).toBeVisible();
    await page.getByRole('textbox', { name: w.code }).fill(await link());
    await button(page, w.join).click();
    await expect.poll(stored).toContain('unsent');

    await button(page, pw.erase).click();
    expect(await violations(page)).toEqual([]);
    const confirm = button(page, w.deleteNow);
    await page.context().setOffline(true);
    await confirm.click();
    await expect(page.getByText(pw.erasing.lost)).toBeVisible();
    await page.context().setOffline(false);
    await confirm.click();
    await expect(page.getByRole('textbox', { name: w.name })).toBeVisible();
    await expect(button(page, continueAsAnn)).toBeHidden();
    expect(JSON.stringify(await page.context().storageState({ indexedDB: true }))).not.toMatch(/token|service-modes/);
    expect(await stored()).toContain('unsent');

    await page.getByRole('textbox', { name: w.name }).fill('Ann');
    await button(page, w.join).click();
    await button(page, pw.namesake).click();
    await expect(page.getByText('you are Ann 2')).toBeVisible();
    await page.reload();
    await expect(page.getByText(pw.saveLinkFirst)).toBeVisible();
  },
);

test(
  'a teacher imports a roster, renames and merges people, and saves their links',
  { tag: '@full' },
  async ({ page }) => {
    const { code, key, link } = await startClass();
    await page.goto(addressOf(`en/board/#${code}.${key}`));
    await page.getByRole('tab', { name: 'People' }).click();
    await page.getByText(rw.importRoster, { exact: true }).click();
    // "이름,학번" and "김똠,007". The second syllable is in CP949, but not in EUC-KR.
    const buffer = Buffer.from('c0ccb8a72cc7d0b9f80ab1e88c632c303037', 'hex');
    await page.getByLabel(rw.file).setInputFiles({ name: 'roster.csv', mimeType: 'text/csv', buffer });
    await page.getByRole('combobox', { name: rw.encoding }).selectOption('euc-kr');
    await expect(page.getByText(fill(rw.found, { n: 1, added: 1 }))).toBeVisible();
    expect(await violations(page)).toEqual([]);
    await button(page, rw.importNow).click();

    await button(page, `${rw.rename.action}: 김똠`).click();
    const name = page.getByRole('dialog').getByLabel(rw.name, { exact: true });
    await name.fill('Ann');
    await name.press('Enter');
    await expect(page.getByText(rw.refused['name taken'])).toBeVisible();
    expect(await violations(page)).toEqual([]);
    await name.fill('Annie');
    await name.press('Enter');
    await expect(button(page, `${rw.rename.action}: Annie`)).toBeFocused();
    await button(page, `${rw.merge.action}: Annie`).click();
    await page.getByLabel(rw.mergeInto).selectOption('Ann');
    await button(page, rw.merge.action).click();
    await expect(page.getByRole('table', { name: fill(rw.count, { n: 1 }) })).toContainText('007');
    const [download] = await Promise.all([page.waitForEvent('download'), button(page, rw.saveLinks).click()]);
    expect(readFileSync(await download.path(), 'utf8')).toContain(`Ann,007,,${await link()}`);
  },
);

test(
  'a shift goes on from its open incident on another device, and never goes back',
  { tag: '@full' },
  async ({ page, browser }) => {
    const { ask, link, stored } = await startClass();
    const shift = '1-easy-2-11';
    await ask('act', { deed: { type: 'shift', shift } });
    await enter(page, await link());
    await button(page, shiftWords.en.begin).click();
    await run(page, 'echo first');
    await expect.poll(() => stored(`shift-${shift}-1`)).toContain('first\r');
    await page.goto('about:blank');

    const laptop = await browser.newPage();
    await enter(laptop, await link());
    await expect(terminalOf(laptop).screen).toContainText('echo first');
    const { giveUpAction } = incidentWords.en.confirm;
    await button(laptop, giveUpAction).click();
    await laptop.getByRole('dialog').getByRole('button', { name: giveUpAction }).click();
    await button(laptop, fill(shiftWords.en.next, { i: 2 })).click();
    await run(laptop, 'echo second');
    await expect.poll(() => stored(`shift-${shift}-2`)).toContain('second\r');
    await laptop.close();
    await page.goto(addressOf(`en/on-call/#shift=${shift}`));
    await expect(terminalOf(page).screen).toContainText('echo second');
  },
);
