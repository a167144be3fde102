/*
 * `node scripts/generate/screenshots.ts [NAME …]`: retakes the pictures in docs/images, or only the named ones. Run
 * `npm run build` first. The build fails if a picture is missing, so take a new one before a page refers to it.
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { chromium, expect as baseExpect, type Locator, type Page } from '@playwright/test';
import sharp from 'sharp';
import { startClassServer } from '../../tests/e2e/classroom/class-server.ts';
import { openHost } from '../../tests/e2e/embed-host.ts';
import { code, docs, DocsPage } from '../../tests/e2e/runnable-docs/docs-site.ts';
import { findBrowser } from '../browser/find-browser.ts';
import { serveDist } from '../browser/dist-server.ts';

const expect = baseExpect.configure({ timeout: 120_000 });
const site = await serveDist();

/** Prepares a page, and returns what to photograph. `later` runs a function once the picture has been taken. */
type Scene = (page: Page, later: (cleanUp: () => void) => void) => Promise<Page | Locator>;

/** Types a command into the visible terminal, and waits until it has finished. */
async function run(within: Locator, command?: string): Promise<void> {
  const screen = within.locator('.terminal_screen:visible');
  const lastRow = screen.locator('.xterm-rows > div', { hasText: /\S/ }).last();
  await expect(lastRow).toHaveText(/#\s*$/);
  if (command === undefined) return;
  await screen.click();
  await within.page().keyboard.type(command);
  await expect(lastRow).not.toHaveText(/#\s*$/);
  await within.page().keyboard.press('Enter');
  await expect(lastRow).toHaveText(/#\s*$/);
}

/** Shows the first example in docs/guides/embedding.md that contains some text, in a page of another site. */
const embedded =
  (text: string, width: number, use?: (frame: Locator) => Promise<void>): Scene =>
  async (page, later) => {
    const examples = [...readFileSync('docs/guides/embedding.md', 'utf8').matchAll(/```html\n([^]*?)```/g)];
    const element = /<swarm-lab[^]*<\/swarm-lab>/.exec(examples.find(([, html]) => html!.includes(text))![1]!)![0];
    // A lab that grows with its step would be too tall for a picture.
    const fixed = element.replace(' height="auto"', '');
    const host = await openHost(
      `<script src="${site.origin}/embed/v1/embed.js"></script><div style="width: ${width}px">${fixed}</div>`,
    );
    later(host.close);
    await page.goto(host.address);
    const frame = page.frameLocator('iframe').locator('body');
    await expect(frame.locator('#run')).toBeVisible();
    if (use) {
      await frame.locator('#run').click();
      await use(frame);
    }
    return page.locator('iframe');
  };

const scenes: Record<string, Scene> = {
  async lesson(page) {
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto(`${site.origin}/en/service-modes/`);
    await run(page.locator('body'), 'docker service create -q --name myweb --replicas 2 -p 80:80 nginx');
    await run(page.locator('body'), 'docker service ps myweb');
    return page;
  },
  async 'class-plan'(page) {
    await page.setViewportSize({ width: 760, height: 620 });
    await page.goto(`${site.origin}/en/teach/half-day/`);
    return page;
  },
  async 'class-slides'(page) {
    await page.setViewportSize({ width: 1440, height: 810 });
    await page.goto(`${site.origin}/en/self-healing/?slides`);
    await run(page.locator('body'), 'docker service ls');
    return page;
  },
  async 'class-board'(page, later) {
    const { port, rehearsal, stop } = await startClassServer({ rehearse: 24 });
    later(stop);
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto(`http://127.0.0.1:${port}/en/board/#${rehearsal!.code}.${rehearsal!.key}`);
    await expect(page.locator('.learner-table_learner-table td.results-table_solved').nth(30)).toBeVisible();
    await page
      .locator('.learner-table_learner-table .learner-table_asking th button')
      .first()
      .click({ timeout: 300_000 });
    await expect(page.locator('.learner-panel_learner-panel .xterm-rows')).toContainText('root@');
    return page;
  },
  async 'course-preview'(page, later) {
    const folder = mkdtempSync(join(tmpdir(), 'swarmbox-screenshots-'));
    const course = join(folder, 'my-course');
    execFileSync(process.execPath, ['scripts/swarmbox.mjs', 'new', course]);
    const server = spawn(process.execPath, ['scripts/swarmbox.mjs', 'dev', course, '--port', '0']);
    server.on('exit', () => rmSync(folder, { recursive: true }));
    later(() => server.kill());
    const [line] = (await once(createInterface(server.stdout), 'line')) as [string];
    await page.setViewportSize({ width: 1440, height: 810 });
    await page.goto(`${/http\S+/.exec(line)![0]}/en/first-service/`);
    await run(page.locator('body'), 'docker service create -q --name web --replicas 2 nginx');
    return page;
  },
  async 'runnable-docs'(page, later) {
    const content = `<style>main { max-width: 760px; margin: auto; font: 17px/1.6 Georgia, serif }</style>
      <p>The cache runs as a service with three replicas. Create it on a manager:</p>
      ${code('$ docker service create --name cache --replicas 3 redis:7')}
      <p>Then check on a worker that its container is there:</p>${code('worker1$ docker ps --filter name=cache')}`;
    const host = await openHost(docs(site.origin, content).replace('Docs', 'Release the cache'));
    later(host.close);
    await page.setViewportSize({ width: 1200, height: 640 });
    await page.goto(host.address);
    await new DocsPage(page).run(0);
    return page;
  },
  'embed-poster': embedded('step="update"', 720),
  'embed-lesson': embedded('text="full"', 1020, run),
};

const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(scenes);
const { executablePath, args } = await findBrowser();
const browser = await chromium.launch({ executablePath, args: [...args] });
try {
  for (const name of names) {
    const scene = scenes[name];
    if (!scene) throw new Error(`There is no picture "${name}". Choose from: ${Object.keys(scenes).join(', ')}.`);
    const page = await browser.newPage({
      locale: 'en-GB',
      deviceScaleFactor: 1.5,
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    const cleanUps: (() => void)[] = [];
    try {
      const subject = await scene(page, (cleanUp) => cleanUps.push(cleanUp));
      await page.mouse.move(0, 0);
      await page.waitForTimeout(1_000); // for fonts, and the map's last changes
      const { size } = await sharp(await subject.screenshot())
        .resize({ width: 1440, withoutEnlargement: true })
        .webp({ quality: 72, effort: 6, smartSubsample: true })
        .toFile(`docs/images/${name}.webp`);
      console.log(`docs/images/${name}.webp: ${Math.round(size / 1000)} kB`);
    } finally {
      await page.close();
      for (const cleanUp of cleanUps) cleanUp();
    }
  }
} finally {
  await browser.close();
  site.close();
}
