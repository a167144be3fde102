import { existsSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { chromium, type Browser } from '@playwright/test';
import { afterAll, beforeAll, describe, expect, inject, it } from 'vitest';
import { writeFiles } from '../../src/publish/write-site.ts';
import { filesIn } from '../../src/course/files/files-in.ts';
import { packageName, packageVersion } from '../../src/cli/package-folder.ts';
import { withPublishedNames } from '../../src/cli/published-names.ts';
import { findShell } from '../../scripts/browser/find-browser.ts';
import { missing } from '../support/missing.ts';
import { siteFiles } from '../../src/bin/shared/site-files.ts';
import { freePort } from '../../scripts/browser/free-port.ts';
import { labFile } from '../unit/course/sample.ts';
import { User } from './user.ts';

/*
 * Tests the package as users get it: built by `npm pack`, installed into an empty folder, run on the machine's own
 * Node.
 */

const megabyte = 1e6;
const user = new User();
const installed = join(user.folder, 'node_modules', packageName());
const packageFile = inject('packageFile');

beforeAll(() => {
  const { status, stderr } = user.run('npm', ['install', packageFile]);
  expect(status, stderr).toBe(0);
  console.log(`The package runs on Node ${user.run('node', ['--version']).stdout.trim()}.`);
});
afterAll(() => user.leave());

// The limit only catches accidents, such as a cache or node_modules in the package.
it('is smaller than 30 MB when packed, and brings no other packages', () => {
  expect(statSync(packageFile).size).toBeLessThan(30 * megabyte);
  expect(readdirSync(join(user.folder, 'node_modules')).filter((name) => !name.startsWith('.'))).toEqual([
    packageName().split('/')[0],
  ]);
  console.log(`The package has ${(statSync(packageFile).size / megabyte).toFixed(1)} MB.`);
  expect(existsSync(join(installed, 'src'))).toBe(false);
  expect(readdirSync(join(installed, 'docs'))).toEqual(readdirSync('docs'));
  expect(readFileSync(join(installed, 'dist/licenses.txt'), 'utf8')).toMatch(/^yaml \S+ \(ISC\)\n\nCopyright /m);
});

it("doesn't contain the folder in which it was built", () => {
  const paths = [join(process.cwd(), 'src/site'), pathToFileURL('./').href];
  expect(filesIn(installed).filter((file) => paths.some((path) => readFileSync(file).includes(path)))).toEqual([]);
});

describe('npx swarmbox', () => {
  it('runs, prints its version and refuses unknown commands', () => {
    expect(user.run('npx', ['swarmbox', '--version']).stdout).toBe(`${packageVersion()}\n`);
    expect(user.run('npx', ['swarmbox', 'sevre'])).toMatchObject({ status: 2, stdout: '' });
  });

  it('passes its own rehearsal with the class server’s stack, and has the files that its image needs', () => {
    const variables = 'CLASS_IMAGE=swarmbox-class:1\nCLASS_NODE=swarm-manager\nCLASS_ADDRESS=https://class.example\n';
    writeFileSync(join(user.folder, 'class.env'), variables);
    const options = ['--env-file', 'class.env', '--fail-on', 'any', '--all'];
    const { status, stdout } = user.run('npx', ['swarmbox', 'rehearse', ...options, `${installed}/deploy/stack.yml`]);
    expect(status, stdout).toBe(0);
    // Both come with keeping the database in a volume.
    expect(stdout.match(/\[[a-z-]+\]$/gm)).toEqual(['[pinned-data]', '[pause-for-data]']);

    const copies = readFileSync(join(installed, 'deploy/Dockerfile'), 'utf8').match(/^COPY .*/gm)!;
    const sources = copies.flatMap((line) => line.split(' ').slice(1, -1));
    expect(sources.filter((source) => !existsSync(join(installed, source)))).toEqual([]);
  });

  it('runs lines on a lab, and replays a recording', () => {
    const { stdout } = user.run('npx', ['swarmbox', 'lab', 'docker node ls --format {{.Hostname}}']);
    expect(stdout).toContain('\nswarm-manager\nswarm-worker1\nswarm-worker2\n[exit 0,');
    const steps = [{ i: 0, kind: 'cmd', host: 'alone', cmd: 'docker swarm init | head -n 1', t: 1, took: 1 }];
    const recording = { scenario: 'short', nodes: [{ host: 'alone', addr: '10.0.0.5' }], steps };
    writeFileSync(join(user.folder, 'short.json'), JSON.stringify(recording));
    const replayed = user.run('npx', ['swarmbox', 'replay', 'short.json']);
    expect(replayed.stdout).toMatch(/"stdout":"Swarm initialized: current node \(\w{25}\) is now a manager\.\\n"/);
  });

  it("proves a page's labs whatever is beside it, and embeds none while one fails", () => {
    const cwd = join(user.folder, 'other-site');
    const files = {
      'docs/api.mdx': '<Tabs>',
      'docs/page.md':
        '# Page\n\n<swarm-lab lesson="shop" step="add"></swarm-lab>\n<swarm-lab src="/a.json"></swarm-lab>',
      'static/a.json': '{\n"host": 2 }',
      'labs/shop.lab.md': labFile.replace('running: 3', 'running: 4'),
    };
    writeFiles(cwd, Object.entries(files));
    const places = (...args: string[]): unknown[] => {
      const { status, stdout, stderr } = user.run('node', [join(installed, 'scripts/swarmbox.mjs'), ...args], {}, cwd);
      return [status, ...((stdout + stderr).match(/^\S+/gm) ?? [])];
    };
    expect(places('prove', 'docs')).toEqual([1, 'labs/shop.lab.md:18:', 'docs/page.md:3:', 'static/a.json:2:']);
    expect(places('embed', 'static')).toEqual([1, 'labs/shop.lab.md:18:']);
    expect(existsSync(join(cwd, 'static/embed'))).toBe(false);
  });

  it('serves the course, compressed; names a port that is taken; opens a browser when asked', async () => {
    const port = await freePort();
    // This user's browser only records the addresses that it should open.
    const opened = join(user.folder, 'opened');
    for (const name of ['xdg-open', 'open'])
      writeFileSync(join(user.folder, name), `#!/bin/sh\necho "$1" > ${opened}\n`, { mode: 0o755 });
    const PATH = `${user.folder}:${user.path}`;
    const said = await user.serve('npx', ['swarmbox', '--port', String(port), '--open'], /\n/, { PATH });
    const address = `http://localhost:${port}`;
    expect(said).toBe(`Swarmbox runs at ${address}  (Ctrl-C ends it)\n`);
    await expect.poll(() => existsSync(opened) && readFileSync(opened, 'utf8')).toBe(`${address}\n`);

    const page = await fetch(`${address}/en/`);
    expect([page.status, page.headers.get('content-encoding')]).toEqual([200, 'gzip']);
    expect(await page.text()).toContain('Swarmbox');
    const part = await fetch(`${address}/en/`, { headers: { range: 'bytes=0-14', 'accept-encoding': 'gzip' } });
    expect([part.status, await part.text()]).toEqual([206, '<!DOCTYPE html>']);
    expect(part.headers.get('content-encoding')).toBeNull();
    expect(await promptOf(`${address}/ko/service-modes/`)).toContain('root@swarm-manager');

    const second = user.run('npx', ['swarmbox', '--port', String(port)]);
    expect(second).toMatchObject({ status: 2, stderr: expect.stringContaining(`localhost:${port} is already in use`) });
  });
});

let browser: Browser | undefined;
afterAll(() => browser?.close());

/** The text of a lesson's first terminal at its prompt. Fails if the page makes a request to another origin. */
async function promptOf(address: string): Promise<string> {
  const { executablePath, args } = await findShell();
  browser ??= await chromium.launch({ executablePath, args: [...args] });
  const page = await browser.newPage();
  const strangers: string[] = [];
  page.on('request', (request) => {
    const { protocol, origin } = new URL(request.url());
    if (protocol.startsWith('http') && origin !== new URL(address).origin) strangers.push(request.url());
  });
  await page.goto(address);
  const rows = page.locator('.xterm-rows', { hasText: 'root@' }).first();
  await rows.waitFor({ timeout: 60_000 });
  const text = await rows.textContent();
  await page.close();
  expect(strangers).toEqual([]);
  return text ?? '';
}

it('holds a site that runs from any folder of a plain file server', async () => {
  const server = createServer(siteFiles(join(user.folder, 'node_modules')));
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  const { port } = server.address() as AddressInfo;
  const folder = `http://127.0.0.1:${port}/${packageName()}/dist`;
  try {
    expect(await promptOf(`${folder}/ko/service-modes/`)).toContain('root@swarm-manager');
  } finally {
    server.closeAllConnections();
    server.close();
  }
});

it('has an Astro integration that needs no other package, finds its files, and compiles a lab', () => {
  const program = `const { default: swarmbox } = await import('${packageName()}/astro');
    const { hooks } = swarmbox({ lessons: ['jobs'] });
    const root = new URL('docs-site/', import.meta.url);
    const config = { base: '/docs', root, cacheDir: new URL('.cache/', root) };
    hooks['astro:config:setup']({ config, injectScript: (_, script) => console.log(script) });
    await hooks['astro:build:done']({ dir: new URL('built/', import.meta.url), logger: console });`;
  writeFiles(user.folder, [
    ['integrate.mjs', program],
    ['built/index.html', ''],
    ['docs-site/labs/scale.lab.md', labFile],
  ]);
  expect(user.run('node', ['integrate.mjs']).stdout).toContain('"/docs/swarmbox/embed/v1/embed.js"');
  for (const id of ['jobs', 'scale'])
    expect(readFileSync(join(user.folder, `built/swarmbox/embed/v1/en/${id}/index.html`), 'utf8')).toContain(
      '"worker":""',
    );
});

describe('in a strict program', () => {
  const page = ['--jsx', 'react-jsx', '--jsxImportSource', 'preact'];
  for (const [what, program, lib, more] of [
    ['the library', 'program.ts', 'es2022', []],
    ['swarmbox/embed', 'page.tsx', 'es2022,dom', page],
  ] as const)
    it(`the types of ${what} hold`, () => {
      writeFileSync(join(user.folder, program), withPublishedNames(readFileSync(`tests/package/${program}`, 'utf8')));
      writeFileSync(join(user.folder, 'package.json'), '{ "type": "module" }');
      // A framework, for which the package has types but which it does not need.
      if (more.length > 0) symlinkSync(resolve('node_modules/preact'), join(user.folder, 'node_modules/preact'));
      const options = ['--strict', '--noEmit', '--target', 'es2022', '--lib', lib, ...more];
      for (const how of [
        ['--module', 'nodenext'],
        ['--module', 'esnext', '--moduleResolution', 'bundler'],
      ]) {
        const { status, stdout } = user.run(process.execPath, [
          resolve('node_modules/typescript/bin/tsc'),
          ...options,
          ...how,
          program,
        ]);
        expect(status, stdout).toBe(0);
      }
    });
});

describe('npx swarmbox serve', () => {
  let port = 0;
  beforeAll(async () => {
    port = await freePort();
    const said = await user.serve('npx', ['swarmbox', 'serve', '--nodes', '1', '--rate', '10', '--port', String(port)]);
    expect(said).toBe(`swarm-manager  DOCKER_HOST=tcp://127.0.0.1:${port}\n`);
  });

  it('answers the docker client', ({ skip }) => {
    const env = { DOCKER_HOST: `tcp://127.0.0.1:${port}` };
    if (!user.run('docker', ['--version']).stdout?.startsWith('Docker version'))
      skip(missing('a docker client', 'the real client on the served engines'));
    expect(user.run('docker', ['node', 'ls'], env).stdout).toMatch(
      /^ID .*\n\w{25} \* +swarm-manager +Ready +Active +Leader +/,
    );
  });
});
