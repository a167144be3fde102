import { readFileSync } from 'node:fs';
import { expect, type BrowserContext, type Page } from '@playwright/test';
import { classWords } from '../../../src/features/classroom/words/index.ts';
import { startClassServer, type ClassServer } from './class-server.ts';
import { test } from '../fixtures.ts';
import { goOn } from '../goal-dock.ts';
import { HostTerminal } from '../host-terminal.ts';
import { readChallenge, readLesson } from '../../content.ts';

const broken = await readChallenge('no-way-back');
const ingress = await readLesson('ingress');
const jobs = await readLesson('jobs');
const modes = await readLesson('service-modes');

/* Half a day of a class in quick motion: what the record says at the end is right to the step. */

const w = classWords.en;
/** In the order of the course, as in the record. */
const lessons = [modes, ingress, jobs];
const folders = [...lessons.map(({ id }) => id), `challenges/${broken.id}`];

/** How many steps each learner solves in each lesson, and whether they solve the challenge at the end. */
const plans: Readonly<Record<string, readonly number[]>> = {
  Ann: [3, 1, 1, 1],
  Ben: [1, 2, 0, 1],
  Cho: [2, 0, 1, 0],
  Dan: [0, 1, 1, 0],
  Eve: [1, 1, 0, 1],
};

let server: ClassServer;
test.beforeAll(async () => (server = await startClassServer()));
test.afterAll(() => server.stop());

interface Learner {
  readonly name: string;
  readonly context: BrowserContext;
  page: Page;
}

async function join(context: BrowserContext, code: string, name: string): Promise<Page> {
  const page = await context.newPage();
  await page.goto(`http://127.0.0.1:${server.port}/en/join/#${code}`);
  await page.getByRole('textbox', { name: w.name }).fill(name);
  await page.getByRole('button', { name: w.join }).click();
  return page;
}

/** Solves the first steps of a lesson, or the challenge, by typing. */
async function solve({ page }: Learner, steps: readonly (readonly string[])[]): Promise<void> {
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  for (const [i, lines] of steps.entries()) {
    for (const line of lines) await manager.run(line, 120_000);
    await expect(page.locator('.step[data-solved]')).toHaveCount(i + 1, { timeout: 120_000 });
    if (i < steps.length - 1) await goOn(page);
  }
}

/** The lines to type for the first steps of a place in the plan. */
const linesFor = (place: number, count: number): string[][] =>
  (lessons[place] ? lessons[place].steps.map(({ solution }) => solution) : [broken.ways[0].actions])
    .slice(0, count)
    .map((actions) => actions.map(String));

test(
  'half a day of a class: three lessons, a challenge, and a record that is right to the step',
  { tag: '@full' },
  async ({ browser }) => {
    test.setTimeout(1_800_000);
    const board = await (await browser.newContext({ locale: 'en-GB' })).newPage();
    await board.goto(`http://127.0.0.1:${server.port}/en/teach/`);
    await board.getByRole('combobox', { name: w.lesson }).selectOption(folders[0]!);
    await board.getByRole('button', { name: w.startLive }).click();
    const code = (await board.locator('.code').textContent())!;
    const learners: Learner[] = [];
    for (const name of Object.keys(plans)) {
      const context = await browser.newContext();
      learners.push({ name, context, page: await join(context, code, name) });
    }
    const [ann, ben, cho] = learners as [Learner, Learner, Learner];

    for (const [place, folder] of folders.entries()) {
      if (place > 0) {
        await board.getByRole('combobox', { name: w.goOnWith }).selectOption(folder);
        for (const { page } of learners) {
          await page.locator('.class-bar .note a').click();
          await page.waitForURL(`**/${folder}/`);
        }
      }
      await Promise.all(learners.map((learner) => solve(learner, linesFor(place, plans[learner.name]![place]!))));
      if (place === 0) {
        await ben.page.reload();
        await ann.page.locator('[data-language]').click();
        await ann.page.waitForURL('**/ko/**');
      }
      if (place === 1) await server.restart();
      if (place === 2) {
        await cho.page.close();
        cho.page = await cho.context.newPage();
        await cho.page.goto(`http://127.0.0.1:${server.port}/en/join/#${code}`);
        await cho.page.getByRole('button', { name: 'Continue as Cho' }).click();
      }
    }

    await board.getByRole('tab', { name: w.tabs.marks }).click();
    await board.getByText(w.record, { exact: true }).click();
    const record = board.locator('.record table');
    for (const [name, solved] of Object.entries(plans)) {
      const cells = solved.map((count, place) => `${count} / ${lessons[place]?.steps.length ?? 1}`);
      await expect(record.getByRole('row', { name }).getByRole('cell')).toHaveText(cells);
    }
    await expect(record.getByRole('row')).toHaveCount(1 + learners.length);
    const saving = board.waitForEvent('download');
    await board.getByRole('button', { name: w.csv }).click();
    const table = readFileSync(await (await saving).path(), 'utf8')
      .trim()
      .split('\r\n');
    expect(table).toHaveLength(1 + learners.length * folders.length);
  },
);
