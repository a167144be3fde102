import { spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { freePort } from '../../../scripts/browser/free-port.ts';
import { writeFiles } from '../../../src/publish/write-site.ts';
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
  cacheDir: '.cache',
  vite: { cacheDir: '.cache/vite' },
  devToolbar: { enabled: false },
  integrations: [swarmbox({ lessons: ['nodes'], runButtons: { paths: ['/guide', '/tutorials/**'], hosts: 'alpha' } })],
};`,
  'src/pages/index.md': `<swarm-lab lesson="nodes" remeber></swarm-lab>\n\n${block}`,
  'src/pages/guide/first.md': block,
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

async function tryPages(page: Page, site: string): Promise<void> {
  await page.goto(site);
  const [lab] = await EmbeddedLab.all(page);
  await lab!.start();
  await expect(page.locator('swarm-run')).toHaveCount(0);
  await page.goto(`${site}guide/first/`);
  await new DocsPage(page).run(0, 'Ran on alpha');
}

test('the integration supplies labs and Run buttons in a build', async ({ page }) => {
  const build = spawnSync(process.execPath, [astro, 'build'], { cwd, env, encoding: 'utf8' });
  expect(build).toMatchObject({ status: 0 });
  expect((build.stdout + build.stderr).match(/no page is in "[^"]*"/g)).toEqual(['no page is in "/tutorials/**"']);
  const server = await serveIn('/my/docs/', join(cwd, 'dist'));
  await tryPages(page, server.address).finally(server.close);
});

test('the integration supplies them in the preview', async ({ page }) => {
  const port = await freePort();
  // The command `astro dev` may detach itself.
  const program = `import('astro').then(({ dev }) => dev({ server: { host: '127.0.0.1', port: ${port} } }))`;
  const server = spawn(process.execPath, ['--eval', program], { cwd, env });
  let [log, warnings] = ['', ''];
  for (const stream of [server.stdout, server.stderr]) stream.on('data', (data: Buffer) => (log += String(data)));
  page.on('console', (message) => (warnings += message.text()));
  try {
    const site = `http://127.0.0.1:${port}/my/docs/`;
    await expect
      .poll(() =>
        fetch(site).then(
          ({ ok }) => ok,
          () => false,
        ),
      )
      .toBe(true);
    await tryPages(page, site);
    expect([log, warnings]).toEqual(Array(2).fill(expect.stringMatching(/Did you mean \\?"remember/)));
  } finally {
    server.kill();
  }
});
