import { expect, test } from 'vitest';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { Activity } from '../../../src/embed/scorm/activity.ts';
import { CourseRecord, fitsOneActivity } from '../../../src/embed/scorm/course-record.ts';
import { findApi } from '../../../src/embed/scorm/find-api.ts';
import { readProgress, storageLimit, writeProgress } from '../../../src/embed/scorm/progress.ts';
import { Moodle } from './moodle.ts';
import { steps } from './scorm-visit.ts';

const lessons = ['a', 'b', 'c', 'd'];

/** Opens a lesson of a course that is one activity, in a browser that has nothing stored. */
function visit(moodle: Moodle, id: string, all = lessons) {
  const record = new CourseRecord(
    findApi(moodle.launch('course') as unknown as Window)!,
    all,
    { id, steps },
    Date.now(),
  );
  const surroundings = { api: record, store: new MemoryBackend().values, path: id, onState: () => undefined };
  return { record, activity: new Activity({ steps, unchecked: [] }, surroundings) };
}

test('with Moodle’s default grading, a course earns its share for each lesson, and is complete after all', () => {
  const moodle = new Moodle();
  const grades = lessons.map((lesson) => {
    const { activity } = visit(moodle, lesson);
    for (const step of steps) activity.solved(step, false);
    return [moodle.grades.highest, moodle.grades.learningObjects];
  });
  expect(grades).toEqual([
    [25, 0],
    [50, 0],
    [75, 0],
    [100, 1],
  ]);
  visit(moodle, 'new', [...lessons, 'new']).activity.solved('one', false);
  expect(moodle.grades).toMatchObject({ highest: 100, learningObjects: 1 });
});

test('each lesson resumes from its own record', () => {
  const moodle = new Moodle();
  const { activity } = visit(moodle, 'a');
  activity.solved('one', true);
  activity.add({ solved: [], shown: [], files: 'packed' });
  activity.opened('three');
  expect(visit(moodle, 'b').activity.stepToOpen).toBeUndefined();
  const again = visit(moodle, 'a').activity;
  expect([again.stepToOpen, again.progress]).toEqual(['three', { solved: ['one'], shown: ['one'], files: 'packed' }]);
});

test('two windows with different lessons keep each other’s steps', () => {
  const moodle = new Moodle();
  const [first, second] = [visit(moodle, 'a'), visit(moodle, 'b')];
  first.record.onChange = (text) => second.record.adopt(text);
  first.activity.solved('one', false);
  second.activity.solved('two', false);
  expect(['a', 'b'].map((id) => visit(moodle, id).activity.progress.solved)).toEqual([['one'], ['two']]);
});

test('a course that an LMS has no room for is recognized', () => {
  const course = (length: number) => Array.from({ length }, (_, i) => ({ id: `lesson-${i}`, steps }));
  expect([fitsOneActivity(course(60)), fitsOneActivity(course(120))]).toEqual([true, false]);
});

test('a project’s files are left out of the record if there is no room for them', () => {
  const progress = { solved: ['one'], shown: [], files: 'x'.repeat(storageLimit) };
  expect(readProgress(writeProgress(progress), steps)).toEqual({ solved: ['one'], shown: [] });
});

test('a lesson that was left open on another computer undoes nothing of the course', () => {
  const moodle = new Moodle();
  const left = visit(moodle, 'a').activity;
  for (const lesson of lessons) {
    const { activity } = visit(moodle, lesson);
    for (const step of steps) activity.solved(step, false);
  }
  left.opened('two');
  left.solved('two', true);
  expect(moodle.grades).toMatchObject({ highest: 100, learningObjects: 1 });
  expect(lessons.map((id) => visit(moodle, id).activity.atLaunch)).toEqual(
    lessons.map(() => ({ solved: 4, isComplete: true })),
  );
});
