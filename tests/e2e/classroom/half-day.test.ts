import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { classWords } from '../../../src/features/classroom/words/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { readChallenge, readLesson } from '../../support/content.ts';
import { labTime, test } from '../fixtures.ts';
import { HostTerminal } from '../host-terminal.ts';
import { startClassServer, type ClassServer } from './class-server.ts';
import { joinAndContinue, startClass, teachLink } from './signing-in.ts';

const w = classWords.en;
const [modes, jobs] = [await readLesson('service-modes'), await readLesson('jobs')];
const challenge = await readChallenge('no-way-back');

let server: ClassServer;
test.beforeAll(async () => (server = await startClassServer()));
test.afterAll(() => server.stop());

async function solveFirstStep(page: Page, lines: readonly unknown[]): Promise<void> {
  const manager = new HostTerminal(page, 'swarm-manager');
  await manager.enter();
  for (const line of lines) await manager.run(String(line));
  await expect(page.locator('.lesson-text_step[data-solved]')).toHaveCount(1, labTime);
}

test(
  'a learner follows the class through two lessons and a challenge, and the record is right to the step',
  { tag: '@full' },
  async ({ page: board, browser }) => {
    const addressOf = (path: string): string => `http://127.0.0.1:${server.port}/en/${path}`;
    const moveTo = (folder: string) => board.getByRole('combobox', { name: w.goOnWith }).selectOption(folder);
    await board.goto(teachLink(server));
    await board.getByRole('combobox', { name: w.lesson }).selectOption(modes.id);
    await startClass(board);
    const code = (await board.locator('.class_code').textContent())!;
    const page = await browser.newPage();
    await page.goto(addressOf(`join/#${code}`));
    await page.getByRole('textbox', { name: w.name }).fill('Ann');
    await joinAndContinue(page, { isOwnComputer: true });
    await solveFirstStep(page, modes.steps[0]!.solution);

    await test.step('a notice leads to the next lesson, in her language and after a restart of the server', async () => {
      await page.locator('[data-language]').click();
      await page.waitForURL('**/ko/**');
      await server.restart();
      await moveTo(jobs.id);
      await page.getByRole('link', { name: classWords.ko.goThere }).click();
      await page.waitForURL(`**/ko/${jobs.id}/`);
      const manager = new HostTerminal(page, 'swarm-manager');
      await manager.enter();
      await manager.run('echo 42');
      await expect(board.getByRole('row', { name: /^Ann/ })).toContainText('echo 42');
    });

    await test.step('if the class moves on while she is away, she goes straight there, without a notice', async () => {
      await page.goto('about:blank');
      await Promise.all([board.waitForResponse('**/class/act'), moveTo(`challenges/${challenge.id}`)]);
      await page.goto(addressOf(`join/#${code}`));
      await page.getByRole('button', { name: fill(w.continueAs, { name: 'Ann' }) }).click();
      await page.waitForURL(`**/challenges/${challenge.id}/`);
      await solveFirstStep(page, challenge.ways[0].actions);
    });

    await board.getByRole('tab', { name: w.tabs.marks }).click();
    await board.getByText(w.record, { exact: true }).click();
    await expect(board.locator('.class_record tbody td')).toHaveText([
      `1 / ${modes.steps.length}`,
      `0 / ${jobs.steps.length}`,
      '1 / 1',
    ]);
    const [file] = await Promise.all([
      board.waitForEvent('download'),
      board.getByRole('button', { name: w.csv }).click(),
    ]);
    expect(readFileSync(await file.path(), 'utf8').match(/^Ann,/gm)).toHaveLength(3);
  },
);
