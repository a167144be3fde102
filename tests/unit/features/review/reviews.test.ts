import { afterEach, describe, expect, test, vi } from 'vitest';
import { progressKey } from '../../../../src/client/storage/progress-store.ts';
import { browserReviews, ReviewStore } from '../../../../src/features/review/model/review-store.ts';
import { exportWork, importWork } from '../../../../src/client/storage/work-file.ts';
import { withFault } from '../../../../src/lessons/model/faults.ts';
import { reviewTasks } from '../../../../src/lessons/model/review-task.ts';
import { agendaOn } from '../../../../src/features/review/model/agenda.ts';
import type { Listed } from '../../../../src/features/review/model/listed.ts';
import { resultKey } from '../../../../src/ui/challenge/challenge-result.ts';
import { readLesson } from '../../../support/content.ts';
import { newBrowser, restoreBrowser } from '../../client/browser-storage.ts';
import { reviewPrefix } from '../../../../src/client/storage/review-history.ts';

afterEach(restoreBrowser);

const solved = { hints: 0, solved: true };
const step = 'on-your-own';
const listed = (...ids: string[]): Listed => ({
  lessons: ids.map((id) => ({ id, step, minutes: 3, revisions: `one ${step}` })),
  questions: [],
  challenges: [],
});
const saveProgress = (lesson: string, steps: object, rest = {}): void =>
  localStorage.setItem(progressKey(lesson), JSON.stringify({ version: 1, lesson, steps, ...rest }));
const finished = { one: 'solved', [step]: 'solved' };
/** The tasks of a day in March, with a mark behind those that are done. */
const tasksOn = (day: string, course: Listed): string[] =>
  agendaOn(`2026-03-${day}`, course).tasks.map(({ id, isDone }) => (isDone ? `${id} ✓` : id));

test('lessons that were finished without a review history are due, those that needed hints first', () => {
  newBrowser();
  saveProgress('done', finished);
  saveProgress('older', { one: 'solved' });
  saveProgress('hard', { one: 'skipped', [step]: 'shown' }, { hints: { [step]: 3 } });
  saveProgress('begun', { one: 'solved', [step]: 'begun' });
  expect(tasksOn('02', listed('new', 'begun', 'done', 'older', 'hard'))).toEqual(['hard', 'done', 'older']);
});

test('a repair goes before other tasks that are as overdue', () => {
  newBrowser();
  const course = listed('build', 'repair');
  for (const { id } of course.lessons) saveProgress(id, finished);
  const lessons = course.lessons.map((each) => ({ ...each, minutes: each.id === 'repair' ? 4 : 3 }));
  expect(tasksOn('02', { ...course, lessons })).toEqual(['repair', 'build']);
});

test('a lesson that was finished today is due in two days', () => {
  newBrowser();
  browserReviews().recordLearned('nodes', '2026-03-02', { hints: 0, step });
  expect(agendaOn('2026-03-02', listed('nodes'))).toEqual({ tasks: [], nextIn: 2 });
});

test("the most overdue steps come first, and the day's list isn't refilled as they're solved", () => {
  newBrowser();
  const course = listed('a', 'b', 'c', 'd');
  for (const [i, { id }] of course.lessons.entries()) browserReviews().recordReview(id, `2026-03-0${4 - i}`, solved);
  expect(tasksOn('10', course)).toEqual(['d', 'c', 'b']);
  browserReviews().recordReview('c', '2026-03-10', solved);
  browserReviews().recordReview('b', '2026-03-10', { hints: 2, solved: false });
  expect(tasksOn('10', course)).toEqual(['d', 'c ✓', 'b']);
});

test('the history of a step that was replaced keeps its schedule', () => {
  newBrowser();
  saveProgress('secrets', finished);
  for (const day of ['01', '03']) browserReviews().recordReview('secrets', `2026-03-${day}`, solved);
  const lessons = [{ id: 'secrets', step: 'payments', minutes: 4, revisions: `one ${step},one payments` }];
  expect(['06', '07'].map((day) => tasksOn(day, { ...listed(), lessons }))).toEqual([[], ['secrets']]);
});

describe('a question', () => {
  const question = { lesson: 'nodes', step: 'one', id: 'why', of: 'explains', lessonAnswer: 'right' } as const;
  const course = { ...listed(), questions: [question] };
  const id = 'nodes/one/why';

  test.each([
    ['was answered right', 'solved', { explains: { 'one/why': 'right' } }],
    ['was never answered', 'solved', { predictions: { 'one/why': 'wrong' } }],
    ['is in a step that is still open', 'begun', { explains: { 'one/why': 'wrong' } }],
  ])("that %s doesn't come back", (_, state, answers) => {
    newBrowser();
    saveProgress('nodes', { one: state }, answers);
    expect(agendaOn('2026-03-02', course)).toEqual({ tasks: [], nextIn: undefined });
  });

  test('that was missed comes back on each later day, until it is answered right', () => {
    newBrowser();
    saveProgress('nodes', { one: 'solved' }, { explains: { 'one/why': 'wrong' } });
    browserReviews().recordMiss(id, '2026-03-02');
    browserReviews().recordMiss(id, '2026-03-03');
    expect(agendaOn('2026-03-02', course)).toEqual({ tasks: [], nextIn: 1 });
    expect(tasksOn('03', course)).toEqual([id]);
    browserReviews().recordAnswer(id, '2026-03-03', false);
    // The right answer has been shown by now.
    browserReviews().recordAnswer(id, '2026-03-03', true);
    expect([tasksOn('03', course), tasksOn('04', course)]).toEqual([[`${id} ✓`], [id]]);
    browserReviews().recordAnswer(id, '2026-03-04', true);
    expect(tasksOn('04', course)).toEqual([`${id} ✓`]);
    expect(agendaOn('2026-03-05', course)).toEqual({ tasks: [], nextIn: undefined });
  });
});

