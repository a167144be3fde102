/* What `tenfold-pages.ts` does in a page. The size of each task's input is a multiple of `scale`. */
import type { Page } from '@playwright/test';
import { playgroundWords } from '../src/features/playground/words/index.ts';
import { lessonEditorWords } from '../src/features/workshop/words/index.ts';
import { common, timeline } from '../src/ui/words/en/index.ts';
import { sharingWords } from '../src/ui/words/sections/sharing.ts';
import { openHost } from '../tests/e2e/embed-host.ts';
import { pressInLabMenu } from '../tests/e2e/lab-menus.ts';
import { code, docs } from '../tests/e2e/runnable-docs/docs-site.ts';
import { stackWith } from './rehearsal-stack.ts';
import { times } from './tenfold-inputs.ts';

export type Timed = (action: string, work: () => Promise<unknown>) => Promise<void>;
type Task = (page: Page, scale: number, timed: Timed) => Promise<void>;

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const polling = { polling: 50 };

const isLive = (page: Page) => page.waitForFunction(() => document.labPage?.lab.phase.is === 'live', null, polling);

const shows = (page: Page, text: string, isShown = true) =>
  page.waitForFunction(
    ([wanted, is]) =>
      document.querySelector('.terminal_screen:not([hidden]) .xterm-rows')?.textContent.includes(wanted) === is,
    [text, isShown] as const,
    polling,
  );

/** Sends each piece as a key or a paste would, and waits until the shell has got through them. */
async function enter(page: Page, pieces: readonly string[], mark: string): Promise<void> {
  await page.evaluate(
    (all) => all.forEach((piece) => document.labPage!.terminals.type('swarm-manager', piece)),
    [...pieces, `echo end-''${mark}\r`],
  );
  await shows(page, `end-${mark}`);
}

async function openLab(page: Page): Promise<void> {
  await page.goto('/en/lab/?lab=S3');
  await isLive(page);
  await shows(page, '~#');
}

async function reload(page: Page): Promise<void> {
  await page.evaluate(() => document.labPage!.lab.save());
  await page.reload();
  await isLive(page);
}

const roundOfWork = (i: number): string[] => [
  `docker service create -d --name web${i} --replicas 2 -p ${8000 + i}:80 nginx; sleep 5`,
  `docker service ps web${i}`,
  `curl -s localhost:${8000 + i} | head -4`,
  `docker service update -d --env-add ROUND=${i} web${i}`,
  `docker service logs web${i}`,
  `docker service rm web${i - 3}`,
];

/** A lab with 30 commands, typed key by key. */
const session: Task = async (page, scale, timed) => {
  await openLab(page);
  await page.evaluate(() => document.labPage!.lab.time.setSpeed(100));
  for (let i = 0; i < 5 * scale; i++) await enter(page, `${roundOfWork(i).join('\r')}\r`.split(''), String(i));
  await page.evaluate(() => document.labPage!.lab.time.setSpeed(1));
  await timed('the next command', () => enter(page, 'docker service ls\r'.split(''), 'next'));
  await timed('Undo', async () => {
    await page.locator('.time_time .time_undo').click();
    await shows(page, 'end-next', false);
    await isLive(page);
  });
  await timed('a reload', () => reload(page));
  await timed('Why?', async () => {
    await page.locator('.why_ask-why').first().click();
    await page.locator('#why-answer').waitFor();
  });
  await page.keyboard.press('Escape');
  let link = '';
  await timed('a link', async () => {
    await pressInLabMenu(page, common.shareLab);
    const field = page.getByRole('dialog').getByRole('textbox');
    while (!link.includes('#')) link = await field.inputValue();
  });
  await page.keyboard.press('Escape');
  await timed('a step on the timeline', async () => {
    await page.getByRole('slider', { name: timeline.label }).press('ArrowLeft');
    await page.waitForFunction(() => document.labPage!.lab.phase.is === 'past', null, polling);
  });
  await page.goto('about:blank');
  await timed('opening the link', async () => {
    await page.goto(link);
    await button(page, sharingWords.en.open).click();
    await isLive(page);
  });
};

