import { expect, test } from 'vitest';
import {
  continuation,
  countedSteps,
  ownTask,
  solvedIn,
  type LessonState,
} from '../../../../src/ui/storage/course-progress.ts';

const lesson = (id: string, ...states: (string | undefined)[]): LessonState => ({
  id,
  steps: ['a', 'b'],
  states: states.length > 0 ? (Object.fromEntries(['a', 'b'].map((step, i) => [step, states[i]])) as never) : undefined,
});
const fresh = lesson('fresh');
const done = lesson('done', 'solved', 'shown');

test('a new learner begins with the first lesson', () => {
  expect(continuation([fresh, lesson('later')], undefined)).toMatchObject({ id: 'fresh', begun: false, step: 1 });
});

test('the course continues with the lesson that was open last, otherwise with the last one that was begun', () => {
  const lessons = [lesson('one', 'solved', 'begun'), lesson('two', 'begun'), fresh];
  expect(continuation(lessons, 'one')).toEqual({ id: 'one', begun: true, step: 2, skipped: false });
  for (const unknown of [undefined, 'renamed'])
    expect(continuation(lessons, unknown)).toMatchObject({ id: 'two', step: 1 });
});

test('after a lesson that is done comes the next open one, then what was left before', () => {
  expect(continuation([done, lesson('half', 'solved'), done, fresh], 'done')?.id).toBe('half');
  expect(continuation([fresh, done], 'done')?.id).toBe('fresh');
  expect(continuation([done, done], 'done')).toBeUndefined();
});

test('a lesson in which only a skipped step is left continues at that step', () => {
  const half = lesson('half', 'skipped', 'solved');
  expect(continuation([half], 'half')).toEqual({ id: 'half', begun: true, step: 1, skipped: true });
  expect(solvedIn(half)).toBe(1);
});

test('a lesson that was done before it had a task at its end stays done', () => {
  const steps = ['a', ownTask];
  expect(countedSteps(steps, { a: 'solved' })).toEqual(['a']);
  expect(countedSteps(steps, { a: 'solved', [ownTask]: 'begun' })).toEqual(steps);
  expect(countedSteps(steps, { a: 'begun' })).toEqual(steps);
  expect(countedSteps(steps, undefined)).toEqual(steps);
});

test('a lesson continues where the learner was, even if that step counts as solved', () => {
  expect(continuation([{ ...lesson('one', 'solved'), at: 'a' }], 'one')).toMatchObject({ step: 1, skipped: false });
  expect(continuation([{ ...lesson('one', 'solved'), at: 'removed' }], 'one')).toMatchObject({ step: 2 });
});

test('the course stays at a last step that was only opened, until the learner goes to another lesson', () => {
  const opened = { ...done, at: 'b', isEndUnread: true };
  expect(continuation([opened, fresh], 'done')).toEqual({ id: 'done', begun: true, step: 2, skipped: false });
  expect(continuation([opened, { ...done, id: 'later' }], 'later')).toBeUndefined();
});

test('the course continues in an optional lesson only if the learner was there last', () => {
  const optional = { ...lesson('optional', 'solved'), isOptional: true };
  expect(continuation([optional, done], 'done')).toBeUndefined();
  expect(continuation([optional, done], 'optional')?.id).toBe('optional');
});
