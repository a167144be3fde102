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

test.each([
  ['a', 'a b', 'part'],
  ['project', 'project', 'part'],
  ['c', 'project c', 'course'],
  ['c', 'a b c', 'course'],
  ['primer', 'primer a b c', 'lesson'],
  ['a', 'primer a', 'lesson'],
])('a part takes its lessons or its project, but never its primer: %s, with %s finished', (lesson, done, milestone) => {
  const roleOf = (id: string) => (id === 'primer' || id === 'project' ? id : 'lesson');
  expect(milestoneOf(lesson, [['primer', 'a', 'b', 'project'], ['c']], new Set(done.split(' ')), roleOf)).toBe(
    milestone,
  );
});
