import type { Lesson } from '../../lessons/model/schema.ts';

/**
 * The lesson of the page that is being rendered.
 * @throws Error on a page without one
 */
export function lessonOf({ lesson }: App.Locals): Lesson {
  if (!lesson) throw new Error('A lesson component was used on a page without a lesson.');
  return lesson;
}
