import { expect, it } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import { buttonSteps } from './decisions.ts';

function shareIn(lessons: readonly string[]): number {
  const { buttons, all } = buttonSteps(lessons);
  return buttons / all;
}

it.each([
  ['the first part', course.parts[0]!.lessons, 2 / 3],
  ['the core route', course.core!, 1 / 3],
  ['the whole course', course.lessons.map(({ id }) => id), 1 / 3],
])('%s leaves enough decisions to the learner', (_, lessons, most) => {
  expect(shareIn(lessons)).toBeLessThanOrEqual(most);
});

it('no required part leaves fewer decisions than the one before', () => {
  const shares = course.parts.filter(({ optional }) => !optional).map(({ lessons }) => shareIn(lessons));
  expect(shares).toEqual(shares.toSorted((a, b) => b - a));
});
