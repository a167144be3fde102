import { expect, test } from 'vitest';
import { milestoneOf } from '../../../../src/ui/lesson/ending/milestone.ts';

const parts = [{ ids: ['a', 'b'] }, { ids: ['c'] }, { ids: ['extra'], optional: true }];

test.each([
  ['b', 'a c', 'steps'],
  ['b', 'b', 'lesson'],
  ['b', 'b c', 'lesson'],
  ['a', 'a b', 'part'],
  ['c', 'a c', 'part'],
  ['a', 'a b c', 'course'],
  ['extra', 'a b c extra', 'part'],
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
  expect(
    milestoneOf(lesson, [{ ids: ['primer', 'a', 'b', 'project'] }, { ids: ['c'] }], new Set(done.split(' ')), roleOf),
  ).toBe(milestone);
});
