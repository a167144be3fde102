import { globSync, readdirSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { parse } from 'node-html-parser';
import { parseSync } from 'rolldown/utils';
import { violations } from '../../support/axe.ts';
import { common as en } from '../../../src/ui/words/en/index.ts';
import { common as ko } from '../../../src/ui/words/ko/index.ts';
import { homeWords } from '../../../src/ui/words/sections/home.ts';
import { test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';

const screens = { desktop: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } };

/** Waits until the page's lab shows a prompt, which is the last thing that a page loads by itself. */
async function settled(page: Page): Promise<void> {
  await expect.poll(() => new HostTerminal(page, 'swarm-manager').text()).toContain('root@swarm-manager');
}

// every-page.test.ts has each page in both languages.
for (const [name, path, language] of [
  ['home', '', 'en'],
  ['lesson', 'service-modes/', 'ko'],
] as const)
  test(
    `a page has no errors, requests nothing elsewhere, and axe finds nothing on any screen: ${name}, ${language}`,
    { tag: name === 'home' ? '@full' : [] },
    async ({ page, context, baseURL }) => {
      const elsewhere: string[] = [];
      const failures: string[] = [];
      context.on('request', (request) => {
        const { origin, protocol } = new URL(request.url());
        if (origin !== baseURL && !['data:', 'blob:'].includes(protocol)) elsewhere.push(request.url());
      });
      page.on('pageerror', (error) => failures.push(error.message));
      page.on('console', (message) => {
        if (message.type() === 'error') failures.push(message.text());
      });
      page.on('response', (response) => {
        if (response.status() >= 400) failures.push(`${response.status()} ${response.url()}`);
      });
      await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
      await page.setViewportSize(screens.desktop);
      await page.goto(`/${language}/${path}`);
      const root = page.locator('html');
      await expect(root).toHaveAttribute('data-theme', 'dark');
      if (name === 'home') await page.getByRole('button', { name: homeWords[language].demo.openTerminal }).click();
      const terminal = new HostTerminal(page, 'swarm-manager');
      await terminal.enter();
      await terminal.run(
        'docker service create --help > /dev/null; docker node ls; seq 3 | sed s/2/x/ | awk "{print}"',
      );
      expect({ elsewhere, failures }).toEqual({ elsewhere: [], failures: [] });

      const inBothThemes = async (): Promise<void> => {
        for (const [theme, rules] of [['dark'], ['light', ['color-contrast']]] as const) {
          await root.evaluate((html, name) => html.setAttribute('data-theme', name), theme);
          expect(await violations(page, { rules })).toEqual([]);
        }
      };
      await inBothThemes();
      await page.setViewportSize(screens.phone);
      if (name === 'home') return inBothThemes();
      const views = page.getByRole('navigation', { name: { ko, en }[language].views });
      for (const view of ['lab', 'text'] as const) {
        await views.getByRole('button', { name: { ko, en }[language][view] }).click();
        await inBothThemes();
      }
    },
  );

for (const [preferred, shown] of [
  ['ko-KR', 'ko'],
  ['fr-FR', 'en'],
] as const)
  test(`the first address leads to the language of the browser: ${preferred}`, async ({ browser, baseURL }) => {
    const page = await browser.newPage({ locale: preferred, baseURL: baseURL! });
    await page.goto('/');
    await expect(page).toHaveURL(`/${shown}/`);
    await page.close();
  });

test('the first address leads to the language chosen last', async ({ page }) => {
  await page.goto('/en/glossary/');
  await page.getByRole('link', { name: en.toOtherLabel }).click();
  await expect(page).toHaveURL('/ko/glossary/');
  await page.goto('/');
  await expect(page).toHaveURL('/ko/');
});

test('without scripts the first address has links to both languages', async ({ browser, baseURL }) => {
  const page = await browser.newPage({ javaScriptEnabled: false, baseURL: baseURL! });
  for (const [name, path] of [
    ['한국어', '/ko/'],
    ['English', '/en/'],
  ] as const) {
    await page.goto('/');
    await page.getByRole('link', { name }).click();
    await expect(page).toHaveURL(path);
  }
  await page.close();
});

test('the language switch opens the same page at the same step', async ({ page }) => {
  await page.goto('/ko/service-modes/');
  await page.getByRole('link', { name: ko.toOtherLabel }).click();
  await expect(page).toHaveURL(/\/en\/service-modes\/#replicated$/);
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
});

test('the terminal does not take the focus; Enter enters it, Esc and Tab leave it', async ({ page }) => {
  await page.goto('/en/service-modes/');
  await settled(page);
  const frame = page.locator('.terminal_screen[data-host="swarm-manager"]');
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('BODY');
  await frame.focus();
  await page.keyboard.press('Enter');
  await page.keyboard.type('echo typed');
  await page.keyboard.press('Enter');
  await expect.poll(() => new HostTerminal(page, 'swarm-manager').rows()).toContain('typed');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect.poll(() => page.evaluate(() => document.activeElement?.closest('.terminal_screen') === null)).toBe(true);
});

test(
  'the list of what is emulated can be unfolded and filtered, and axe finds nothing',
  { tag: '@full' },
  async ({ page }) => {
    await page.setViewportSize(screens.phone);
    await page.goto('/ko/');
    await page.locator('footer.footer_site').getByRole('link', { name: ko.emulated }).click();
    const commands = page.locator('.emulated_family tbody th code:visible');
    await expect(commands).toHaveCount(0);
    await page.getByRole('navigation', { name: ko.contents }).getByText('docker node').click();
    await expect(commands.first()).toHaveText('docker node demote');
    expect(await violations(page)).toEqual([]);
    await page.getByRole('searchbox').fill('service --replicas');
    await expect(commands).toHaveText(['docker service create', 'docker service update']);
    await page.getByRole('searchbox').fill('');
    await page.getByRole('checkbox').check();
    await expect(commands.filter({ hasText: 'docker scout' })).toHaveCount(1);
    await expect(commands.filter({ hasText: 'docker service create' })).toHaveCount(0);
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
  },
);

test('the front page marks lessons that are begun, and resumes them', async ({ page }) => {
  await page.addInitScript(() =>
    localStorage.setItem('swarmbox:progress:first-swarm', '{"steps":{"one-server":"solved","outage":"begun"}}'),
  );
  await page.goto('/en/');
  const resume = page.getByRole('link', { name: 'Resume lesson 1, step 2' });
  await expect(resume).toHaveAttribute('href', /\/en\/first-swarm\/$/);
  await expect(page.locator('.front-page_part .front-page_begun')).toContainText('Resume 1/8');
});

test('no script imports the entry file of the worker: WebKit would run it twice', () => {
  const scripts = readdirSync('dist/_astro').filter((name) => name.endsWith('.js'));
  const entries = scripts.filter((name) => name.startsWith('worker-'));
  expect(entries).toHaveLength(1);
  const imports = new RegExp(`(?:from|import)\\s*\\(?\\s*["'\`]\\./${entries[0]!.replaceAll('.', '\\.')}`);
  expect(scripts.filter((name) => imports.test(readFileSync(`dist/_astro/${name}`, 'utf8')))).toEqual([]);
});

/** The direct imports of each script, which hundreds of pages share. */
const directImports = new Map<string, string[]>();

/** A script's imports, and theirs. */
const importsOf = (name: string, found = new Set<string>()): Set<string> => {
  if (!directImports.has(name)) {
    const { staticImports } = parseSync(name, readFileSync(`dist/_astro/${name}`, 'utf8')).module;
    directImports.set(
      name,
      staticImports.map(({ moduleRequest }) => basename(moduleRequest.value)),
    );
  }
  for (const next of directImports.get(name)!) if (!found.has(next)) importsOf(next, found.add(next));
  return found;
};

/** A page with only the elements that load scripts, which is much quicker to parse. */
function loadersOf(file: string): ReturnType<typeof parse> {
  const tags = readFileSync(file, 'utf8').match(/<script\b[^]*?<\/script>|<\/?(head|link|astro-island)\b[^>]*>/g);
  return parse(tags?.join('') ?? '');
}

test('pages without a lab do not load its scripts', () => {
  // Only the lab's code has the name of the channel between tabs.
  const labCode = globSync('*.js', { cwd: 'dist/_astro' }).filter((name) =>
    readFileSync(`dist/_astro/${name}`, 'utf8').includes('swarmbox:labs'),
  );
  expect(labCode).toHaveLength(1);
  const wrong = globSync('dist/**/*.html').flatMap((file) => {
    const page = loadersOf(file);
    if (page.querySelector('#lab-page')) return [];
    const scripts = page
      .querySelectorAll('script[type="module"][src]')
      .map((each) => basename(each.getAttribute('src')!));
    return scripts
      .filter((name) => [...importsOf(name)].some((other) => labCode.includes(other)))
      .map((name) => [file, name]);
  });
  expect(wrong).toEqual([]);
});

test('a page with a lab preloads exactly what its first script, its lesson and its first components import', () => {
  const known = new Map<string, string[]>();
  let labs = 0;
  for (const file of globSync('dist/**/*.html')) {
    const page = loadersOf(file);
    const preloaded = page.querySelectorAll('head link[rel="modulepreload"]').map((link) => link.getAttribute('href')!);
    const scripts = page
      .querySelectorAll('head script[type="module"][src]')
      .map((script) => script.getAttribute('src')!);
    if (!page.querySelector('#lab-page[data-worker]')) {
      expect(preloaded, file).toEqual([]);
      continue;
    }
    labs++;
    expect(scripts, file).toHaveLength(1);
    const first = basename(scripts[0]!);
    if (!known.has(first)) known.set(first, [...importsOf(first)].sort());
    const names = preloaded.map((path) => basename(path));
    const components = page
      .querySelectorAll('astro-island[client="load"]')
      .flatMap((island) => ['renderer-url', 'component-url'].map((name) => basename(island.getAttribute(name)!)));
    for (const name of components) if (!known.has(name)) known.set(name, [name, ...importsOf(name)]);
    const own = [first, ...components].flatMap((name) => known.get(name)!);
    const [lesson] = names.filter((name) => !own.includes(name));
    const config = JSON.parse(page.querySelector('#lab-page')!.rawText) as object;
    expect(lesson !== undefined, file).toBe('lesson' in config);
    const needed = new Set([...own, ...(lesson === undefined ? [] : [lesson, ...importsOf(lesson)])]);
    expect(names.sort(), file).toEqual([...needed].sort());
  }
  expect(labs).toBeGreaterThan(0);
});

test("a lesson's prompt waits for only a few scripts", { tag: '@smoke' }, () => {
  const preloaded = parse(readFileSync('dist/ko/service-modes/index.html', 'utf8'))
    .querySelectorAll('head link[rel="modulepreload"]')
    .map((link) => basename(link.getAttribute('href')!));
  expect(preloaded.length, `Group these in page-chunks.ts: ${preloaded.join(', ')}`).toBeLessThanOrEqual(6);
});

test("no page waits for Monaco's styles", () => {
  const files = globSync('dist/_astro/*.{css,js}').filter((file) =>
    readFileSync(file, 'utf8').includes('.monaco-editor{'),
  );
  expect(files).toEqual([expect.stringMatching(/CodeEditor\..*\.js$/)]);
});

test('code in the words of a page is shown as code, never as backticks', () => {
  const hidden = /<(script|style|pre|code)\b[^>]*>[\s\S]*?<\/\1>|<astro-island[^>]*>|\sdata-(?:copy|items)="[^"]*"/g;
  const found = globSync('dist/{ko,en}/**/*.html').filter((file) =>
    readFileSync(file, 'utf8').replaceAll(hidden, '').includes('`'),
  );
  expect(found).toEqual([]);
});

test('the field for commands on a phone shows two dashes as two, without a ligature', async ({ page }) => {
  await page.setViewportSize(screens.phone);
  await page.goto('/en/first-swarm/');
  await expect(page.locator('.typing_phone-input input').first()).toHaveCSS('font-variant-ligatures', 'no-contextual');
});
