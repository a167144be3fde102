import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { missing } from '../../../support/missing.ts';
import { EmbeddedLab } from '../../embed-host.ts';
import { serveIn } from '../../file-server.ts';
import { test } from '../../fixtures.ts';
import { DocsPage } from '../../runnable-docs/docs-site.ts';
import { swarmbox } from '../../starter-course.ts';
import { errorsOf } from '../host-page.ts';
import { generators, type Generator, type Lines } from './generators.ts';
import { tutorial } from './tutorial.ts';

/** The first two examples of docs/guides/embedding.md, for the site at `address`. */
function linesFor(address: string): Lines {
  const page = readFileSync('docs/guides/embedding.md', 'utf8').replaceAll('https://swarmbox.example', address);
  const [script, element] = [...page.matchAll(/```html\n(.*?)```/gs)].map(([, example]) => example);
  return { script: /src="(.*?)"/.exec(script!)![1]!, element: element!.trim() };
}

/** Runs a command in a folder. If it fails, the error contains its output. */
function run(command: string, cwd: string): void {
  const quiet = { ASTRO_TELEMETRY_DISABLED: '1', NO_UPDATE_NOTIFIER: '1' };
  const { status, stdout, stderr } = spawnSync(command, {
    cwd,
    shell: true,
    encoding: 'utf8',
    env: { ...process.env, ...quiet },
  });
  if (status !== 0) throw new Error(`${command}: ${stdout}${stderr}`);
}

/** Writes and builds the generator's site in `folder`. */
function build(generator: Generator, folder: string, lines: Lines): void {
  const { markdown, copy } = generator;
  // Hugo and Starlight don't translate links to Markdown files.
  const next = /Hugo|Starlight/.test(generator.name) ? '../second/' : './second.md';
  const pages = Object.entries(markdown ? tutorial : {}).map(
    ([name, text]) => [`${markdown!.folder}/${name}.md`, text.replace('./second.md', next)] as const,
  );
  for (const [name, content] of [
    ...Object.entries(generator.files({ ...lines, script: copy?.script ?? lines.script })),
    ...pages,
  ]) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  if (copy) swarmbox('embed', join(folder, copy.folder));
  if (!generator.debian) run('npm install --no-audit --no-fund --ignore-scripts --loglevel error', folder);
  run(generator.build, folder);
}

/** Follows the tutorial with its buttons, which mustn't cover those of the generator. */
async function followTutorial(page: Page, address: string): Promise<void> {
  const [reader, errors] = [new DocsPage(page), errorsOf(page)];
  await page.goto(address);
  await expect(page.locator('swarm-run button')).toHaveText(['Run', 'Run', 'Save']);
  await reader.run(0, 'Ran on manager1');
  await reader.run(1, 'Ran on worker1');
  await reader.run(2, 'Saved on manager1');
  await expect(reader.dock.locator('html')).toHaveAttribute('data-theme', 'dark');
  const ours = (await page.locator('swarm-run div').last().boundingBox())!;
  for (const copy of await page.locator('button[title*=Copy]').all())
    expect((await copy.boundingBox())!.x).toBeGreaterThan(ours.x + ours.width);
  await page.getByRole('link', { name: 'Go on' }).click();
  await expect(page.locator('swarm-run button:first-child')).toHaveText(['Run']);
  await reader.run(0, 'Ran on manager1');
  await reader.expectRow('shop_web 2/2');
  expect(errors.filter((error) => !error.includes('404'))).toEqual([]);
}

// Some themes remember the scheme of the first visit.
test.use({ colorScheme: 'dark' });

// Installing packages takes most of the time.
test.setTimeout(900_000);

for (const generator of generators)
  test(`labs and Run buttons work in pages made by ${generator.name}`, { tag: '@full' }, async ({ page, baseURL }) => {
    const { debian } = generator;
    if (debian && spawnSync(debian.program, ['--help']).status !== 0)
      test.skip(true, missing(`${debian.program} (Debian's ${debian.package})`, `labs in ${generator.name}`));

    const folder = mkdtempSync(join(tmpdir(), 'swarmbox-site-'));
    try {
      build(generator, folder, linesFor(baseURL!));
      const site = await serveIn('/', join(folder, generator.output));
      const start = async (): Promise<void> => {
        const [lab] = await EmbeddedLab.all(page);
        await lab!.start();
        await lab!.type('docker service ls --format "{{.Name}} {{.Replicas}}"');
        await lab!.expectRow(/^myweb2 3\/3$/);
      };
      await page.goto(site.address + generator.page);
      await start();
      // Some generators change the page without loading another one.
      await page.goto(site.address);
      await page.getByRole('link', { name: 'Lab', exact: true }).last().click();
      await page.waitForURL(`**/${generator.page}`);
      await start();
      if (generator.markdown) await followTutorial(page, `${site.address}first${generator.markdown.suffix}`);
      site.close();
    } finally {
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    }
  });
