import { describe } from 'vitest';
import { course } from '../../../src/course/built-in.ts';

/** All lessons and guides, with their texts. */
export const lessons = [...course.lessons, ...course.guides].map((lesson) => ({
  lesson,
  texts: course.documents.get(lesson.id)!,
}));

/** Defines a suite for each lesson and guide. It's tagged with the lesson's ID, so that `npm test -- ID` runs it. */
export function describeLessons(define: (each: (typeof lessons)[number]) => void, only = lessons): void {
  for (const each of only) describe(each.lesson.id, { tags: each.lesson.id }, () => define(each));
}
