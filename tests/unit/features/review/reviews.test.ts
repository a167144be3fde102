import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { progressKey } from '../../../../src/client/storage/progress-store.ts';
import { ReviewStore } from '../../../../src/features/review/model/review-store.ts';
import { exportWork, importWork } from '../../../../src/client/storage/work-file.ts';
import { reviewTasks } from '../../../../src/lessons/model/review-task.ts';
import { browserReviews, currentAgenda } from '../../../../src/features/review/model/reviews.ts';
import { readLesson } from '../../../support/content.ts';
import { newBrowser, restoreBrowser } from '../../client/browser-storage.ts';
import { reviewPrefix } from '../../../../src/client/storage/review-history.ts';

afterEach(restoreBrowser);

const solved = { hints: 0, solved: true };
const step = 'on-your-own';
const listed = (...lessons: string[]) =>
  lessons.map((lesson) => ({ lesson, step, progress: progressKey(lesson), revisions: `one ${step}` }));
const saveProgress = (lesson: string, steps: object, hints = {}): void =>
  localStorage.setItem(progressKey(lesson), JSON.stringify({ version: 1, lesson, steps, hints }));

test('lessons that were finished without a review history are due, those that needed hints first', () => {
  newBrowser();
  saveProgress('done', { one: 'solved', [step]: 'solved' });
  saveProgress('older', { one: 'solved' });
  saveProgress('hard', { one: 'skipped', [step]: 'shown' }, { [step]: 3 });
  saveProgress('begun', { one: 'solved', [step]: 'begun' });
  const { today, later } = currentAgenda(listed('new', 'begun', 'done', 'older', 'hard'));
  expect([today.map(({ lesson }) => lesson), later]).toEqual([['hard', 'done', 'older'], []]);
});

test('a lesson that was finished today is due in two days', () => {
  newBrowser();
  vi.setSystemTime(new Date(2026, 2, 2, 12));
  onTestFinished(() => void vi.useRealTimers());
  browserReviews().recordLearned('nodes', '2026-03-02', 0);
  expect(currentAgenda(listed('nodes'))).toMatchObject({ today: [], later: [{ dueIn: 2, isReviewedToday: false }] });
});

test('two tabs keep each other’s work, and replace a damaged history', () => {
  newBrowser();
  localStorage.setItem(`${reviewPrefix}nodes`, '{"days":{"2026-');
  const [one, other] = [browserReviews(), browserReviews()];
  one.recordLearned('nodes', '2026-01-01', 0);
  other.recordReview('nodes', '2026-01-03', { hints: 1, solved: false });
  one.recordReview('nodes', '2026-01-03', solved);
  expect(other.read('nodes')).toEqual({
    learned: '2026-01-01',
    days: { '2026-01-01': solved, '2026-01-03': { hints: 1, solved: true } },
  });
});

test('blocked storage has no tasks, and says that it stored nothing', () => {
  newBrowser();
  const refuse = (): never => {
    throw new DOMException('Access is denied', 'SecurityError');
  };
  vi.stubGlobal('localStorage', { getItem: refuse, setItem: refuse });
  expect(currentAgenda(listed('nodes'))).toEqual({ today: [], later: [] });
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
  const [task] = reviewTasks(await readLesson('self-healing'));
  expect(task!.steps).toMatchObject([
    {
      goal: { en: 'Make `cart` wait 45 seconds before each restart.' },
      setup: expect.arrayContaining(['docker service create -d --name cart demo/web:2.0-crash']) as unknown,
      checks: [{ name: expect.stringMatching(/cart.*45/) }, { name: expect.stringContaining('cart') }],
      solution: ['docker service update -d --restart-delay 45s cart'],
    },
  ]);
});
