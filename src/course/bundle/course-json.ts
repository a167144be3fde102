import type { Course } from '../index.ts';
import type { buildLesson } from './build-lesson.ts';

/** Our course in the package, beside the compiled code. It has no tests. */
export const courseFile = 'course.json';

const idsOf = (items: readonly { readonly id: string }[]): string[] => items.map(({ id }) => id);

const dataOf = (course: Course) => ({
  ...course,
  lessons: idsOf(course.lessons),
  guides: idsOf(course.guides),
  challenges: idsOf(course.challenges),
  documents: [...course.documents],
  intendedFailures: [...course.intendedFailures],
  published: [...course.published],
});

export const courseToJson = (course: Course): string => JSON.stringify(dataOf(course));

export function courseFromJson(json: string, build: typeof buildLesson): Course {
  const data = JSON.parse(json) as ReturnType<typeof dataOf>;
  const published = new Map(data.published);
  const load = (id: string) => build(id, published.get(id)!);
  return {
    ...data,
    lessons: data.lessons.map((id) => load(id).content),
    guides: data.guides.map((id) => load(id).content),
    challenges: data.challenges.map((id) => load(id).challenge!),
    documents: new Map(data.documents),
    intendedFailures: new Map(data.intendedFailures),
    published,
    references: new Map(),
    warnings: new Map(),
  };
}
