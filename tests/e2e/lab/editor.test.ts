import { expect, type Locator, type Page } from '@playwright/test';
import { violations } from '../../support/axe.ts';
import { composeWords } from '../../../src/ui/words/sections/compose.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { test } from '../fixtures.ts';
import { compose, HostTerminal, type Language } from '../host-terminal.ts';
import { chooseSpeed } from '../lab-menus.ts';

const words = { ko, en };

async function openPage(page: Page, language: Language, path = 'service-modes/'): Promise<HostTerminal> {
  await page.goto(`/${language}/${path}`);
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  return manager;
}

/** The lines that the editor shows. */
const text = (page: Page): Locator => page.locator('.monaco-editor .view-lines').first();
const files = (page: Page, t = en): Locator => page.getByRole('navigation', { name: t.files });

test.describe('in Korean', () => {
  const language = 'ko';
  const t = words[language];

  test('vi and nano open the editor, which saves to the host', async ({ page }) => {
    const manager = await openPage(page, language);
    await manager.run('vi stack.yml');
    const field = page.getByRole('textbox', {
      name: fill(t.editorOf, { path: '/root/stack.yml', host: 'swarm-manager' }),
    });
    await field.focus();
    await page.keyboard.type('services: {}\n');
    await expect(page.locator('.browser_editor')).toContainText(t.notSaved);
    await expect(files(page, t).getByRole('button', { name: /^stack\.yml/ })).toBeVisible();
    await page.keyboard.press('Control+s');
    await expect(page.locator('.browser_editor')).toContainText(t.savesHere);
    expect(await violations(page, { within: '#map' })).toEqual([]);
    expect(await manager.output('cat stack.yml')).toMatch(/^services: \{\}/);
    // The editor shows changes by commands without an action of the learner.
    await manager.run('echo "# more" >> stack.yml');
    await expect(text(page)).toContainText('# more');
    await manager.run('echo new > other.txt; nano other.txt');
    await expect(text(page)).toHaveText('new');
    await expect(files(page, t).getByRole('button', { name: 'stack.yml' })).toBeVisible();
    const path = page.getByRole('textbox', { name: t.editorFile, exact: true });
    await path.fill('stack.yml');
    await path.press('Enter');
    await expect(path).toHaveValue('/root/stack.yml');
    await expect(path).toBeFocused();
  });

  test('it completes, explains and checks Compose files', { tag: '@full' }, async ({ page }) => {
    const manager = await openPage(page, language);
    await manager.run("printf 'services:\\n  web:\\n    ' > stack.yml; vi stack.yml");
    await expect(text(page)).toContainText('web:');
    await page.locator('.monaco-editor textarea').first().focus();
    await page.keyboard.press('Control+End');
    await page.keyboard.type('ima');
    const list = page.locator('.suggest-widget');
    await expect(list).toContainText(composeWords[language].keys.image.split('`')[0]!);
    const cut = await list
      .locator('.monaco-list-row .label-name')
      .evaluateAll((names) =>
        names.filter((name) => name.clientHeight > name.closest('.monaco-list-row')!.clientHeight),
      );
    expect(cut).toEqual([]);
    // The second press shows the complete help of the selected item.
    await page.keyboard.press('Control+Space');
    const help = page.locator('.suggest-details .docs');
    await expect(help).toBeVisible();
    await expect(help).toContainText(composeWords[language].keys.image.split('`')[0]!);
    await page.keyboard.press('Enter');
    await page.keyboard.type('nginx\nimagee: x');
    await page.keyboard.press('Escape');
    // The message that Docker will print.
    const message = 'services.web Additional property imagee is not allowed';
    await expect(page.locator('.browser_editor .browser_wrong')).toHaveText(`4: ${message}`);
    await expect(page.locator('.squiggly-error')).toBeVisible();
    expect(await violations(page, { within: '#map' })).toEqual([]);
    await page.getByText('image', { exact: true }).hover();
    await expect(page.locator('.monaco-hover').first()).toContainText(composeWords[language].keys.image.split('`')[0]!);
    await page.keyboard.press('Control+s');
    expect(await manager.output('docker stack deploy -c stack.yml x')).toContain(message);
  });

  test('edits that are not saved are marked and not lost', { tag: '@full' }, async ({ page }) => {
    const manager = await openPage(page, language, 'stack-data/');
    await page.getByRole('tab', { name: t.editor, exact: true }).click();
    // The editor first opens the lesson's own file.
    await expect(text(page)).toContainText('image: nginx:1.25');
    await page.locator('.monaco-editor textarea').first().focus();
    await page.keyboard.type('# mine\n');
    const stackFile = files(page, t).getByRole('button', { name: 'shop.yml' });
    await expect(stackFile.getByRole('img', { name: t.notSaved })).toBeVisible();

    await manager.run('docker stack deploy -c shop.yml shop');
    await expect(page.locator('.notice_tip')).toContainText(
      fill(t.readsSaved, { path: '/root/shop.yml' }).split('`')[0]!,
    );

    await files(page, t).getByRole('button', { name: 'page.txt' }).click();
    await expect(text(page)).not.toContainText('# mine');
    await stackFile.click();
    await expect(text(page)).toContainText('# mine');

    // Leaving the page asks for a confirmation.
    const asked = page.waitForEvent('dialog');
    await page.evaluate(() => void setTimeout(() => location.reload()));
    const question = await asked;
    expect(question.type()).toBe('beforeunload');
    await question.dismiss();
    await expect(text(page)).toContainText('# mine');

    page.once('dialog', (dialog) => void dialog.accept());
    await page.getByRole('button', { name: t.discard }).click();
    await expect(text(page)).not.toContainText('# mine');
    await expect(stackFile.getByRole('img', { name: t.notSaved })).toBeHidden();
  });
});