test('a challenge is suggested once its lesson is finished, until the day on which it is solved is over', () => {
  newBrowser();
  const course = { ...listed('nodes'), challenges: [{ id: 'stuck', after: 'nodes' }] };
  browserReviews().recordLearned('nodes', '2026-03-02', { hints: 0, step });
  saveProgress('nodes', { [step]: 'solved' });
  expect(tasksOn('02', course)).toEqual([]);
  saveProgress('nodes', finished);
  expect(tasksOn('02', course)).toEqual(['stuck']);
  localStorage.setItem(resultKey('stuck'), JSON.stringify({ took: 1, commands: [], day: '2026-03-02' }));
  expect([tasksOn('02', course), tasksOn('03', course)]).toEqual([['stuck ✓'], []]);
});

test('an incident is suggested if the site has one', () => {
  newBrowser();
  expect(agendaOn('2026-03-02', listed(), { isDone: false }).tasks).toMatchObject([{ kind: 'incident' }]);
});

test('two tabs keep each other’s work, and replace a damaged history', () => {
  newBrowser();
  localStorage.setItem(`${reviewPrefix}nodes`, '{"days":{"2026-');
  const [one, other] = [browserReviews(), browserReviews()];
  one.recordLearned('nodes', '2026-01-01', { hints: 0, step });
  other.recordReview('nodes', '2026-01-03', { hints: 1, solved: false });
  one.recordReview('nodes', '2026-01-03', solved);
  expect(other.read('nodes')).toEqual({
    learned: '2026-01-01',
    days: { '2026-01-01': { ...solved, step }, '2026-01-03': { hints: 1, solved: true } },
  });
});

test('blocked storage has no tasks, and says that it stored nothing', () => {
  newBrowser();
  const refuse = (): never => {
    throw new DOMException('Access is denied', 'SecurityError');
  };
  vi.stubGlobal('localStorage', { getItem: refuse, setItem: refuse });
  expect(tasksOn('02', listed('nodes'))).toEqual([]);
  expect(browserReviews().recordReview('nodes', '2026-01-01', solved)).toBe(false);
});

test('reviews are exported, and merged with those of the browser that imports them', async () => {
  const laptop = newBrowser();
  for (const lesson of ['nodes', 'jobs']) new ReviewStore(laptop.values).recordReview(lesson, '2026-01-01', solved);
  const { text } = await exportWork(laptop);
  const phone = newBrowser();
  browserReviews().recordReview('nodes', '2026-01-03', solved);
  await importWork(phone, text);
  expect(browserReviews().read('nodes').days).toEqual({ '2026-01-01': solved, '2026-01-03': solved });
  expect(browserReviews().read('jobs').days).toEqual({ '2026-01-01': solved });
});

test('a review task is the last own step that takes commands, unless its author chooses otherwise', async () => {
  const lesson = await readLesson('nodes');
  const { variants: _variants, ...own } = lesson.steps.at(-1)!;
  const before = lesson.steps.slice(0, -1);
  expect(reviewTasks({ ...lesson, steps: [...before, own] })).toMatchObject([{ prepared: before, steps: [own] }]);
  expect(reviewTasks({ ...lesson, steps: before })).toEqual([]);
  expect(reviewTasks({ ...lesson, steps: [{ ...own, review: false }] })).toEqual([]);
  expect(reviewTasks({ ...lesson, steps: [{ ...own, solution: [] }] })).toEqual([]);
  expect(reviewTasks({ ...lesson, steps: [{ ...before[0]!, review: true }] })).toMatchObject([{ prepared: [] }]);
});

test('a variant of a review task has other names and numbers in its goal, checks and solution', async () => {
  const [task] = reviewTasks(await readLesson('service-modes'));
  const step = withFault(task!.steps[0]!, 'wrong-count');
  expect([step]).toMatchObject([
    {
      goal: { en: expect.stringContaining('`monitor`, `orders` and `mailer`') as unknown },
      setup: expect.arrayContaining([
        'docker service create -d --name orders -p 8080:80 --mode global nginx',
      ]) as unknown,
      solution: ['docker service rm orders && docker service create --name orders -p 8080:80 --replicas 7 nginx'],
    },
  ]);
  expect(JSON.stringify(step.checks[0])).toMatch(/orders[^"]*7/);
});
