import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { localValues } from '../../../src/client/storage/browser.ts';
import { progressKey, ProgressStore } from '../../../src/client/storage/progress-store.ts';
import { newProgress, withAnswer, withStep, type Progress } from '../../../src/lessons/model/progress.ts';
import { memoryStorage } from '../ui/memory-storage.ts';
import { LessonProgress } from '../../../src/client/lesson-progress.ts';
import { asLesson, challengeStep } from '../../../src/lessons/model/challenge.ts';
import { readChallenge } from '../../support/content.ts';

let store: ProgressStore;

beforeEach(() => {
  vi.stubGlobal('localStorage', memoryStorage());
  store = new ProgressStore(localValues());
});
afterEach(() => void vi.unstubAllGlobals());

const storedSteps = (): Progress['steps'] =>
  (JSON.parse(localStorage.getItem(progressKey('nodes'))!) as Progress).steps;

test('steps that only another version of the lesson has stay in the progress', () => {
  store.write(withStep(newProgress('nodes'), 'elsewhere', 'solved'), true);
  store.write(withStep(newProgress('nodes'), 'here', 'begun'), true);
  expect(storedSteps()).toEqual({ elsewhere: 'solved', here: 'begun' });
});

test.each(['begun', 'skipped'] as const)('a solved step stays solved when a second tab has it as %s', (state) => {
  store.write(withStep(newProgress('nodes'), 'one', 'solved'), true);
  new ProgressStore(localValues()).write(withStep(newProgress('nodes'), 'one', state), true);
  expect(storedSteps()).toEqual({ one: 'solved' });
});

test.each(['{', 'null', '"text"'])('progress that cannot be read is replaced: %s', (text) => {
  localStorage.setItem(progressKey('nodes'), text);
  store.write(withStep(newProgress('nodes'), 'here', 'begun'), true);
  expect(storedSteps()).toEqual({ here: 'begun' });
  expect(store.problem.value).toBeUndefined();
});

test('a tab keeps the answers that it has never seen, and removes only those that it has forgotten', () => {
  const answered = (step: string): Progress => withAnswer(newProgress('nodes'), step, 0, { option: 'a', right: true });
  const storedAnswers = (): string[] =>
    Object.keys((JSON.parse(localStorage.getItem(progressKey('nodes'))!) as Progress).answers!);
  new ProgressStore(localValues()).write(answered('imported'), true);
  store.write(answered('own'), true);
  expect(storedAnswers()).toEqual(['imported/0', 'own/0']);
  store.write(newProgress('nodes'), true);
  expect(storedAnswers()).toEqual(['imported/0']);
});

test('blocked storage is reported', () => {
  vi.stubGlobal('localStorage', undefined);
  store.write(newProgress('nodes'), true);
  expect(store.problem.value).toBe('blocked');
});

test("a challenge's Why? stays unlocked, and counts as a hint without showing the solution", async () => {
  const lesson = asLesson(await readChallenge('stuck-at-zero'));
  new LessonProgress(lesson, store).openWhy(challengeStep);
  const progress = new LessonProgress(lesson, store);
  expect([progress.isWhyOpen(challengeStep), progress.hintLevel(challengeStep)]).toEqual([true, 0]);
  expect(Object.values(progress.current.hints)).toEqual([1]);
});
