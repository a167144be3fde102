import type { Lesson } from '../../../lessons/model/schema.ts';
import type { Edition } from '../../render/edition.ts';

/**
 * The removed steps of a lesson that are now taught elsewhere in the course, each with its address from the lesson's page.
 * Another course may include the lesson without the one that a step has moved to.
 */
export const movedSteps = (course: Edition, { removed = [] }: Lesson): { id: string; title: string; href: string }[] =>
  removed.flatMap(({ id, title, movedTo }) =>
    movedTo && course.lessons.some((lesson) => lesson.id === movedTo.lesson)
      ? { id, title: title[course.locale], href: `../${movedTo.lesson}/#${movedTo.step}` }
      : [],
  );