test('Esc and then Tab leaves the editor, and Tab alone indents', { tag: '@full' }, async ({ page }) => {
  const manager = await openPage(page, 'en');
  await manager.run('vi notes.txt');
  const field = page.locator('.monaco-editor textarea').first();
  await field.focus();
  await page.keyboard.press('Tab');
  await page.keyboard.type('a?');
  await expect(text(page)).toHaveText(/^\s+a\?$/);
  await expect(page.getByRole('dialog', { name: en.shortcuts })).toBeHidden();
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect(field).not.toBeFocused();
  await expect(text(page)).toHaveText(/^\s+a\?$/);
});

test('the editor takes Hangul as it is composed, and turns dark with the page', async ({ page }) => {
  const manager = await openPage(page, 'ko');
  await manager.run('vi notes.txt');
  await page.locator('.monaco-editor textarea').first().focus();
  const devtools = await page.context().newCDPSession(page);
  await compose(devtools, ['ㅎ', '하', '한']);
  await compose(devtools, ['ㄱ', '그', '글']);
  await expect(text(page)).toHaveText('한글');
  const background = (): Promise<string> =>
    page
      .locator('.monaco-editor')
      .first()
      .evaluate((element) => getComputedStyle(element).backgroundColor);
  const light = await background();
  await page.locator('[data-theme-toggle]').click();
  await expect.poll(background).not.toBe(light);
});

test('the first step of the last lesson is solved in the editor', { tag: '@full' }, async ({ page }) => {
  const manager = await openPage(page, 'en', 'voting-app/');
  await page.locator('[data-step="write"] [data-run="vi app.yml"]').click();
  await expect(text(page)).toContainText('redis:alpine');
  await page.locator('.monaco-editor textarea').first().focus();
  const find = async (words: string): Promise<void> => {
    await page.keyboard.press('Control+f');
    await expect(page.locator('.find-widget textarea').first()).toBeFocused();
    await page.keyboard.type(words);
    await expect(page.locator('.find-widget .matchesCount')).toHaveText('1 of 1');
    await page.keyboard.press('Escape');
  };
  await find('ports: ["5432');
  await page.keyboard.press('Control+Shift+K');
  await find('networks: []');
  await page.keyboard.type('networks: [front, back]');
  await page.keyboard.press('Control+s');
  await expect(page.locator('.browser_editor')).toContainText(en.savesHere);
  await chooseSpeed(page, 100);
  await manager.run('docker stack deploy -c app.yml app');
  const goal = page.locator('[data-step="write"]').getByRole('region', { name: en.goal });
  await expect(goal).toHaveClass(/_met\b/);
});

test('a phone has a light editor', { tag: '@full' }, async ({ browser, baseURL }) => {
  const context = await browser.newContext({
    ...(baseURL === undefined ? {} : { baseURL }),
    viewport: { width: 360, height: 740 },
    hasTouch: true,
    isMobile: true,
  });
  const page = await context.newPage();
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(request.url()));
  await page.goto('/en/voting-app/');
  await page.getByRole('navigation', { name: en.views }).getByRole('button', { name: en.lab }).tap();
  await page.getByRole('tab', { name: en.editor, exact: true }).tap();
  await expect(page.locator('.cm-content')).toContainText('image: redis:alpine');
  expect(loaded.filter((url) => url.includes('CodeEditor'))).toEqual([]);
  // Long lines scroll below the line numbers.
  await expect(page.locator('.cm-gutters')).not.toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  expect(await violations(page, { within: '#map' })).toEqual([]);
  await context.close();
});

test(
  'a dropped file reaches the host as text, or is refused with the name of its encoding',
  { tag: '@full' },
  async ({ page }) => {
    const manager = await openPage(page, 'en');
    await manager.run('vi other.txt');
    const drop = async (name: string, bytes: readonly number[]): Promise<void> => {
      const transfer = await page.evaluateHandle(
        ([file, content]) => {
          const made = new DataTransfer();
          made.items.add(new File([new Uint8Array(content)], file));
          return made;
        },
        [name, [...bytes]] as const,
      );
      await page.locator('.browser_editor .browser_file-area').dispatchEvent('drop', { dataTransfer: transfer });
    };
    await drop('notes.txt', [0xff, 0xfe, 0x74, 0xc7, 0x84, 0xb9, 0x0a, 0]);
    await expect(text(page)).toHaveText('이름');
    expect(await manager.output('cat notes.txt')).toBe('이름');
    await drop('old.txt', [0xc0, 0xcc, 0xb8, 0xa7, 0xc0, 0xba, 0x20, 0xb0, 0xaa]);
    await expect(page.locator('.browser_editor')).toContainText(
      "old.txt doesn't look like a text file. Save it as UTF-8",
    );
  },
);
