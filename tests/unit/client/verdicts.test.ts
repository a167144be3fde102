// @module-tag slow
import { afterAll, expect, test } from 'vitest';
import { checkScript } from '../../../src/client/grading/check-script.ts';
import { latestChecks } from '../../../src/client/grading/latest-checks.ts';
import { sameInput } from '../../../src/client/script.ts';
import { longestPaste } from '../../../src/client/terminals.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { second } from '../../../src/lab/time.ts';
import { ask } from '../../../src/lessons/checks/definitions/combinations.ts';
import type { Lesson, Predicate } from '../../../src/lessons/index.ts';
import { questionsMark } from '../../../src/lessons/model/answers.ts';
import type { Question } from '../../../src/lessons/model/question.ts';
import type { SharedLab } from '../../../src/sharing/index.ts';
import { checkOf } from '../../support/checks.ts';
import { eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';

afterAll(stopEmulator);

const text = { en: '', ko: '' };
const question: Question = {
  question: text,
  options: { 0: text, 1: text, 2: text },
  answer: ({ swarm }) => String(Object.keys(swarm!.services).length),
  reason: text,
};

async function open(...checks: Predicate[]): Promise<Page> {
  const steps = [{ id: 'do', title: text, goal: text, hint: text, solution: [], checks }];
  const lesson: Lesson = { id: 'verdicts', number: 1, title: text, minutes: 5, start: 'S3', steps };
  const page = new Page(lesson);
  await page.reaches('do');
  return page;
}

/** The lab as it's saved when its script grows. */
const saved = ({ lab: { header, lines } }: Page): SharedLab => ({
  script: { header, lines: [...lines] },
  until: lines.at(-1)!.at,
});
const solvedIn = async (page: Page, lab = saved(page)) =>
  (await checkScript(page.runner.lesson, lab, openLocalLab())).solved;

async function answer(page: Page, option: string): Promise<void> {
  page.runner.answer(question, option);
  await eventually(() => expect(page.lab.run!.isInSync).toBe(true));
}

test('the grader checks the answer to a question, unless the script is too old to have it', async () => {
  const page = await open(checkOf('{ service: web }'), ask('count', question));
  await page.types('docker service create --name web nginx', 'converged');
  expect(await solvedIn(page)).toEqual([]);
  const { script, until } = saved(page);
  const lines = script.lines.filter(({ input }) => !sameInput(input, questionsMark));
  expect(await solvedIn(page, { script: { ...script, lines }, until })).toEqual(['do']);
  await answer(page, '2');
  expect(await solvedIn(page)).toEqual([]);
  await answer(page, '1');
  expect(page.runner.progress.isSolved('do')).toBe(true);
  expect(await solvedIn(page)).toEqual(['do']);
});

test('an answer outlasts Undo, and one that was right stays so after a reload', async () => {
  const page = await open(checkOf('{ service: web }'), checkOf('{ service: db }'), ask('count', question));
  await page.types('docker service create --name web nginx', 'converged');
  await page.types('echo $((6 * 7))', '42');
  await answer(page, '1');
  page.timeline.undo();
  await page.reaches('do');
  await page.types('docker service create --name db nginx && echo $((7 * 7))', '49');
  const reloaded = await page.reload();
  await reloaded.reaches('do');
  expect(reloaded.runner.progress.answerTo(question)).toEqual({ option: '1', right: true });
  expect(await solvedIn(reloaded)).toEqual(['do']);
});

test("the teacher sees the obstacle that the learner saw, however long after the learner's last key", async () => {
  const page = await open(checkOf('{ service: web, running: 2 }'), checkOf('{ service: db }'));
  await page.types('docker service create -d --replicas 2 --name web nginx; echo $((6 * 7))', '42');
  page.lab.advanceTo(page.lab.run!.now + 20 * second);
  const metIn = (verdicts: readonly { met: boolean }[] = []) => verdicts.map(({ met }) => met);
  await eventually(() => expect(metIn(page.runner.results?.verdicts)).toEqual([true, false]));
  await eventually(() => expect(page.lab.run!.isInSync).toBe(true));
  expect(metIn((await latestChecks(page.runner.lesson, saved(page), openLocalLab()))?.verdicts)).toEqual([true, false]);
});

test('Undo leads to the lab from before a reset, but never to one that it has undone', async () => {
  const page = await open(checkOf('{ service: web }'));
  await page.types('echo $((6 * 7))', '42');
  page.timeline.undo();
  await page.reaches('do');
  expect(await page.earlierLabs()).toHaveLength(1);
  expect(page.timeline.replacedLab).toBeUndefined();

  await page.types('echo $((7 * 7))', '49');
  page.lab.restart();
  await page.reaches('do');
  await page.lab.save();
  expect(JSON.stringify(page.timeline.replacedLab?.lab.lines)).toContain('7 * 7');
});

test('a paste beyond the limit is refused, and never reaches the script', async () => {
  const page = await open(checkOf('{ service: web }'));
  const paste = (length: number) => page.terminals.type(page.host, `\x1b[200~${'#'.repeat(length)}\x1b[201~`);
  expect([paste(longestPaste + 1), page.terminals.isPasteRefused.value]).toEqual([false, true]);
  expect(page.lab.run!.hasWork).toBe(false);
  expect([paste(longestPaste), page.terminals.isPasteRefused.value]).toEqual([true, false]);
});
