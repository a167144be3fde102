import { expect, type Page } from '@playwright/test';
import type { JoinAnswer } from '../../../src/features/classroom/model/protocol.ts';
import { headerOf, topologyOf } from '../../../src/lab/index.ts';
import { fill } from '../../../src/ui/words/index.ts';
import { agendaWords, planWords } from '../../../src/features/plans/words/index.ts';
import { classWords } from '../../../src/features/classroom/words/index.ts';
import { violations } from '../../support/axe.ts';
import { readLesson } from '../../support/content.ts';
import { startClassServer, type ClassServer } from './class-server.ts';
import { joinAndContinue, startClass, teachLink } from './signing-in.ts';
import { test } from '../fixtures.ts';

const [w, a, p] = [classWords.en, agendaWords.en, planWords.en];
const [failure, stacks] = [await readLesson('node-failure'), await readLesson('stacks')];
const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'class');

let server: ClassServer;
test.beforeAll(async () => (server = await startClassServer()));
test.afterAll(() => server.stop());
test.use({ viewport: { width: 1280, height: 720 } });

const addressOf = (path: string): string => `http://127.0.0.1:${server.port}/${path}`;

/** Adds a learner who has no page, and has been to these lessons. */
async function addLearner(
  { request }: Page,
  code: string,
  lessons: readonly string[],
  progress: object,
): Promise<void> {
  const { token } = (await (
    await request.post(addressOf('class/join'), { data: { code, language: 'en' } })
  ).json()) as JoinAnswer;
  for (const [i, lesson] of lessons.entries()) {
    const standing = { lesson, step: 'first', solved: [], hints: 0, ...progress };
    const lab = { lab: i + 1, header, first: 0, count: 0, since: 0, now: 0, lines: '' };
    const data = { token, heard: 0, batch: i + 1, ...lab, standing, hand: false, agreed: false };
    expect((await request.post(addressOf('class/save'), { data })).ok()).toBe(true);
  }
}

test('board, learners, slides and projector follow a plan that the teacher has changed', async ({ page, context }) => {
  const streams: string[] = [];
  page.on('response', (response) => {
    if (response.headers()['content-type'] === 'text/event-stream') streams.push(response.url());
  });
  await page.goto(addressOf('en/'));
  await expect(page.getByRole('link', { name: w.joinClass })).toBeVisible();
  await page.goto(teachLink(server));
  await page.getByRole('combobox', { name: a.plan, exact: true }).selectOption('own');
  for (const value of [failure.id, 'jobs', 'other:2', stacks.id])
    await page.getByRole('combobox', { name: a.add }).selectOption(value);
  await page
    .getByRole('button', { name: /^Remove/ })
    .nth(1)
    .click();
  await page.getByRole('button', { name: fill(a.up, { title: p.pauses.short }) }).click();
  await expect(page.locator('.class_agenda-editor .class_what')).toContainText([
    p.pauses.short,
    failure.title.en,
    stacks.title.en,
  ]);
  expect(await violations(page)).toEqual([]);
  // The teacher also tries the learner's view in this browser.
  await startClass(page, { isOwnComputer: true });
  const code = (await page.locator('.class_code').textContent())!;
  await expect(page.getByRole('timer')).toHaveText(fill(a.left, { n: 15 }));
  expect(streams).toEqual([addressOf('class/board/stream')]);

  await test.step('turning the slides takes the class along, and the board takes the slides along', async () => {
    await page.getByRole('tab', { name: w.tabs.plan }).click();
    const opening = context.waitForEvent('page');
    await page.getByRole('link', { name: p.slides }).click();
    const slides = await opening;
    await expect(slides.getByRole('heading', { name: p.pauses.short })).toBeVisible();
    await slides.keyboard.press('PageDown');
    await expect(slides.locator('[data-way-on]')).toHaveAttribute('href', /stacks\/\?slides=plan$/);
    await page.getByRole('button', { name: fill(a.goOn, { title: stacks.title.en }) }).click();
    await slides.waitForURL('**/stacks/?slides=plan*');
    await slides.close();
    await page.getByRole('button', { name: new RegExp(fill(a.goTo, { title: `.*${failure.title.en}` })) }).click();
  });

  await test.step('a learner’s next lesson is that of the plan', async () => {
    await page.getByRole('tab', { name: w.tabs.live }).click();
    const learner = await context.newPage();
    await learner.goto(addressOf(`en/join/#${code}`));
    await joinAndContinue(learner);
    await expect(learner.locator('[data-way-on]')).toHaveAttribute('href', addressOf('en/stacks/'));
    await learner.getByRole('button', { name: w.raise }).click();
    await page.getByRole('button', { name: w.lower }).click();
    await expect(learner.getByRole('button', { name: w.raise })).toBeVisible();
    await page.getByRole('textbox', { name: w.toAll }).fill('Run `docker ps`, then read https://example.com/a.');
    await page.getByRole('button', { name: w.send, exact: true }).click();
    await expect(learner.locator('.class_class-bar .class_note code')).toHaveText('docker ps');
    await expect(learner.locator('.class_class-bar .class_note a')).toHaveAttribute('href', 'https://example.com/a');
    await learner.close();
  });

  await test.step('thirty learners fit on the projector', async () => {
    // A prediction is shown once most of the class has reached it, so the last step has the most learners.
    for (let i = 1; i < 30; i++)
      await addLearner(page, code, [failure.id], {
        step: failure.steps.at(i < 25 ? i % failure.steps.length : -1)!.id,
      });
    expect(await violations(page)).toEqual([]);
    await page.getByRole('button', { name: w.big }).click();
    await expect(page.locator('.projector_hexagons i')).toHaveCount(30);
    await expect(page.locator('.projector_votes .class_right')).toHaveCount(0);
    await page.getByRole('button', { name: a.showResults }).click();
    await expect(page.locator('.projector_votes .class_right')).toHaveCount(1);
    for (const part of [
      '.sharing_qr',
      '.class_code',
      '.projector_places li:last-child',
      '.projector_poll .row',
      '.projector_coming',
    ])
      await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
    expect(await violations(page)).toEqual([]);
  });

  await test.step('the projector shows no prediction that most of the class has yet to reach', async () => {
    // Showing its results has pinned the prediction.
    await page.reload();
    await expect(page.locator('.projector_poll')).toBeVisible();
    for (let i = 0; i < 6; i++) await addLearner(page, code, [failure.id], { step: failure.steps[0]!.id });
    await expect(page.locator('.projector_poll')).toBeHidden();
    await page.keyboard.press('Escape');
  });

  await test.step('every column of the record is on the paper', async () => {
    const options = await page.getByRole('combobox', { name: w.goOnWith }).locator('option').all();
    const folders = await Promise.all(options.slice(1).map((option) => option.getAttribute('value')));
    await addLearner(
      page,
      code,
      folders.map((folder) => folder!.split('/').at(-1)!),
      {},
    );
    await page.getByRole('tab', { name: w.tabs.marks }).click();
    await page.getByText(w.record, { exact: true }).click();
    const columns = page.locator('.class_record thead th:not(:first-child)');
    await expect(columns).toHaveCount(folders.length);
    // The printable width of A4.
    await page.setViewportSize({ width: 700, height: 1000 });
    await page.emulateMedia({ media: 'print' });
    const right = await columns.evaluateAll((all) =>
      Math.max(...all.map((column) => column.getBoundingClientRect().right)),
    );
    expect(right).toBeLessThanOrEqual(700);
  });
});
