import { expect, test } from 'vitest';
import { milestoneOf } from '../../../../src/ui/lesson/ending/milestone.ts';

const parts = [['a', 'b'], ['c']];

test.each([
  ['b', 'a c', 'steps'],
  ['b', 'b', 'lesson'],
  ['b', 'b c', 'lesson'],
  ['a', 'a b', 'part'],
  ['c', 'a c', 'part'],
  ['a', 'a b c', 'course'],
])('lesson %s, with %s finished: %s', (lesson, done, milestone) => {
  expect(milestoneOf(lesson, parts, new Set(done.split(' ')))).toBe(milestone);
});
