import { appendFileSync, existsSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { writeFiles } from '../../../src/publish/write-site.ts';
import { serveIn, type FileServer } from '../file-server.ts';
import { test } from '../fixtures.ts';
import { dockOf } from '../goal-dock.ts';
import { hold } from '../hold.ts';
import { swarmbox } from '../starter-course.ts';

/* A German course with its own hosts, images and interface, and no feature but the playground. */

const cluster = `hosts: [prod-manager, prod-1]
files: true
images:
  corp.example/shop: { log: shop is ready }
`;

/** Keys of the file that `swarmbox translate` writes, and their translations. */
const german = {
  run: 'Ausführen',
  starting: '</script><b id=markup>Startet</b>',
  convergedAt: '{service} läuft mit {n} {n|Task|Tasks}',
  begin: 'Lektion {n} beginnen',
  startingPointsTitle: 'Startpunkte',
};

let folder: string;
let server: FileServer;

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'own-course-'));
  const course = join(folder, 'kurs');
  const edit = (file: string, change: (text: string) => string): void =>
    writeFileSync(join(course, file), change(readFileSync(join(course, file), 'utf8')));
  swarmbox('new', course, '--lang', 'de');
  swarmbox('translate', course, '--lang', 'de');
  edit('interface.de.yaml', (text) =>
    Object.entries(german)
      .reduce((all, [key, own]) => all.replace(new RegExp(`^  ${key}: .*`, 'm'), `  ${key}: "${own}"`), text)
      .replace("There's no service named {service}.", 'Es gibt keinen Service {service}.'),
  );
  edit('course.yaml', (text) => text.replace('[playground, teach]', '[playground]'));
  appendFileSync(join(course, 'course.yaml'), cluster);
  writeFiles(course, [['files/notes.txt', 'for every lab\n']]);
  swarmbox('build', course, '--out', join(folder, 'site'));
  server = await serveIn('/kurs/', join(folder, 'site'));
});

test.afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true });
});

test(
  'a lesson shows the translated buttons and checks, and English for the rest',
  { tag: '@full' },
  async ({ page }) => {
    await page.goto(`${server.address}de/`);
    await page.getByRole('link', { name: 'Lektion 1 beginnen' }).click();
    await expect(page.locator('.xterm-rows').first()).toContainText('root@prod-manager');
    await expect(dockOf(page)).toContainText('Es gibt keinen Service web');
    await expect(dockOf(page).getByRole('button', { name: 'Hint' })).toBeVisible();
    await dockOf(page).getByText('Details').click();
    await expect(dockOf(page)).toContainText('web läuft mit 2 Tasks');
    await page.locator('.lesson-text_step[data-now] [data-run]', { hasText: 'Ausführen' }).first().click();
    await expect(page.locator('.lesson-text_step[data-now] .lesson-text_afterwards')).toBeVisible();
  },
);

test(
  "the playground is translated, and has the course's hosts, files and images",
  { tag: '@full' },
  async ({ page }) => {
    await page.goto(`${server.address}de/lab/`);
    await expect(page.getByRole('link', { name: 'This course' })).toHaveAttribute('aria-current', 'page');
    await expect(page.getByRole('heading', { name: 'Startpunkte' })).toBeVisible();
    await expect(page.getByRole('button', { name: /import/i })).toHaveCount(0);
    const screen = page.locator('.xterm-rows').first();
    await expect(screen).toContainText('root@prod-manager');
    await screen.click({ force: true });
    await page.keyboard.type('cat notes.txt; docker run corp.example/shop\n');
    await expect(screen).toContainText(/for every lab.*shop is ready/s);
  },
);

test('a later step is drawn before its lab has started', { tag: '@full' }, async ({ page }) => {
  const release = await hold(page, /\/emulator-[^/]*\.js$/);
  await page.goto(`${server.address}de/first-service/#scale`);
  await expect(page.locator('.diagram_diagram[data-diagram]')).toContainText('web.1');
  await release();
});

test('the site has no other features, no markup from the translation, and English embeds', { tag: '@full' }, () => {
  const site = join(folder, 'site');
  const read = (file: string): string => readFileSync(join(site, file), 'utf8');
  expect(existsSync(join(site, '.nojekyll'))).toBe(true);
  expect(['de/rehearse', 'de/teach', 'embed/v1/tools.js'].filter((file) => existsSync(join(site, file)))).toEqual([]);
  for (const file of globSync('**/*.html', { cwd: site }))
    expect.soft(read(file).match(/(rehearse|teach|board|join)\/|\?import|<b id=markup/g), file).toBeNull();
  expect(read('embed/v1/en/first-service/index.html')).not.toContain('Ausführen');
});
