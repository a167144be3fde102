import { pathToFileURL } from 'node:url';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, type Page } from '@playwright/test';
import { violations } from '../../support/axe.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { element, errorsOf, frame, lesson, test } from './host-page.ts';

/** The paths that the page requests from the site, without versions. */
function requestsTo(page: Page, origin: string | undefined): string[] {
  const paths: string[] = [];
  page.on('request', (request) => {
    const url = new URL(request.url());
    if (url.origin === origin) paths.push(url.pathname);
  });
  return paths;
}

for (const [where, attributes] of [
  ['a frame of another site', ''],
  ['a sandboxed frame', 'sandbox="allow-scripts"'],
] as const)
  test(`a lab runs in ${where}, and loads nothing before its button is pressed`, async ({ page, host, baseURL }) => {
    const errors = errorsOf(page);
    const paths = requestsTo(page, baseURL);
    await host(frame(baseURL, attributes));
    const [lab] = await EmbeddedLab.all(page);
    await expect(lab!.frame.locator('[data-poster=update]')).toContainText('myweb2.3');
    await page.waitForLoadState('networkidle');
    expect(paths).toEqual([lesson, '/embed/v1/frame.css', '/embed/v1/frame.js']);
    await lab!.start();
    await lab!.type('docker service ls --format "{{.Name}} {{.Replicas}}"');
    await lab!.expectRow(/^myweb2 3\/3$/);
    expect(errors).toEqual([]);
  });

test("if the site's worker can't load the emulator, the lab uses the embed's own copy", async ({
  page,
  host,
  baseURL,
}) => {
  const paths = requestsTo(page, baseURL);
  await page.context().route(/\/_astro\/(?!worker-)[^/]+\.js$/, (route) => route.abort());
  await host(frame(baseURL));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.type('hostname');
  await lab!.expectRow(/^swarm-manager$/);
  expect(paths).toContain('/embed/v1/emulator.js');
});

