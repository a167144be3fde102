// @module-tag slow
import { signal } from '@preact/signals';
import { afterAll, expect, test } from 'vitest';
import { tellPage } from '../../../src/embed/lab/page-events.ts';
import type { LabEvent } from '../../../src/ui/embedded/messages.ts';
import { readExercise, type Exercise } from '../../../src/lessons/formats/exercise/index.ts';
import { hintLevels } from '../../../src/lessons/model/hints.ts';
import type { Question } from '../../../src/lessons/model/question.ts';
import type { Lesson } from '../../../src/lessons/model/schema.ts';
import { text } from '../../../src/i18n/text.ts';
import { commonWords } from '../../../src/ui/words/sections/common.ts';
import { eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';

afterAll(stopEmulator);

const create = 'docker service create -d --name web nginx';
const createStep = { id: 'create', title: 'Create', checks: [{ service: 'web', running: 1 }], solution: [create] };
const question = { question: 'How many?', options: { one: 'One', two: 'Two' }, answer: 'one', reason: 'The default.' };
const askStep = { id: 'count', title: 'Count', checks: [{ question: 'many' }], questions: { many: question } };

const lessonOf = (...steps: object[]): Lesson => (readExercise(JSON.stringify({ steps })) as Exercise).lesson;

async function open(lesson: Lesson, isSolutionShown?: () => boolean) {
  const page = new Page(lesson);
  const events: LabEvent[] = [];
  tellPage(
    { lab: page.lab, isPartMissing: signal(false), t: commonWords.en },
    page.runner,
    (event) => events.push(event),
    isSolutionShown,
  );
  await page.reaches(lesson.steps[0]!.id);
  const all = (type: LabEvent['type']): LabEvent[] => events.filter((event) => event.type === type);
  const solve = async (): Promise<void> => {
    page.terminals.runCommand(page.host, create);
    await eventually(() => expect(all('complete')).toHaveLength(1));
  };
  return { page, runner: page.runner, events, all, solve };
}

test('every answer is reported, and the completed step comes with the score and the answers', async () => {
  const lesson = lessonOf(askStep, createStep);
  const { runner, events, all } = await open(lesson);
  expect(all('progress')).toEqual([]);
  const asked = lesson.steps[0]!.checks[0]!.question!;
  const answer = { kind: 'question', step: 'count', check: 0 };
  runner.answer(asked, 'two');
  expect(all('progress')).toEqual([
    { type: 'progress', score: 0, answers: [{ ...answer, option: 'two', correct: false }] },
  ]);
  runner.answer(asked, 'one');
  // The checks hear the answer once it's in the script.
  await eventually(() => expect(all('complete')).toHaveLength(1));
  const progress = { score: 50, answers: [{ ...answer, option: 'one', correct: true }] };
  expect(all('progress').at(-1)).toEqual({ type: 'progress', ...progress });
  expect(events.at(-1)).toEqual({ type: 'complete', step: 'count', left: 1, shown: false, ...progress });

  runner.restartStep();
  expect(all('progress').at(-1)).toEqual({ type: 'progress', score: 50, answers: [] });
});

test('a prediction is judged once its step is solved, by the cluster as it was then', async () => {
  const prediction: Question = {
    question: text('몇 개일까요?', 'How many services?'),
    options: { 1: text('하나', 'One'), 2: text('둘', 'Two') },
    answer: ({ swarm }) => String(Object.keys(swarm!.services).length),
    reason: text('이유', 'Why'),
  };
  const plain = lessonOf(createStep, askStep);
  const [first, second] = plain.steps;
  const lesson = { ...plain, steps: [{ ...first!, predictions: { services: prediction } }, second!] };
  const { page, runner, all, solve } = await open(lesson);
  const answer = { kind: 'prediction', step: 'create', id: 'services', option: '1' };
  runner.progress.predict('create', 'services', '1');
  expect(all('progress')).toEqual([{ type: 'progress', score: 0, answers: [{ ...answer, correct: null }] }]);
  await solve();
  expect(all('complete')).toMatchObject([{ answers: [{ ...answer, correct: true }] }]);

  page.terminals.runCommand(page.host, 'docker service create -d --name more nginx');
  await eventually(() => expect(Object.keys(page.view.swarm!.services)).toHaveLength(2));
  runner.answer(second!.checks[0]!.question!, 'two');
  expect(all('progress').at(-1)).toMatchObject({ answers: [{ correct: true }, { correct: false }] });
});

test('a step counts half after its solution was shown, and in full if it has no checks', async () => {
  const { runner, all, solve } = await open(lessonOf(createStep, { id: 'read', title: 'Read' }));
  runner.progress.openHint('create', hintLevels);
  await solve();
  expect(all('complete')).toMatchObject([{ shown: true, score: 25 }]);
  runner.next();
  await eventually(() => expect(all('progress').at(-1)).toMatchObject({ score: 75 }));
});

test("reading the solution afterwards, as in an incident's review, costs nothing", async () => {
  let isShown = false;
  const { runner, all, solve } = await open(lessonOf(createStep), () => isShown);
  await solve();
  isShown = true;
  runner.progress.openHint('create', hintLevels);
  expect(all('progress')).toEqual([{ type: 'progress', score: 100, answers: [] }]);
});
