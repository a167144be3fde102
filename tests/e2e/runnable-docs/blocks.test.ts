import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import AxeBuilder from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { errorsOf, test } from '../embed/host-page.ts';
import { labTime } from '../fixtures.ts';
import { code, docs, DocsPage } from './docs-site.ts';

const join =
  '$ docker swarm join \\\n  --token SWMTKN-1-49nj1cmql0jkz5s954yi3oex3-8vxv8rssmk743ojn \\\n  10.1.2.3:2377';

test('a page loads 16 kB at most and nothing moves, until its blocks build a swarm that outlasts the page', async ({
  page,
  host,
  baseURL,
}) => {
  const [errors, loaded] = [errorsOf(page), [] as string[]];
  page.on('request', (request) => request.url().startsWith(baseURL!) && loaded.push(new URL(request.url()).pathname));
  let release = (): void => undefined;
  const held = new Promise<void>((resolve) => (release = resolve));
  await page.route('**/blocks.js', (route) => held.then(() => route.continue()));
  const content = [
    code('$ docker swarm init --advertise-addr <MANAGER-IP>\nSwarm initialized: …'),
    code('ID   HOSTNAME'),
    code(join),
    `<p>Save this as <code>a.yml</code>:</p>${code('services: {}')}`,
    `<!-- swarmbox skip -->${code('$ reboot')}`,
    code('$ cat a.yml\n$ docker node ls --format "{{.Hostname}} {{.Status}}"'),
  ];
  const opened = host(docs(baseURL, content.join('')));
  const reader = new DocsPage(page);
  await page.locator('pre').last().waitFor();
  const before = await reader.layout();
  release();
  await opened;
  await expect(page.locator('swarm-run button')).toHaveText(['Run', 'Run', 'Save', 'Run']);
  expect(await reader.layout()).toBe(before);
  expect(await page.locator('pre').first().innerText()).not.toContain('Run');
  expect(loaded.reduce((sum, path) => sum + gzipSync(readFileSync(`dist${path}`)).length, 0)).toBeLessThan(16_000);

  await reader.run(0, 'Ran on manager1');
  await expect(reader.dock.locator('.dock-lab_replacement')).toHaveText('<MANAGER-IP> → 10.1.2.3');
  await reader.run(1, 'Ran on worker1');
  await reader.run(2, 'Saved on manager1');
  expect((await new AxeBuilder({ page }).analyze()).violations).toEqual([]);
  await expect.poll(() => page.evaluate(() => JSON.stringify(sessionStorage).match(/"block /g)?.length)).toBe(3);

  await page.reload();
  await expect(reader.button(1)).toContainText('Ran on worker1');
  await reader.run(3);
  await reader.expectRow('services: {}');
  await reader.expectRow('worker1 Ready');
  const [block, dock] = [
    await page.locator('pre').last().boundingBox(),
    await page.locator('swarm-dock section').boundingBox(),
  ];
  expect(block!.y + block!.height).toBeLessThan(dock!.y);
  expect(errors).toEqual([]);
});

test('commands queue behind a busy terminal, and a placeholder waits for the reader', async ({
  page,
  host,
  baseURL,
}) => {
  await host(
    docs(
      baseURL,
      [
        code('$ sleep 600'),
        code('$ echo second'),
        code('$ echo <NAME> came\n$ echo <NAME> left'),
        code('$ echo <NAME> is back'),
      ].join(''),
    ),
  );
  const reader = new DocsPage(page);
  await reader.run(0, 'Stop');
  await reader.run(1, 'Waiting');
  await reader.expectRow('root@manager1:~# sleep 600');
  expect((await reader.rows()).join()).not.toContain('second');
  await reader.run(0, /^Run$/);
  await reader.expectRow('second');

  await reader.run(2, 'Stop');
  await reader.expectRow('root@manager1:~# echo <NAME> came');
  await expect(reader.dock.locator('.terminal_screen:not([hidden]) textarea')).toBeFocused();
  await page.keyboard.type('Kim\n');
  await reader.expectRow('Kim came');
  await reader.expectRow('Kim left');
  await expect(reader.button(2)).toContainText('Ran on');

  await reader.run(3, 'Stop');
  await expect(reader.dock.getByLabel('<NAME>')).toHaveValue('Kim');
  await reader.dock.getByRole('button', { name: 'Run', exact: true }).click();
  await reader.expectRow('Kim is back');
  await expect(reader.button(3)).toContainText('Ran on');
  await reader.dock.locator('.terminal_screen:not([hidden])').click();
  await page.keyboard.type('sleep 600\n');

  await reader.run(1, 'Stop');
  await reader.dock.getByRole('button', { name: 'Press Ctrl+C' }).click();
  await expect(reader.button(1)).toContainText('Ran on');
});

test('someone who starts in the middle is offered the blocks above, by keyboard alone', async ({
  page,
  host,
  baseURL,
}) => {
  const content = [
    'docker service create --name web nginx',
    'docker service logs -f web',
    'docker service ps <ID>',
    'docker service rm web',
  ];
  await host(docs(baseURL, content.map((line) => code(line)).join('')));
  const reader = new DocsPage(page);
  await reader.button(3).press('Enter');
  await expect(reader.dock.getByRole('button', { name: 'Run 3 blocks above first' })).toBeFocused(labTime);
  await page.keyboard.press('Enter');
  await expect(reader.button(3)).toContainText('Ran on manager1', labTime);
  await expect(reader.button(3)).toBeFocused();
  await expect(reader.button(2)).toHaveText('Run');

  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(reader.dock.locator('.terminal_screen:not([hidden]) textarea')).toBeFocused();
  for (const key of ['Escape', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(reader.button(3)).toBeFocused();
});

test('the dock says when a command needs the reader', { tag: '@full' }, async ({ page, host, baseURL }) => {
  const lines = ['docker service ps shop', 'docker system prune', 'watch date', 'echo next'];
  await host(docs(baseURL, lines.map((line) => code(`$ ${line}`)).join('')));
  const reader = new DocsPage(page);
  await reader.button(0).press('Enter');
  await expect(reader.dock.getByText('continues an earlier one')).toBeVisible(labTime);
  await expect(reader.button(0)).toBeFocused();

  await reader.button(1).dblclick();
  await expect(reader.dock.locator('.terminal_screen:not([hidden]) textarea')).toBeFocused();
  await page.keyboard.type('y\n');
  await reader.expectRow('Total reclaimed space: 0B');

  await reader.run(2, 'Stop');
  await reader.run(3, 'Waiting');
  await reader.dock.getByRole('button', { name: 'Press Ctrl+C' }).click();
  await reader.expectRow('next');

  await reader.run(2, 'Stop');
  await page.keyboard.press('Control+c');
  await expect(reader.button(2)).toHaveText(/^Run$|Ran on/);
});

test('the reader chooses hosts, undoes, hides and resizes', { tag: '@full' }, async ({ page, host, baseURL }) => {
  const content = code('$ hostname') + code('$ hostname -i', 'data-swarmbox="host=db"') + code('$ id', 'class="other"');
  await host(docs(baseURL, content, 'blocks="pre:not(.other)" hosts="web=172.20.0.5 db"'));
  const reader = new DocsPage(page);
  await reader.run(0, 'Ran on web');
  await expect(page.locator('swarm-run')).toHaveCount(2);
  await reader.run(1, 'Ran on db');
  await reader.expectRow('172.20.0.6');
  await page.getByLabel('Host for this block').first().selectOption('db');
  await reader.run(0, 'Ran on db');
  await reader.dock.getByRole('button', { name: /^Undo/ }).click();
  await expect(reader.button(0)).toContainText('Ran on web');

  await reader.dock.locator('.terminal_screen:not([hidden])').click();
  await page.keyboard.type('ssh web\n');
  await reader.expectRow('root@web:~#');
  await page.keyboard.type('half a line');
  await reader.expectRow('root@web:~# half a line');
  await reader.run(0, 'Ran on web');
  await reader.expectRow('root@web:~# half a line^C');

  await page.getByRole('separator').press('ArrowUp');
  expect((await page.locator('swarm-dock iframe').boundingBox())!.height).toBe(364);
  await reader.dock.getByRole('button', { name: 'Start over' }).click();
  await expect(reader.button(1)).toHaveText('Run');
  await reader.dock.getByRole('button', { name: 'Hide' }).click();
  const show = page.getByRole('button', { name: 'Show the terminal' });
  await expect(show).toBeVisible();
  await page.reload();
  await show.click();
  await reader.expectRow('root@web:~#');
});

test('the dock follows client-side navigation and the theme', { tag: '@full' }, async ({ page, host, baseURL }) => {
  await host(docs(baseURL, code('$ export A=kept')));
  const reader = new DocsPage(page);
  const goTo = (path: string, html: string): Promise<void> =>
    page.evaluate(
      ([address, content]) => {
        history.pushState(null, '', address);
        document.querySelector('main')!.innerHTML = content!;
      },
      [path, html],
    );
  await reader.run(0);
  await goTo('/plain', code('$ id'));
  await expect(page.locator('swarm-dock section')).toBeHidden();
  await goTo('/next', `<swarm-lab blocks lang="ko"></swarm-lab>${code('$ echo $A')}`);
  await reader.run(0, 'manager1에서 실행함');
  await reader.expectRow('kept');
  await page.evaluate(() => (document.body.style.color = '#eee'));
  await expect(reader.dock.locator('html')).toHaveAttribute('data-theme', 'dark');
  await expect(reader.dock.getByRole('button', { name: '숨기기' })).toBeVisible();
});

test('wrong attributes and a failed download are explained', { tag: '@full' }, async ({ page, host, baseURL }) => {
  const reader = new DocsPage(page);
  await host(docs(baseURL, code('$ id'), 'blocks hosts="a a"'));
  await reader.button(0).click();
  await expect(page.locator('swarm-dock .cover')).toContainText('hosts: "a" is listed twice');

  const errors = errorsOf(page);
  await host(docs(baseURL, code('$ id'), 'blocks="pre["'));
  await expect.poll(() => errors).toEqual(['swarm-lab: blocks="pre[" is not a CSS selector']);

  await host(docs(baseURL, code('$ id')));
  for (const file of ['panel.js', 'dock-lab.js'])
    await page.route(`**/${file}*`, (route) => route.abort(), { times: 1 });
  await reader.run(0, 'Try again');
  await reader.button(0).click();
  await page.locator('swarm-dock').getByRole('button', { name: 'Try again' }).click();
  await expect(reader.button(0)).toContainText('Ran on');
});

test(
  'it works under the policy in the manual, with storage blocked',
  { tag: '@full' },
  async ({ page, host, baseURL }) => {
    await page.addInitScript(() =>
      Object.defineProperty(self, 'sessionStorage', { get: () => JSON.parse('blocked') as never }),
    );
    const policy = `default-src 'none'; script-src ${baseURL}/embed/v1/; frame-src ${baseURL}`;
    await host(docs(baseURL, code('$ id')).replace(/<style>.*<\/style>/, ''), { 'content-security-policy': policy });
    const reader = new DocsPage(page);
    await reader.run(0);
    await expect(reader.dock.getByText('starts over on the next page')).toBeVisible();
  },
);

test("the hosts get the addresses in the page's table", async ({ page, host, baseURL }) => {
  const table = '<table><tr><td>node1<td>2 CPUs<td>10.1.0.5<tr><td>node2<td>4 CPUs<td>10.1.0.20</table>';
  await host(docs(baseURL, table + code('hostname -i', 'class="language-.term2"')));
  const reader = new DocsPage(page);
  await reader.run(0, 'Ran on node2');
  await reader.expectRow('10.1.0.20');
});

test('a block waits for its editor, which gets the focus', { tag: '@full' }, async ({ page, host, baseURL }) => {
  await host(docs(baseURL, code('$ vi a.txt\n$ cat a.txt') + code('$ vi b.txt') + code('$ cat b.txt')));
  const reader = new DocsPage(page);
  const write = async (block: number, text: string): Promise<void> => {
    await reader.run(block, 'Stop');
    await expect(reader.dock.locator('.dock-lab_file textarea')).toBeFocused();
    await page.keyboard.type(`${text}\n`);
  };
  await write(0, 'one');
  for (const name of ['Save', 'Close'])
    await reader.dock.locator('.dock-lab_file').getByRole('button', { name }).click();
  await reader.expectRow('one');
  await write(1, 'two');
  await reader.run(2);
  await reader.expectRow('two');
});

test(
  'someone who began on a later page can still follow the first',
  { tag: '@full' },
  async ({ page, host, baseURL }) => {
    const reader = new DocsPage(page);
    await host(docs(baseURL, code('$ docker service ps web')));
    await reader.run(0, 'Failed');
    await expect.poll(() => page.evaluate(() => JSON.stringify(sessionStorage))).toContain(' failed ');
    await host(docs(baseURL, code('$ docker swarm init') + code(join)));
    await reader.run(0);
    await reader.run(1);
  },
);

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test(
    'a placeholder has a field, and the buttons never cover the command',
    { tag: '@full' },
    async ({ page, host, baseURL }) => {
      await host(docs(baseURL, code('\techo this line is long enough to reach the corner <이름>')));
      const reader = new DocsPage(page);
      const gap = async (): Promise<number> => {
        const [button, text] = [await reader.button(0).boundingBox(), await page.locator('pre code').boundingBox()];
        return text!.y - button!.y - button!.height;
      };
      expect(await gap()).toBeGreaterThanOrEqual(0);
      await reader.button(0).tap();
      await reader.dock.getByLabel('<이름>').fill('민수');
      await reader.dock.getByRole('button', { name: 'Run', exact: true }).tap();
      await expect(reader.button(0)).toContainText('Ran on');
      expect((await reader.rows()).join('')).toContain('민수');
      expect(await gap()).toBeGreaterThanOrEqual(0);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
      await reader.dock.getByRole('button', { name: 'Cluster' }).tap();
      await expect(reader.dock.locator('.machines_map')).toBeVisible();
    },
  );

  test('three hosts fit into the dock, whose menu has Undo and Start over', async ({ page, host, baseURL }) => {
    await host(docs(baseURL, code('$ echo hello')));
    const reader = new DocsPage(page);
    for (const name of [/^Undo/, /^Start over/]) {
      await reader.run(0);
      await expect(reader.dock.getByRole('tab', { name: 'worker2' })).toBeInViewport({ ratio: 0.95 });
      await reader.dock.locator('.tabs_tabs .more-menu_more-menu > button').tap();
      await reader.dock.getByRole('button', { name }).tap();
      await expect(reader.button(0)).toHaveText('Run');
    }
  });
});

for (const style of ['', 'position: relative'])
  test(`on a phone, Run is 24 pixels high beside a long command, with "${style}"`, async ({ page, host, baseURL }) => {
    await page.setViewportSize({ width: 360, height: 640 });
    await host(docs(baseURL, code('$ docker service create --name web --replicas 3 nginx', `style="${style}"`)));
    const button = new DocsPage(page).button(0);
    await expect(button).toBeInViewport({ ratio: 1 });
    expect((await button.boundingBox())!.height).toBeGreaterThanOrEqual(24);
  });