const text: Task = async (page, scale, timed) => {
  await openLab(page);
  const file = times(100 * scale, (i) => `  key${i}: a value of some length, 한글 too\r`).join('');
  await timed('pasting 100 lines', () => enter(page, [`cat > big.yml <<EOF\rkeys:\r${file}EOF\r`], 'paste'));
  await timed('printing 5,000 lines', () => enter(page, [`seq -f 'line %g of the output' ${5000 * scale}\r`], 'seq'));
  await timed('a reload after both', () => reload(page));
  await timed('editing the 100 lines', async () => {
    await page.evaluate(() => document.labPage!.terminals.type('swarm-manager', 'vi big.yml\r'));
    await page.locator('.monaco-editor .view-line', { hasText: 'key1:' }).first().waitFor();
  });
};

const cluster: Task = async (page, scale, timed) => {
  await openLab(page);
  await page.getByRole('spinbutton', { name: playgroundWords.en.managers }).fill('1');
  await page.getByRole('spinbutton', { name: playgroundWords.en.workers }).fill(String(3 * scale - 1));
  await timed('a new lab of 3 hosts', async () => {
    await button(page, playgroundWords.en.start).click();
    await page.waitForFunction((count) => document.labPage?.lab.hosts.length === count, 3 * scale, polling);
    await isLive(page);
  });
  await page.evaluate(() => document.labPage!.lab.time.setSpeed(100));
  await timed('starting 20 tasks', () =>
    enter(page, [`docker service create -q --replicas ${20 * scale} nginx\r`], 'up'),
  );
  await timed('a reload', () => reload(page));
};

const rehearsal: Task = async (page, scale, timed) => {
  await page.goto('/en/rehearse/');
  const file = { name: 'stack.yml', mimeType: 'text/yaml', buffer: Buffer.from(stackWith(5 * scale)) };
  await timed('the findings for 5 services', async () => {
    await page.locator('.conversion_start [type=file]:not([webkitdirectory])').setInputFiles(file);
    await page.locator('.rehearsal-report_finding').first().waitFor();
  });
};

const workshop: Task = async (page, scale, timed) => {
  const words = lessonEditorWords.en;
  const steps = times(4 * scale, (i) => ({ id: `step-${i}`, count: i + 1 }));
  const command = (count: number) => (count > 1 ? `scale web=${count}` : 'create --name web nginx');
  const lesson = steps.map(
    ({ id, count }) =>
      `<Step id="${id}" title="To ${count}">\n\nAdd a task.\n\n\`\`\`sh run\ndocker service ${command(count)}\n\`\`\`\n\n<Goal>Run ${count}.</Goal>\n\n</Step>\n`,
  );
  const checks = steps.map(({ id, count }) => `  ${id}: { checks: [{ service: web, running: ${count} }] }\n`);
  const write = async (name: string, content: string): Promise<void> => {
    await page.getByRole('tab', { name }).click();
    await page.getByRole('textbox', { name }).press('ControlOrMeta+a');
    await page.keyboard.insertText(content);
  };
  const preview = page.frameLocator('.workshop_stage iframe:not(.workshop_loading)');
  await page.goto('/en/workshop/');
  await page.getByText(words.noMistakes).waitFor();
  await write('lab.yaml', `steps:\n${checks.join('')}`);
  await timed('previewing 4 steps', async () => {
    await write('en.mdx', `---\ntitle: Grow\ndescription: More tasks.\n---\n\nIt grows.\n\n${lesson.join('\n')}`);
    await preview.locator('.dock_dock').getByText('Run 1.').waitFor();
  });
  await timed('checking them', async () => {
    await button(page, words.prove).click();
    await page.getByText(words.proved).waitFor();
  });
};

const tutorial: Task = async (page, scale, timed) => {
  await page.goto('/en/glossary/');
  const blocks = times(20 * scale, (i) => `<p>Step ${i}</p>${code(`$ docker run --rm alpine echo ${i}\n${i}`)}`);
  const host = await openHost(docs(new URL(page.url()).origin, blocks.join('')));
  const buttons = page.locator('swarm-run button:first-child');
  await timed('buttons for 20 blocks', async () => {
    await page.goto(host.address);
    await buttons.nth(blocks.length - 1).waitFor();
  });
  await timed('running the first', async () => {
    await buttons.first().click();
    await buttons.first().getByText('Ran on').waitFor();
  });
  host.close();
};

export const pageTasks: Readonly<Record<string, Task>> = { session, text, cluster, rehearsal, workshop, tutorial };
