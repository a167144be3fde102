import { createServer } from 'node:http';
import { pathToFileURL } from 'node:url';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect, type Page } from '@playwright/test';
import { violations } from '../../axe.ts';
import { EmbeddedLab, openHost, type HostSite } from '../embed-host.ts';
import { test as base } from '../fixtures.ts';

const test = base.extend<{ host: (html: string, headers?: Record<string, string>) => Promise<string> }>({
  host: async ({ page }, use) => {
    const open: HostSite[] = [];
    await use(async (html, headers) => {
      const site = await openHost(html, headers);
      open.push(site);
      await page.goto(site.address);
      return site.address;
    });
    for (const site of open) site.close();
  },
});

const lesson = '/embed/v1/en/rolling-updates/';
const frame = (baseURL: string | undefined, attributes = '', address = `${lesson}?step=update`): string =>
  `<p>Above</p><iframe ${attributes} src="${baseURL}${address}" width="720" height="420"></iframe>`;

/** The paths that the page requests from the site, without versions. */
function requestsTo(page: Page, origin: string | undefined): string[] {
  const paths: string[] = [];
  page.on('request', (request) => {
    const url = new URL(request.url());
    if (url.origin === origin) paths.push(url.pathname);
  });
  return paths;
}

function errorsOf(page: Page): string[] {
  const found: string[] = [];
  page.on('pageerror', (error) => found.push(error.message));
  page.on('console', (message) => {
    if (message.type() === 'error') found.push(message.text());
  });
  return found;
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

test('a page loads at most 15 KB for a lab that nobody has started, 4 of them for the element', () => {
  const sizeOf = (file: string): number => gzipSync(readFileSync(`dist/embed/v1/${file}`)).length;
  expect(sizeOf('embed.js')).toBeLessThan(4_000);
  for (const page of globSync('{ko,en}/**/index.html', { cwd: 'dist/embed/v1' })) {
    const html = readFileSync(`dist/embed/v1/${page}`, 'utf8');
    const own = [...html.matchAll(/(?:src|href)="[./]*\/embed\/v1\/([\w.-]+)\?/g)].map(([, file]) => file!);
    expect(own, page).toEqual(expect.arrayContaining(['frame.js', 'frame.css']));
    const all = ['embed.js', page, ...own].reduce((sum, file) => sum + sizeOf(file), 0);
    expect(all, page).toBeLessThan(15_000);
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
    lab!.frame.evaluate(() => document.activeElement?.closest('.screen') !== null);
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
  const box = (await lab!.frame.locator('.screen:not([hidden])').boundingBox())!;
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
      for (const lab of labs) await lab.start();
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
  await expect(lab!.frame.getByRole('button', { name: 'Pause' })).toBeVisible();
  expect(await lab!.rows()).toContain('kept');
});

const exercise = {
  title: 'Scale the shop',
  hosts: 2,
  minutes: 5,
  setup: ['docker service create --name shop nginx'],
  run: ['docker service ls'],
  steps: [
    {
      id: 'three',
      title: 'Three <b>tasks</b>',
      text: 'Scale it:\n\n`docker service scale shop=3`',
      checks: [['conv', 'shop', 3]],
      solution: ['docker service scale shop=3'],
    },
  ],
};
const element = (baseURL: string | undefined, inside: string, attributes = ''): string =>
  `<script src="${baseURL}/embed/v1/embed.js"></script>
  <swarm-lab ${attributes}><a href="https://example.org/">Read on</a>${inside}</swarm-lab>`;
const json = (value: string): string => `<script type="application/json">${value}</script>`;

test('a page supplies its own exercise, and receives events of what its reader does', async ({
  page,
  host,
  baseURL,
}) => {
  const html = element(baseURL, json(JSON.stringify(exercise).replaceAll('<', '\\u003c')));
  await host(`${html}<script>
    heard = [];
    for (const type of ['ready', 'size', 'step', 'check', 'complete', 'error'])
      document.querySelector('swarm-lab').addEventListener(type, ({ detail }) => heard.push([type, detail]));
  </script>`);
  const [lab] = await EmbeddedLab.all(page);
  await expect(lab!.frame.locator('#title')).toHaveText('Scale the shop');
  await expect(lab!.frame.locator('.card')).toHaveCount(2);
  await expect(lab!.frame.locator('#facts')).toContainText('about 5 min');
  // The set-up has not run yet.
  await expect(lab!.frame.locator('#poster')).not.toContainText('No tasks');
  await lab!.start();
  await lab!.expectRow(/docker service ls$/);
  await expect(lab!.frame.getByRole('heading', { name: 'Three <b>tasks</b>' })).toBeVisible();
  await lab!.frame.getByTitle('Run on swarm-manager').first().click();
  const heard = (): Promise<[string, Record<string, unknown>][]> => page.evaluate('heard');
  await expect.poll(async () => (await heard()).at(-1)).toEqual(['complete', { step: 'three', left: 0, shown: false }]);
  await expect(lab!.frame.getByText('Solved', { exact: true })).toBeInViewport();
  const types = new Set((await heard()).map(([type]) => type));
  expect([...types].sort()).toEqual(['check', 'complete', 'ready', 'size', 'step']);

  const opening = page.waitForEvent('popup');
  await lab!.frame.locator('#full').click();
  const large = await opening;
  const again = new EmbeddedLab(large, large.mainFrame());
  await expect(large.locator('#title')).toHaveText('Scale the shop');
  await again.start();
  await expect(large.locator('#full')).toBeHidden();
  await expect(large.getByRole('heading', { name: 'Three <b>tasks</b>' })).toBeVisible();
  await expect(large.locator('.checks .ok')).toHaveCount(1);
});

test('Next step keeps the reader’s cluster after a solved step, and reports no step that nobody solved', async ({
  page,
  host,
  baseURL,
}) => {
  const steps = ['one', 'two', 'three'].map((id) => ({
    id,
    title: id,
    checks: [['conv', id, 1]],
    solution: [`docker service create -d --name ${id} nginx`],
  }));
  await host(`${element(baseURL, json(JSON.stringify({ hosts: 1, steps })))}<script>
    completed = [];
    document.querySelector('swarm-lab').addEventListener('complete', ({ detail }) => completed.push(detail.step));
  </script>`);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.type(`echo mine > note; ${steps[0]!.solution[0]}`);
  await expect.poll(() => page.evaluate('completed')).toEqual(['one']);
  const next = lab!.frame.locator('.step-choice button').last();
  await next.click();
  await expect(lab!.frame.locator('.step[data-now]')).toHaveAttribute('data-step', 'two');
  await lab!.type('cat note');
  await lab!.expectRow(/^mine$/);
  expect(await page.evaluate('completed')).toEqual(['one']);
});

test('an exercise starts at the step that the page names, and an unknown step is reported', async ({
  page,
  host,
  baseURL,
}) => {
  const two = json(JSON.stringify({ hosts: 1, steps: [{ title: 'First' }, { title: 'Second' }] }));
  await host(`${element(baseURL, two, 'step="step-3"')}<script>
    document.querySelector('swarm-lab').addEventListener('error', ({ detail }) => (document.title = detail.message));
  </script>`);
  await expect(page).toHaveTitle('no step "step-3": step-1, step-2');
  const [lab] = await EmbeddedLab.all(page);
  await expect(lab!.frame.locator('#said')).toContainText('There is no step “step-3”');
  await page.evaluate(`document.querySelector('swarm-lab').goto('step-2')`);
  await lab!.start();
  await expect(lab!.frame.getByRole('heading', { name: 'Second' })).toBeVisible();
});

test('on request, a lab shows the whole lesson: commands, predictions, outputs and terms', async ({
  page,
  host,
  baseURL,
}) => {
  const errors = errorsOf(page);
  await host(element(baseURL, '', 'lesson="secrets" text="full"'));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  const step = lab!.frame.locator('.step[data-now]');
  await step.locator('dfn > a').first().click();
  await expect(step.locator('.means').first()).toBeVisible();
  await page.keyboard.press('Escape');
  // The output answers the prediction, so it appears only once the step is solved.
  const output = step.locator('.recorded pre').first();
  await step.locator('.quiz label').first().click();
  await expect(output).toBeHidden();
  await step.locator('[data-run*="secret create"]').first().click();
  await expect(lab!.frame.getByText('Solved', { exact: true })).toBeInViewport();
  await expect(output).toContainText('my_mysql_password');
  await expect(step.locator('.verdict .because')).toBeVisible();
  expect(errors).toEqual([]);
});

test('a set-up that never ends is stopped with a message', { tag: '@full' }, async ({ page, host, baseURL }) => {
  await host(element(baseURL, json(JSON.stringify({ setup: ['tail -f /dev/null'] }))));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.frame.locator('#run').click();
  await expect(lab!.frame.getByRole('alert')).toContainText('never finish');
});

test('hosts and commands can stand in attributes', { tag: '@full' }, async ({ page, host, baseURL }) => {
  await host(element(baseURL, '', 'hosts="2" run="docker service create --name web --replicas 2 nginx"'));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.expectRow(/^overall progress: 2 out of 2 tasks$/);
});

test('an exercise reaches a lab whose page comes slowly', { tag: '@full' }, async ({ page, baseURL }) => {
  // Forwards all requests, but delays the end of the frame's page.
  const slow = createServer((request, response) => {
    if (request.url === '/') return void response.end(element('', '', 'hosts="2"'));
    void fetch(`${baseURL}${request.url}`).then(async (answer) => {
      const content = Buffer.from(await answer.arrayBuffer());
      const type = answer.headers.get('content-type') ?? '';
      response.writeHead(answer.status, { 'content-type': type });
      const head = type.startsWith('text/html') ? content.indexOf('</head>') : 0;
      response.write(content.subarray(0, head));
      setTimeout(() => response.end(content.subarray(head)), head > 0 ? 2000 : 0);
    });
  });
  await new Promise<void>((resolve) => slow.listen(0, '127.0.0.1', resolve));
  await page.goto(`http://127.0.0.1:${(slow.address() as { port: number }).port}/`);
  const [lab] = await EmbeddedLab.all(page);
  await expect(lab!.frame.locator('.card')).toHaveCount(2);
  slow.close();
});

for (const [language, message] of [
  ['en', 'there is no check "convv"'],
  ['ko', '"convv" 조건은 없어요'],
])
  test(`mistakes in an exercise are named with their places: ${language}`, async ({ page, host, baseURL }) => {
    const wrong = json('{ "steps": [{ "title": "a", "checks": [["convv", "web"]] }] }');
    await host(element(baseURL, wrong, `lang="${language}"`));
    const [lab] = await EmbeddedLab.all(page);
    await lab!.frame.locator('#run').click();
    await expect(lab!.frame.locator('#said')).toContainText(`steps[0].checks[0]: ${message}`);
  });

test('an exercise of 10 MB is refused at once', async ({ page, host, baseURL }) => {
  await host(element(baseURL, json(JSON.stringify({ title: 'a'.repeat(10_000_000) }))));
  await expect(page.frameLocator('iframe').locator('#said')).toContainText('longer than 256 KB');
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
  await expect(lab!.frame.locator('.step[data-now]')).toHaveAttribute('data-step', 'drain');
  expect(await ask(`goto('label')`)).toBe('done');
  await expect(lab!.frame.locator('.step[data-now]')).toHaveAttribute('data-step', 'label');
  expect(await ask('reset()')).toBe('done');
  await expect(lab!.frame.locator('.step[data-now]')).toHaveAttribute('data-step', 'drain');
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

test('the Content-Security-Policy of docs/embedding.md lets the element work, and no more', async ({
  page,
  host,
  baseURL,
}) => {
  const [, policy = ''] =
    /```\n(Content-Security-Policy: [^\n]+)\n/.exec(readFileSync('docs/embedding.md', 'utf8')) ?? [];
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

test('a lab opens in a new window with all that was done, and asks before it replays this', async ({
  page,
  host,
  baseURL,
}) => {
  await host(frame(baseURL));
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await lab!.type('echo 안녕 > note; docker service scale -d myweb2=4');
  await lab!.expectRow(/^myweb2 scaled to 4$/);
  const opening = page.waitForEvent('popup');
  await lab!.frame.locator('#full').click();
  const large = await opening;
  await expect(large.locator('#note')).toContainText('where you left off');
  expect(large.url()).toMatch(/#lab=1[\w-]+$/);
  const again = new EmbeddedLab(large, large.mainFrame());
  await again.start();
  await again.type('clear; cat note');
  await again.expectRow(/^안녕$/);
  // The same address is a stranger's lab in any other window.
  await page.goto(large.url());
  await expect(page.locator('#note')).toContainText('someone recorded');
});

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
