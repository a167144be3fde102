import { course } from '../../course/built-in.ts';
import type { LessonDocument } from '../../lessons/document.ts';
import type { Lesson } from '../../lessons/schema.ts';
import type { Locale } from '../words/index.ts';

/* All lessons, for the build of the site. In the browser, a page loads only its own. */

export const { lessons, guides, parts } = course;

/** The text of a lesson or guide in each language. */
export const documentsOf = ({ id }: Lesson): Readonly<Record<Locale, LessonDocument>> => course.documents.get(id)!;

/**
 * A lesson or a guide.
 * @throws Error where there is none of that name
 */
export function lessonNamed(id: string): Lesson {
  const found = [...lessons, ...guides].find((lesson) => lesson.id === id);
  if (!found) throw new Error(`no lesson ${id}`);
  return found;
}

/**
 * The lesson of the page that is being built.
 * @throws Error on a page without one
 */
export function lessonOf({ lesson }: App.Locals): Lesson {
  if (!lesson) throw new Error('A lesson component stands on a page without a lesson.');
  return lesson;
}

/** The number that readers see: the place in the course of a lesson, or among the challenges. */
export const shownNumber = (lesson: Lesson): number =>
  lesson.kind ? lesson.number : lessons.findIndex(({ id }) => id === lesson.id) + 1;
