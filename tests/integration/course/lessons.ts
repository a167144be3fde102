import { describe } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import { isGuideWithoutGoals } from '../../../src/lessons/model/validate.ts';

/** All lessons and guides, with their texts. */
export const lessons = [...course.lessons, ...course.guides].map((lesson) => ({
  lesson,
  texts: course.documents.get(lesson.id)!,
}));

/** Those that have a lab in which there is something to solve. */
export const withGoals = lessons.filter(({ lesson }) => !isGuideWithoutGoals(lesson));

/** Defines a suite for each lesson and guide. It's tagged with the lesson's ID, so that `npm test -- ID` runs it. */
export function describeLessons(define: (each: (typeof lessons)[number]) => void, only = lessons): void {
  for (const each of only) describe(each.lesson.id, { tags: each.lesson.id }, () => define(each));
}