test('a page loads at most 35 KB for a lab that nobody has started, 6 of them for the element', () => {
  const sizeOf = (file: string): number => gzipSync(readFileSync(`dist/embed/v1/${file}`)).length;
  expect(sizeOf('embed.js')).toBeLessThan(6_000);
  // The folders below a lesson's hold its experiments, which have a budget of their own.
  for (const page of globSync('{ko,en}/{,*/}index.html', { cwd: 'dist/embed/v1' })) {
    const html = readFileSync(`dist/embed/v1/${page}`, 'utf8');
    const own = [...html.matchAll(/(?:src|href)="[./]*\/embed\/v1\/([\w.-]+)\?/g)].map(([, file]) => file!);
    expect(own, page).toEqual(expect.arrayContaining(['frame.js', 'frame.css']));
    const all = ['embed.js', page, ...own].reduce((sum, file) => sum + sizeOf(file), 0);
    expect(all, page).toBeLessThan(35_000);
  }
});

test('a lab runs from files', async ({ page }) => {
  const errors = errorsOf(page);
  writeFileSync(
    'test-results/stick.html',
    `<!doctype html><script src="../dist/embed/v1/embed.js"></script><swarm-lab lesson="nodes"></swarm-lab>`,
  );
  await page.goto(pathToFileURL('test-results/stick.html').href);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.type('hostname');
  await lab!.expectRow(/^swarm-manager$/);
  expect(errors).toEqual([]);
});

test('nothing moves or takes the focus by itself, and Esc then Tab leaves the terminal', async ({
  page,
  host,
  baseURL,
}) => {
  await host(`<input id="before">${frame(baseURL)}<div style="height: 3000px"></div><input id="after">`);
  await page.locator('#before').focus();
  const [lab] = await EmbeddedLab.all(page);
  await lab!.frame.locator('#run').waitFor();
  expect(await page.evaluate(() => [scrollY, document.activeElement?.id])).toEqual([0, 'before']);
  await lab!.start();
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await lab!.type('echo typed');
  await lab!.expectRow(/^typed$/);
  const inTerminal = (): Promise<boolean> =>
    lab!.frame.evaluate(() => document.activeElement?.closest('.terminal_screen') !== null);
  expect(await inTerminal()).toBe(true);
  await page.keyboard.press('Escape');
  await page.keyboard.press('Tab');
  await expect.poll(inTerminal).toBe(false);
});

test('the mouse wheel scrolls the page until the terminal has the focus', async ({ page, host, baseURL }) => {
  await host(`${frame(baseURL)}<div style="height: 3000px"></div>`);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.type('seq 200');
  await lab!.expectRow(/^200$/);
  const box = (await lab!.frame.locator('.terminal_screen:not([hidden])').boundingBox())!;
  await page.mouse.move(box.x + 50, box.y + 50);
  await page.mouse.wheel(0, -60);
  await expect.poll(async () => (await lab!.rows()).includes('200')).toBe(false);
  expect(await page.evaluate(() => scrollY)).toBe(0);
  await page.mouse.click(5, 5);
  await page.mouse.move(box.x + 50, box.y + 50);
  const before = await lab!.rows();
  await page.mouse.wheel(0, 100);
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
  expect(await lab!.rows()).toEqual(before);
});

test('three labs of one page run side by side', { tag: '@full' }, async ({ page, host, baseURL }) => {
  const element = '<swarm-lab lesson="nodes" height="360"></swarm-lab>';
  await host(`<script src="${baseURL}/embed/v1/embed.js"></script>${element.repeat(3)}`);
  await page.setViewportSize({ width: 900, height: 1400 });
  const labs = await EmbeddedLab.all(page, 3);
  for (const lab of labs) await lab.start();
  await labs[2]!.type('echo $((6*7))');
  await labs[2]!.expectRow(/^42$/);
  expect((await labs[0]!.rows()).includes('42')).toBe(false);
});

for (const [language, colorScheme, width] of [
  ['en', 'light', 1200],
  ['ko', 'dark', 390],
] as const)
  test(
    `axe finds nothing on the page with live examples, before and after they have started: ${language}`,
    { tag: '@full' },
    async ({ page }) => {
      test.slow(); // axe checks three labs, twice
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 900 });
      await page.goto(`/${language}/embed/`);
      const found = (): Promise<string[]> => violations(page, { frames: true });
      // Browsers load these frames when they are near the visible part.
      const elements = page.locator('swarm-lab');
      for (const element of await elements.all()) await element.scrollIntoViewIfNeeded();
      const labs = await EmbeddedLab.all(page, 3);
      for (const lab of labs) await lab.frame.locator('#run').waitFor();
      expect(await found()).toEqual([]);
      for (const lab of labs.slice(0, 2)) await lab.start();
      const exercise = labs[2]!;
      await exercise.frame.locator('#run').click();
      // On a phone, the exercise opens with its text, and its terminal is in another view.
      if (width < 600) {
        await exercise.frame.locator('.dock_dock').waitFor();
        expect(await found()).toEqual([]);
        await exercise.frame.locator('.phone_mbar [value=lab]').click();
      }
      await exercise.expectRow(/^root@swarm-manager:~#$/);
      expect(await found()).toEqual([]);
    },
  );

test("a lab never touches the browser's storage", async ({ page, host, baseURL }) => {
  await page.addInitScript(() => {
    const touched: string[] = [];
    Object.assign(window, { touched });
    for (const name of ['localStorage', 'sessionStorage', 'indexedDB', 'caches', 'BroadcastChannel'])
      Object.defineProperty(window, name, {
        get: () => {
          touched.push(name);
          throw new Error(`${name} is blocked`);
        },
      });
  });
  await host(frame(baseURL));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.type('echo typed');
  await lab!.expectRow(/^typed$/);
  expect(await lab!.frame.evaluate('touched')).toEqual([]);
});

test('the element follows the theme and the language of its page', async ({ page, host, baseURL }) => {
  await host(`<style>html.dark { background: #111; color: #eee }</style>
    <script src="${baseURL}/embed/v1/embed.js"></script><swarm-lab lesson="nodes"></swarm-lab>`);
  const root = page.frameLocator('iframe').locator('html');
  await expect(root).toHaveAttribute('data-theme', 'light');
  await page.evaluate(() => document.documentElement.classList.add('dark'));
  await expect(root).toHaveAttribute('data-theme', 'dark');
  await page.evaluate(() => (document.documentElement.lang = 'ko'));
  await expect(root).toHaveAttribute('lang', 'ko');
  await expect(root).toHaveAttribute('data-theme', 'dark');
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.type('echo kept');
  await lab!.expectRow(/^kept$/);
  await page.evaluate(() => (document.documentElement.lang = 'en'));
  await expect(lab!.frame.getByRole('button', { name: 'Fast-forward' })).toBeVisible();
  expect(await lab!.rows()).toContain('kept');
});

test('a page asks its lab for something and gets an answer', async ({ page, host, baseURL }) => {
  await host(element(baseURL, '', 'lesson="nodes"'));
  const [lab] = await EmbeddedLab.all(page);
  const ask = (call: string): Promise<string> =>
    page.evaluate(`document.querySelector('swarm-lab').${call}.then(() => 'done', (error) => error.message)`);
  expect(await ask(`goto('no-such-step')`)).toBe('no step "no-such-step"');
  expect(await ask(`goto('drain')`)).toBe('done');
  await expect(lab!.frame.locator('[data-poster=drain]')).toBeVisible();
  expect(await ask('run()')).toBe('done');
  await lab!.expectRow(/^root@swarm-manager:~#$/);
  await expect(lab!.frame.locator('.lesson-text_step[data-now]')).toHaveAttribute('data-step', 'drain');
  expect(await ask(`goto('label')`)).toBe('done');
  await expect(lab!.frame.locator('.lesson-text_step[data-now]')).toHaveAttribute('data-step', 'label');
  expect(await ask('reset()')).toBe('done');
  await expect(lab!.frame.locator('.lesson-text_step[data-now]')).toHaveAttribute('data-step', 'drain');
});

test('only the page that contains a lab can control it', async ({ page, host, baseURL }) => {
  // Another frame of the page tries to connect, and answers the lab in place of the element.
  const other = `<script>
    const { port1, port2 } = new MessageChannel();
    port1.postMessage({ swarmbox: 1, id: 1, type: 'run' });
    parent.frames[0].postMessage({ swarmbox: 1, type: 'connect' }, '*', [port2]);
    parent.postMessage({ swarmbox: 1, type: 'hello' }, '*');
  </script>`;
  await host(frame(baseURL));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.frame.locator('#run').waitFor();
  // This listener runs after the lab's own, which has then either taken the port or refused it.
  await lab!.frame.evaluate(() => {
    const { dataset } = document.documentElement;
    addEventListener('message', ({ ports: [port] }) => {
      if (port) dataset['port'] = port.onmessage ? 'taken' : 'refused';
    });
  });
  await page.evaluate((html) => {
    document.body.append(Object.assign(document.createElement('iframe'), { srcdoc: html }));
  }, other);
  await expect(lab!.frame.locator('html')).toHaveAttribute('data-port', 'refused');
  await expect(lab!.frame.locator('#run')).not.toHaveAttribute('aria-busy');
});

test('the Content-Security-Policy of docs/guides/embedding.md lets the element work, and no more', async ({
  page,
  host,
  baseURL,
}) => {
  const [, policy = ''] =
    /```\n(Content-Security-Policy: [^\n]+)\n/.exec(readFileSync('docs/guides/embedding.md', 'utf8')) ?? [];
  expect(policy).toContain('https://swarmbox.example');
  const errors = errorsOf(page);
  await host(element(baseURL, '', 'lesson="nodes"'), {
    'content-security-policy': policy.replace(/^[^:]+: /, '').replaceAll('https://swarmbox.example', baseURL!),
  });
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  expect(errors).toEqual([]);
});

test('where the lab cannot be shown, the link inside the element is', async ({ page, host, baseURL }) => {
  await host(element(baseURL, '', 'lesson="nodes"'), { 'content-security-policy': "frame-src 'none'" });
  await expect(page.getByRole('link', { name: 'Read on' })).toBeVisible();
});

test(
  'a lab opens in a new window with all that was done, and asks before it replays this',
  { tag: '@full' },
  async ({ page, host, baseURL }) => {
    await host(frame(baseURL));
    const [lab] = await EmbeddedLab.all(page);
    await lab!.start();
    await lab!.type('echo 안녕 > note; docker service scale -d myweb2=4');
    await lab!.expectRow(/^myweb2 scaled to 4$/);
    const opening = page.waitForEvent('popup');
    await lab!.frame.locator('#full').click();
    const large = await opening;
    await expect(large.locator('#note')).toContainText(/where you left off.*isn’t saved/);
    await expect(large.locator('[data-poster]:visible')).toHaveAttribute('data-poster', 'update');
    expect(large.url()).toMatch(/#lab=1[\w-]+$/);
    const again = new EmbeddedLab(large, large.mainFrame());
    await again.start();
    await again.type('clear; cat note');
    await again.expectRow(/^안녕$/);
    // The same address is a stranger's lab in any other window.
    await page.goto(large.url());
    await expect(page.locator('#note')).toContainText('someone recorded');
  },
);

test('a damaged lab in an address is refused with a message', async ({ page, baseURL }) => {
  for (const packed of ['1AAAA', '1q1YqLU5VslJQUg', '1%']) {
    await page.goto('about:blank');
    await page.goto(`${baseURL}${lesson}#lab=${packed}`);
    if (packed === '1%') await expect(page.locator('#note')).toHaveText('');
    else {
      await page.locator('#run').click();
      await expect(page.locator('#said')).toContainText('cannot be read');
    }
  }
});
