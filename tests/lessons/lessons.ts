import { course } from '../../src/course/built-in.ts';

/** All lessons and guides, with their texts. */
export const lessons = [...course.lessons, ...course.guides].map((lesson) => ({
  lesson,
  texts: course.documents.get(lesson.id)!,
}));
