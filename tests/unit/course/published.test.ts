import { expect, it } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import { buildLesson } from '../../../src/course/bundle/build-lesson.ts';
import { courseFromJson, courseToJson } from '../../../src/course/bundle/course-json.ts';
import type { Course } from '../../../src/course/index.ts';
import type { LessonData } from '../../../src/lessons/formats/data.ts';
import { embeddableIn } from '../../../src/lessons/model/embeddable.ts';

const outlineOf = (from: Course) =>
  [...embeddableIn(from), ...from.guides].map(({ id, number, steps }) => ({
    id,
    number,
    steps: steps.map(({ goal, checks, outputs }) => ({ goal, outputs, checks: checks.map(({ name }) => name) })),
  }));

it('builds all of our course again from its JSON and its lab.ts files', () => {
  const packaged = courseFromJson(courseToJson(course), buildLesson);
  expect(outlineOf(packaged)).toEqual(outlineOf(course));
  expect(packaged.documents.get('secrets')).toEqual(course.documents.get('secrets'));
});

it("doesn't give our lab.ts to another author's lesson of the same name", () => {
  const { lesson } = course.published.get('configs') as { lesson: LessonData };
  expect(() => buildLesson('configs', { lesson })).toThrow('lab.ts must export "answers"');
});
