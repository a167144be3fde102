import { expect, test } from 'vitest';
import { planDay, type Task } from '../../../../src/features/review/model/plan.ts';

const minutes = { step: 4, question: 1, challenge: 5, incident: 5 };
const tasks = (kind: Task['kind'], ids: string): Task[] =>
  ids.split('').map((id) => ({ kind, id, minutes: minutes[kind], isDone: false }));
const [steps, questions, challenges, incident] = [
  tasks('step', 'ABC'),
  tasks('question', 'qrstu'),
  tasks('challenge', 'XY'),
  tasks('incident', '!'),
];
const planned = (day: number, ...candidates: Task[][]): string =>
  planDay(candidates.flat(), day)
    .map(({ id }) => id)
    .join('');

test('steps and questions take turns, for up to ten minutes', () => {
  expect(planned(1, steps, questions, challenges, incident)).toBe('AqBr');
});

test('every third day has a challenge, however much is due', () => {
  expect([0, 3].map((day) => planned(day, steps, questions, challenges, incident))).toEqual(['AqX', 'AqY']);
});

test('challenges and incidents take turns to fill the time that is left', () => {
  expect([1, 2].map((day) => planned(day, steps.slice(0, 1), challenges, incident))).toEqual(['A!', 'AX']);
  expect(planned(2, challenges, incident)).toBe('X!');
});

test('a day has at most three questions', () => {
  expect(planned(1, questions)).toBe('qrs');
});

test("a challenge that was solved today is that day's", () => {
  expect(planned(2, [challenges[0]!, { ...challenges[1]!, isDone: true }])).toBe('Y');
});

test('nothing is made up', () => {
  expect(planned(0)).toBe('');
});
