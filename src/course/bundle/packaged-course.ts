/* The package has no `content/`. There, this module takes the place of `built-in.ts` and `loaders.ts`. */
import { readFileSync } from 'node:fs';
import type { Course } from '../index.ts';
import type { Loaders } from '../loaders.ts';
import { buildLesson } from './build-lesson.ts';
import { courseFile, courseFromJson } from './course-json.ts';

export const course: Course = courseFromJson(readFileSync(new URL(courseFile, import.meta.url), 'utf8'), buildLesson);

const loadersOf = <T extends { readonly id: string }>(items: readonly T[]): Loaders<T> =>
  Object.fromEntries(items.map((item) => [item.id, () => Promise.resolve({ default: item })]));

export const lessons = loadersOf(course.lessons);
export const guides = loadersOf(course.guides);
export const challenges = loadersOf(course.challenges);
