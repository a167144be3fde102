import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, type Page } from '@playwright/test';
import type { AstroConfig } from 'astro';
import { freePort } from '../../../scripts/browser/free-port.ts';
import { AstroSite } from '../../../src/publish/embeds/astro-site.ts';
import { writeFiles } from '../../../src/publish/write-site.ts';
import { labFile } from '../../unit/course/sample.ts';
import { EmbeddedLab } from '../embed-host.ts';
import { serveIn } from '../file-server.ts';
import { test } from '../fixtures.ts';
import { DocsPage } from '../runnable-docs/docs-site.ts';

const block = '```sh\ndocker swarm init\n```\n';
const files = {
  'package.json': '{ "type": "module" }',
  'astro.config.mjs': `import swarmbox from ${JSON.stringify(resolve('src/publish/embeds/astro.ts'))};
export default {
  base: '/my/docs',
  trailingSlash: process.env.SLASH,
  cacheDir: '.cache',
  vite: { cacheDir: '.cache/vite' },
  devToolbar: { enabled: false },
  integrations: [swarmbox({ lessons: ['nodes'], runButtons: { paths: ['/guide', '/tutorials/**'], hosts: 'alpha' } })],
};`,
  'src/pages/index.md': `<swarm-lab lesson="scale"></swarm-lab>\n\n${block}`,
  'labs/scale.lab.md': labFile,
  'src/pages/guide/first.md': block,
  'src/pages/exercise.md': '<swarm-lab src="/my/docs/a.json"></swarm-lab>',
  'public/a.json': '{ "title": "One" }',
};
const astro = resolve('node_modules/.bin/astro');
const env = { ...process.env, ASTRO_TELEMETRY_DISABLED: '1', ASTRO_DISABLE_UPDATE_CHECK: 'true' };
let cwd: string;

test.beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), 'astro-site-'));
  writeFiles(cwd, Object.entries(files));
  symlinkSync(resolve('node_modules'), join(cwd, 'node_modules'));
});
test.afterEach(() => rmSync(cwd, { recursive: true, maxRetries: 5 }));

async function tryPages(page: Page, site: string, slash = '/'): Promise<void> {
  await page.goto(site + slash);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await expect(page.frameLocator('swarm-lab iframe').getByText('The shop is busy.')).toBeVisible();
  await expect(page.locator('swarm-run')).toHaveCount(0);
  await page.goto(`${site}/guide/first${slash}`);
  await new DocsPage(page).run(0, 'Ran on alpha');
}

test('the integration supplies labs and Run buttons in a build', async ({ page }) => {
  const build = spawnSync(process.execPath, [astro, 'build'], { cwd, env, encoding: 'utf8' });
  expect(build).toMatchObject({ status: 0 });
  expect((build.stdout + build.stderr).match(/no page is in "[^"]*"/g)).toEqual(['no page is in "/tutorials/**"']);
  expect(existsSync(join(cwd, 'dist/swarmbox/embed/v1/en/nodes/index.html'))).toBe(true);
  const server = await serveIn('/my/docs/', join(cwd, 'dist'));
  await tryPages(page, server.address.slice(0, -1)).finally(server.close);
});

test('mistakes in labs fail the build, with their files and lines', { tag: '@full' }, () => {
  writeFiles(cwd, [
    ['labs/scale.lab.md', labFile.replace('running', 'runing')],
    ['src/pages/more.md', '# More\n\n<swarm-lab src="/a.json"></swarm-lab>\n'],
  ]);
  const { status, stderr } = spawnSync(process.execPath, [astro, 'build'], { cwd, env, encoding: 'utf8' });
  expect([status, stderr.match(/\S+\.md:\d+/g)]).toEqual([1, ['labs/scale.lab.md:19', 'src/pages/more.md:3']]);
});

test('the integration supplies them in the preview, which follows edits', async ({ page }) => {
  const port = await freePort();
  // The command `astro dev` may detach itself.
  const program = `import('astro').then(({ dev }) => dev({ server: { host: '127.0.0.1', port: ${port} } }))`;
  const server = spawn(process.execPath, ['--eval', program], { cwd, env: { ...env, SLASH: 'never' } });
  let log = '';
  for (const stream of [server.stdout, server.stderr]) stream.on('data', (data: Buffer) => (log += String(data)));
  try {
    const site = `http://127.0.0.1:${port}/my/docs`;
    await expect
      .poll(() =>
        fetch(site).then(
          ({ ok }) => ok,
          () => false,
        ),
      )
      .toBe(true);
    await tryPages(page, site, '');
    await page.goto(site);
    const title = page.frameLocator('swarm-lab iframe').locator('#title');
    await expect(title).toHaveText('Scale the shop');
    writeFiles(cwd, [['labs/scale.lab.md', labFile.replace('the shop', 'it').replace('running: 3', 'running: 4')]]);
    await expect(title).toHaveText('Scale it');
    await expect(page.locator('#swarmbox-mistakes')).toContainText('labs/scale.lab.md:18: ');
    await expect.poll(() => log).toContain('labs/scale.lab.md:18: ');

    // A save only restarts the labs that it changes.
    const [lab] = await EmbeddedLab.all(page);
    await lab!.start();
    await lab!.type('echo $((6*7))');
    writeFiles(cwd, [['labs/other.lab.md', labFile.replace('running', 'runing')]]);
    await expect(page.locator('#swarmbox-mistakes')).toContainText('labs/other.lab.md:19: ');
    expect(lab!.frame.isDetached()).toBe(false);
    await lab!.expectRow(/^42$/);

    await page.goto(`${site}/exercise`);
    await expect(title).toHaveText('One');
    writeFiles(cwd, [['public/a.json', '{ "title": "Two" }']]);
    await expect(title).toHaveText('Two');
  } finally {
    server.kill();
  }
});

test("an edit to a course's lesson leaves the others' labs running", async () => {
  writeFiles(cwd, [
    ['course/course.yaml', 'title: Shop\nparts: [{ title: Shop, lessons: [one, two] }]'],
    ['course/one/en.md', labFile],
    ['course/two/en.md', labFile],
  ]);
  const root = pathToFileURL(`${cwd}/`);
  const site = new AstroSite({ course: 'course' }, {
    root,
    base: '/',
    cacheDir: new URL('.cache/', root),
  } as AstroConfig);
  const html = '<swarm-lab lesson="one"></swarm-lab><swarm-lab lesson="two"></swarm-lab>';
  const versions = () => site.versionsOn({ name: 'index.html', address: '/', html });
  const before = await versions();
  writeFiles(cwd, [['course/two/en.md', labFile.replace('busy', 'very busy')]]);
  site.refresh();
  expect(await versions()).toEqual({ one: before['one'], two: expect.not.stringMatching(before['two']!) });
});
