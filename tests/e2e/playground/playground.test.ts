import { expect } from '@playwright/test';
import { createLab, headerOf, runCommand, topologyOf } from '../../../src/lab/index.ts';
import { fromText } from '../../../src/sharing/index.ts';
import { twinLine } from '../../../src/twin/index.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { denseMapWords } from '../../../src/ui/words/sections/dense-map.ts';
import { secretWords } from '../../../src/ui/words/sections/secret.ts';
import { sharingWords } from '../../../src/ui/words/sections/sharing.ts';
import { playgroundWords } from '../../../src/features/playground/words/index.ts';
import { rehearsalWords } from '../../../src/features/rehearsal/words/index.ts';
import { violations } from '../../support/axe.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { importErrorWords } from '../../../src/ui/words/sections/import-error.ts';

const w = playgroundWords.en;
/** The starting point that opens fastest. */
const emptyLab = '/en/lab/?lab=T3';

test('a lab of one’s own has a name, and is found again after a reload, Back, and under a new name', async ({
  page,
}) => {
  await page.goto(emptyLab);
  await page.getByRole('button', { name: fill(w.more, { what: w.workers }) }).click();
  // A typed number counts at once. At the blur, the note that it brings would move the button under a click.
  const managers = page.getByRole('spinbutton', { name: w.managers });
  const usual = await managers.inputValue();
  await managers.fill('2');
  await expect(page.getByText(w.evenManagers)).toBeVisible();
  await managers.fill(usual);
  await page.getByLabel(w.app).selectOption('shop');
  await page.getByLabel(w.name, { exact: true }).fill('Shop & Söhne');
  await page.getByRole('button', { name: w.start }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Shop & Söhne');
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  expect(await manager.output("docker service ls --format '{{.Name}} {{.Replicas}}'")).toContain('shop_web 4/4');
  await manager.run('echo mine > note');

  await page.reload();
  await manager.enter();
  expect(await manager.output('cat note; docker node ls -q | wc -l')).toBe('mine\n6');

  await page.goBack();
  await page.getByRole('button', { name: `${w.rename}: Shop & Söhne` }).click();
  await page.getByLabel(fill(w.newName, { name: 'Shop & Söhne' })).fill('Second shop');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: w.savedLabs })).toBeFocused();
  expect(await violations(page)).toEqual([]);
  await page.getByTitle(fill(w.open, { name: 'Second shop' })).click();
  await manager.enter();
  expect(await manager.output('cat note')).toBe('mine');
  await page.getByRole('button', { name: `${w.delete}: Second shop` }).click();
  await page.getByRole('button', { name: w.delete, exact: true }).click();
  await expect(page).toHaveURL(/\/lab\/$/);
  await manager.expectPrompt();
  // Neither the deleted lab nor the example, which nobody has touched, is saved.
  await expect(page.getByRole('heading', { name: w.savedLabs })).toBeHidden();
});

test('the example is drawn and takes typing before its emulator has arrived', async ({ page }) => {
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  await page.context().route('**/emulator-*.js', (route) => released.then(() => route.continue()));
  await page.goto('/en/lab/', { waitUntil: 'commit' });
  await expect(page.locator('.diagram_diagram[data-diagram="replicas"]')).toContainText('shop_web');
  await page.locator('#screens').click();
  await page.keyboard.type('echo $((6 * 7))\n');
  await expect(page.locator('.terminal_preparing .terminal_keys')).toContainText('echo');
  release();
  await expect.poll(() => new HostTerminal(page, 'swarm-manager').text()).toMatch(/^42$/m);
});

