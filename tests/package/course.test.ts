import { cpSync, existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { chromium, expect as baseExpect, type BrowserContext, type Page } from '@playwright/test';
import { unzipSync } from 'fflate';
import { afterAll, afterEach, beforeAll, expect, inject, it } from 'vitest';
import { packageName, packageVersion } from '../../src/cli/package-folder.ts';
import { findShell } from '../../scripts/browser/find-browser.ts';
import { siteFiles } from '../../src/bin/shared/site-files.ts';
import { writeFiles } from '../../src/publish/write-site.ts';
import { classWords, markWords } from '../../src/features/classroom/words/index.ts';
import { goOn } from '../e2e/goal-dock.ts';
import { User } from './user.ts';
import { joinAndContinue, startClass } from '../e2e/classroom/signing-in.ts';

/* An author installs the package in an empty folder, creates a course in German, changes it, and uses it in every way. */

const see = baseExpect.configure({ timeout: 60_000 });
const user = new User();
const errors: string[] = [];
let context: BrowserContext;
let server: Server;
let origin: string;

const swarmbox = (...args: string[]) => user.run('npx', ['--no', '--', 'swarmbox', ...args]);
const inProject = (file: string): string => join(user.folder, file);

function edit(file: string, from: string, to: string): void {
  const text = readFileSync(inProject(file), 'utf8');
  expect(text).toContain(from);
  writeFileSync(inProject(file), text.replace(from, to));
}

async function open(address: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(address);
  return page;
}

async function runFirstCommand(page: Page): Promise<void> {
  await see(page.locator('.xterm-rows').first()).toContainText('root@');
  await page.locator('.lesson-text_step[data-now] [data-run]').first().click();
}

async function solveFirstStep(page: Page): Promise<void> {
  await runFirstCommand(page);
  await see(page.locator('.lesson-text_step[data-now] .lesson-text_afterwards')).toContainText('web.1');
  await see(page.locator('.lesson-text_step[data-now] .lesson-text_afterwards')).toBeVisible();
}

beforeAll(async () => {
  const installed = user.run('npm', ['install', inject('packageFile')]);
  expect(installed.status, installed.stderr).toBe(0);
  expect(swarmbox('new', 'kurs', '--lang', 'de', '--title', 'Kurs <b> & Co').status).toBe(0);
  edit('kurs/course.yaml', '# logo:', 'logo:');
  edit('kurs/course.yaml', '- first-stack', '- first-stack\n      - swarmbox/service-modes');
  cpSync('public/favicon.svg', inProject('kurs/logo.svg'));
  // As Notepad saves it.
  const lesson = inProject('kurs/first-service/de.mdx');
  const german = readFileSync(lesson, 'utf8').replace('Run a service', 'Dienste starten');
  writeFileSync(lesson, `\ufeff${german.replaceAll('\n', '\r\n')}`);
  const built = swarmbox('build', 'kurs', '--out', 'site', '--url', 'https://learn.example/kurs');
  expect(built.status, built.stderr).toBe(0);

  server = createServer(siteFiles(user.folder));
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { executablePath, args } = await findShell();
  context = await chromium.launchPersistentContext(inProject('../profile'), { executablePath, args: [...args] });
  context.on('weberror', (event) => errors.push(String(event.error().stack)));
});

afterEach(async () => {
  for (const page of context.pages().slice(1)) await page.close();
  expect(errors.splice(0)).toEqual([]);
});

afterAll(async () => {
  await context.close();
  server.closeAllConnections();
  server.close();
  user.leave();
});

it('has a workflow that installs the same package', () => {
  const workflow = readFileSync(inProject('kurs/.github/workflows/pages.yml'), 'utf8');
  expect(workflow).toContain('SWARMBOX_PACKAGE: "./swarmbox.tgz"');
  expect(existsSync(inProject('kurs/swarmbox.tgz'))).toBe(true);
  expect(readFileSync(inProject('kurs/README.md'), 'utf8')).toMatch(/^# Kurs <b> & Co\n/);
  expect(swarmbox('new', 'kurs')).toMatchObject({ status: 2, stderr: expect.stringContaining('already exists') });
});

it('proves the course, and rejects a step that is solved on arrival', () => {
  expect(swarmbox('prove', 'kurs').status).toBe(0);
  cpSync(inProject('kurs'), inProject('broken'), { recursive: true });
  edit('broken/first-stack/lab.yaml', 'steps:', 'setup: [docker stack deploy --detach=false -c shop.yml shop]\nsteps:');
  const { status, stdout } = swarmbox('prove', 'broken/first-stack');
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^broken.first-stack.lab\.yaml:\d+: step "deploy"/)]);
});

