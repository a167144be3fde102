import type { Lesson } from '../../lessons/model/schema.ts';

/** The whole hours that some lessons take. */
export const hoursOf = (lessons: readonly Lesson[]): number =>
  Math.round(lessons.reduce((sum, { minutes }) => sum + minutes, 0) / 60);