test(
  'the example runs on arrival, and gets another host and an image of one’s own',
  { tag: '@full' },
  async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto('/en/lab/');
    await page.getByRole('button', { name: 'docker stack ps shop' }).click();
    const manager = new HostTerminal(page, 'swarm-manager');
    await expect.poll(() => manager.text()).toMatch(/shop_web\.4 .* Running/);

    const added = new HostTerminal(page, 'swarm-worker3');
    await page.getByRole('button', { name: w.addHost }).click();
    await added.expectPrompt();
    const join = page.getByRole('button', { name: /docker swarm join/ });
    await expect(join).toBeVisible();
    await page.getByRole('button', { name: `${en.undo}: added swarm-worker3` }).click();
    await expect(join).toBeHidden();
    await expect(page.getByRole('tab', { name: added.host })).toBeHidden();
    await expect(manager.screen).toBeVisible();
    await page.getByRole('button', { name: w.addHost }).click();
    await added.expectPrompt();
    await join.click();
    await expect.poll(() => added.text()).toContain('joined a swarm as a worker');

    await page.getByRole('button', { name: w.addImage }).click();
    const image = page.getByRole('textbox', { name: w.image, exact: true });
    await image.fill('Team/App');
    await image.press('Enter');
    await expect(image).toHaveAccessibleDescription(w.invalidImage);
    await image.fill('team/app:v2');
    await page.getByLabel(w.behavior).selectOption('crashes');
    await image.press('Enter');

    // The lab is in the list now, and can be renamed while it's open.
    await page.getByRole('button', { name: `${w.rename}: Shop` }).click();
    await page.getByLabel(fill(w.newName, { name: 'Shop' })).fill('Mine');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('Mine');
    await expect(page.getByRole('link').and(page.getByTitle(/^Open /))).toHaveCount(1);
    await page.getByRole('link', { name: en.skipTerminal }).press('Enter');
    await expect(added.screen).toBeFocused();
    await added.enter();
    expect(await added.output('docker run team/app:v2 &>/dev/null; echo $?')).toBe('1');
  },
);