it(
  'previews a change at the same step and in the same cluster, and a mistake with its place',
  { tags: 'full' },
  async () => {
    const [address] = /http\S+/.exec(
      await user.serve('npx', ['--no', '--', 'swarmbox', 'dev', 'kurs', '--port', '0']),
    )!;
    const page = await open(`${address}/de/first-service/`);
    await solveFirstStep(page);
    await goOn(page);
    const step = page.locator('.lesson-text_step[data-now]');
    await see(step).toContainText('Traffic has grown');

    edit('kurs/first-service/de.mdx', 'Traffic has grown', 'Mehr Besucher <Oops />');
    await see(page.getByRole('alert')).toContainText(/first-service.de\.mdx:\d+: There is no tag <Oops>/);
    edit('kurs/first-service/de.mdx', ' <Oops />', '');
    await see(step).toContainText('Mehr Besucher');
    await see(page.locator('.xterm-rows').first()).toContainText('converged');
  },
);

it('builds a site without dead links, which keeps its own progress and works offline', async () => {
  const dead = globSync('site/**/*.html', { cwd: user.folder }).flatMap((file) =>
    [...readFileSync(inProject(file), 'utf8').matchAll(/ (?:href|src)="(\.[^"#?]*)/g)]
      .filter(([, link]) => !existsSync(inProject(join(dirname(file), link!))))
      .map(([, link]) => `${file}: ${link}`),
  );
  expect(dead).toEqual([]);
  expect(readFileSync(inProject('site/de/index.html'), 'utf8')).toContain(`Swarmbox ${packageVersion()}`);
  for (const file of ['site/index.html', 'site/de/first-stack/index.html'])
    expect(readFileSync(inProject(file), 'utf8')).toContain(
      '"og:image" content="https://learn.example/kurs/link-plain.png"',
    );
  expect(['link-plain.png', 'link.png'].map((file) => existsSync(inProject(`site/${file}`)))).toEqual([true, false]);
  // Cloudflare Pages and Netlify don't serve `_headers`, so an offline copy with that file would never be complete.
  expect(existsSync(inProject('site/_headers'))).toBe(true);
  expect(readFileSync(inProject('site/service-worker.js'), 'utf8')).not.toMatch(/"(_headers|link-plain\.png)"/);
  expect(readFileSync(inProject('site/sitemap-0.xml'), 'utf8')).toContain('https://learn.example/kurs/de/first-stack/');

  const page = await open(`${origin}/site/`);
  await see(page).toHaveTitle('Kurs <b> & Co');
  await see(page.locator('html')).toHaveAttribute('lang', 'de');
  await see(page.locator('.top_brand img')).toHaveAttribute('src', /logo\.svg$/);
  await page.locator('[data-continue]').click();
  await solveFirstStep(page);
  await page.goto(`${origin}/site/de/service-modes/`);
  await runFirstCommand(page);
  await see(page.locator('.work_foot .btn.primary')).toBeVisible();
  await page.goto(`${origin}/site/de/`);
  await see(page.locator('.course-path_course a.front-page_begun')).toHaveCount(2);
  await page.locator('[data-opens="search"]').click();
  await page.getByRole('searchbox').fill('Traffic has grown');
  await see(page.locator('#search ol a')).toHaveAttribute('href', /de\/first-service\/#scale$/);

  const ours = await open(`${origin}/node_modules/${packageName()}/dist/en/menu/`);
  await see(ours.locator('.menu_menu a[href*="service-modes"]').first()).toBeVisible();
  expect(await ours.evaluate(() => localStorage.getItem('swarmbox:progress:service-modes'))).toBeNull();
  await ours.close();

  await see(page.locator('html')).toHaveAttribute('data-offline', 'complete');
  server.closeAllConnections();
  await new Promise((done) => server.close(done));
  try {
    await page.goto(`${origin}/site/de/first-stack/?slides`);
    await see(page.locator('.xterm-rows').first()).toContainText('root@');
  } finally {
    await new Promise<void>((done) => server.listen(Number(new URL(origin).port), '127.0.0.1', done));
  }
});

it.each(['de', 'en', 'ko'])("has an included lesson's experiment for pages in %s", async (language) => {
  const page = await open(`${origin}/site/embed/v1/${language}/service-modes/coming-and-going/`);
  await see(page.getByRole('radio').first()).toBeChecked();
});

it('embeds a lesson with its text, in a page and in a SCORM package', { tags: 'full' }, async () => {
  const element = '<swarm-lab lesson="first-service" text="full"></swarm-lab>';
  writeFileSync(inProject('blog.html'), `<!doctype html><script src="site/embed/v1/embed.js"></script>${element}`);
  expect(swarmbox('scorm', 'kurs').status).toBe(0);
  const files = unzipSync(readFileSync(inProject('kurs.zip')));
  expect(new TextDecoder().decode(files['first-service.html'])).toContain('Dienste starten');
  writeFiles(inProject('lms'), Object.entries(files));

  for (const path of ['blog.html', 'lms/first-service.html']) {
    const frame = (await open(`${origin}/${path}`)).frameLocator('iframe');
    await frame.locator('#run').click();
    await frame.locator('[data-run]').first().click();
    await see(frame.getByText('The NODE column')).toBeVisible();
  }
});

it('teaches it to a class', { tags: 'full' }, async () => {
  const w = classWords.en;
  const options = ['class', '--course', 'kurs', '--host', '127.0.0.1', '--port', '0'];
  const said = await user.serve(
    process.execPath,
    [`node_modules/${packageName()}/scripts/swarmbox.mjs`, ...options],
    /Ctrl-C/,
  );
  const board = await open(/Teachers +(\S+)/.exec(said)![1]!);
  await board.getByRole('combobox', { name: w.lesson }).selectOption('first-service');
  await startClass(board);
  await see(board.locator('.class_code')).toHaveText(/\d\d$/);

  // Joining in the teacher's browser would sign the teacher out.
  const { executablePath, args } = await findShell();
  await using ownBrowser = await chromium.launch({ executablePath, args: [...args] });
  const learner = await ownBrowser.newPage();
  learner.on('pageerror', (error) => errors.push(String(error.stack)));
  await learner.goto(`${new URL(board.url()).origin}/join#${await board.locator('.class_code').textContent()}`);
  await learner.getByRole('textbox', { name: w.name }).fill('Mina');
  await joinAndContinue(learner);
  await solveFirstStep(learner);
  await board.bringToFront();
  await board.setViewportSize({ width: 1440, height: 900 });
  await see(board.locator('.learner-table_learner-table td.results-table_solved')).toHaveCount(1);
  await board.getByRole('button', { name: 'Mina', exact: true }).click();
  const screen = board.locator('.learner-panel_learner-panel .xterm-rows');
  await see(screen).toContainText('2 out of 2 tasks');

  await board.getByRole('tab', { name: w.tabs.marks }).click();
  for (const name of [markWords.en.assign, markWords.en.assignNow])
    await board.getByRole('button', { name, exact: true }).click();
  await see(board.locator('.marks_gradebook td').first()).toHaveText(/^1 \/ /);
});