test(
  'an unsaved stack file can be rehearsed, and Share makes no link once its password is saved',
  { tag: '@full' },
  async ({ page }) => {
    await page.goto('/en/lab/');
    await new HostTerminal(page, 'swarm-manager').expectPrompt();
    await page.getByRole('tab', { name: en.editor }).click();
    await page.locator('.browser_editor .browser_files').getByRole('button', { name: 'shop.yml' }).click();
    await page.locator('.view-line', { hasText: 'services:' }).click();
    await page.keyboard.press('End');
    await page.keyboard.insertText(' # TOKEN=hunter2');
    const opening = page.waitForEvent('popup');
    await page.getByRole('link', { name: w.rehearseFile }).press('Enter');
    const rehearsal = await opening;
    await expect(rehearsal.getByRole('tab', { selected: true })).toContainText('shop.yml');
    await expect(rehearsal.getByRole('tabpanel')).toContainText('services: # TOKEN=hunter2');
    await rehearsal.close();

    await page.locator('.browser_editor').getByRole('button', { name: en.save }).first().click();
    await expect(page.getByRole('button', { name: en.discard })).toBeHidden();
    await page.getByRole('button', { name: en.labMenu }).click();
    await page.getByRole('button', { name: en.shareLab }).click();
    const warning = page.getByRole('dialog').getByRole('alert');
    await expect(warning.getByRole('listitem')).toHaveText(
      'In /root/shop.yml on swarm-manager: services: # TOKEN=hunter2',
    );
    const link = page.getByRole('dialog').getByRole('textbox');
    await expect(link).toBeHidden();
    const isInLink = async (): Promise<boolean> => {
      await expect(link).toHaveValue(/#1/);
      return JSON.stringify(await fromText((await link.inputValue()).split('#')[1]!)).includes('hunter2');
    };
    await page.getByRole('radio', { name: secretWords.en.confirm }).check();
    expect(await isInLink()).toBe(true);
    await page.getByRole('radio', { name: secretWords.en.cut }).check();
    expect(await isInLink()).toBe(false);
    await page.getByRole('combobox', { name: sharingWords.en.upTo }).selectOption({ index: 1 });
    await expect(warning).toBeHidden();
  },
);

test('a link shows its stack file, and deploys it when the visitor agrees', { tag: '@full' }, async ({ page }) => {
  const file = 'services:\n  web:\n    image: nginx:1.25\n';
  await page.goto(emptyLab);
  await page.getByRole('button', { name: w.importButton }).click();
  await page.getByLabel(w.importField).fill(file);
  await page.getByRole('link', { name: w.rehearseIt }).click();
  const { export: saving, link: linking } = rehearsalWords.en;
  await page.getByRole('button', { name: saving.button }).click({ timeout: 120_000 });
  await page.getByRole('button', { name: saving.link.title }).click();
  const link = await page.getByRole('textbox', { name: linking.link, exact: true }).inputValue();
  await expect(page.getByRole('textbox', { name: linking.markdown })).toHaveValue(`[${linking.text}](${link})`);
  expect(await violations(page, { within: 'dialog' })).toEqual([]);

  await page.goto(link);
  await expect(page.getByRole('figure')).toContainText('image: nginx:1.25');
  await page.getByRole('button', { name: w.deploy }).click();
  await expect.poll(() => new HostTerminal(page, 'swarm-manager').text()).toContain('Creating service stack_web');
  await expect(page.getByText(fill(w.hostsTitle, { engine: 29 }))).toBeVisible();
  await page.getByRole('button', { name: w.save }).click();
  await expect(page).toHaveURL(/\?lab=stack$/);
});

test('a swarm’s description becomes a copy of it, on a phone too', { tag: '@full' }, async ({ page }) => {
  const lab = createLab(headerOf(topologyOf({ nodes: 4, managers: 3, swarm: true }), 'original'));
  const run = async (line: string): Promise<string> => (await runCommand(lab, 'swarm-manager', line)).stdout;
  await run('docker service create -q --name web --replicas 4 -e TOKEN=hunter2 -p 80 nginx:1.25');
  const described = await run(twinLine);

  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(emptyLab);
  await page.getByRole('button', { name: w.panelTab, exact: true }).click();
  await page.getByRole('button', { name: w.importButton }).click();
  const field = page.getByLabel(w.importField);
  await field.fill('docker: command not found');
  await expect(page.getByText(importErrorWords.en.empty)).toBeVisible();
  // `fill` would insert the thousands of lines one by one, which pasting doesn't.
  await field.evaluate((area: HTMLTextAreaElement, text) => {
    area.value = text;
    area.dispatchEvent(new InputEvent('input', { bubbles: true }));
  }, described);
  await expect(page.getByRole('list', { name: w.differences })).toContainText('1 variable, 0 configs');
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.getByRole('button', { name: w.startImport }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(w.importedName);
  await expect(page.getByText(fill(w.asInYours, { n: 1, total: 1 }))).toBeVisible();
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  expect(await manager.output('docker service ls')).toBe((await run('docker service ls')).trimEnd());
});

test(
  'with thirty hosts, every failing task is in view, and one key leads to each',
  { tag: '@full' },
  async ({ page }) => {
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto(emptyLab);
    await page.getByRole('spinbutton', { name: w.managers }).fill('7');
    await page.getByRole('spinbutton', { name: w.workers }).fill('23');
    await page.getByRole('button', { name: w.start }).click();
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(w.defaultName);
    const manager = new HostTerminal(page, 'swarm-manager');
    await manager.enter();
    await manager.run('docker service create -d --name web --replicas 294 nginx:1.25');
    await manager.run('docker service create -d --name bad --replicas 6 --restart-delay 1h alpine:3.19 false');
    const problems = page.locator('[data-problem]');
    await expect(problems).toHaveCount(6, labTime);
    for (const each of await problems.all()) await expect(each).toBeInViewport({ ratio: 1 });
    await page.getByRole('button', { name: fill(denseMapWords.en.problems, { n: 6 }) }).click();
    await expect(problems.nth(0)).toBeFocused();
    await page.keyboard.press('n');
    await expect(problems.nth(1)).toBeFocused();

    const stateOnly = page.getByRole('button', { name: denseMapWords.en.stateOnly });
    await stateOnly.click();
    await expect(page.locator('.dense-map_tile .dense-map_task .status_st-running').first()).toBeVisible();
    await expect(page.locator('.dense-map_tile .status_hexg')).toHaveCount(0);
    await expect(problems).toHaveCount(6);
    await stateOnly.click();

    expect(await violations(page)).toEqual([]);
  },
);

test('a lab that is renamed in another tab stays one lab', { tag: '@full' }, async ({ page, context }) => {
  await page.goto(emptyLab);
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  await manager.run('echo one > note');
  const saved = '.workbench_saved-labs li';
  await expect(page.locator(saved)).toHaveCount(1);
  const other = await context.newPage();
  await other.goto('/en/lab/');
  await other.locator(saved).getByRole('button', { name: w.rename }).click();
  await other.locator(saved).getByRole('textbox').fill('Mine');
  await other.keyboard.press('Enter');
  await expect(page).toHaveURL(/\?lab=Mine$/);
  await page.bringToFront();
  await manager.run('echo two >> note');
  await page.reload();
  await manager.enter();
  expect(await manager.output('cat note | xargs')).toBe('one two');
  await expect(page.locator(saved)).toHaveCount(1);
});
