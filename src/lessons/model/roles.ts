import type { Lesson } from './schema.ts';

/** What an entry of a course is. Only a `lesson` counts toward the numbers and totals of lessons. */
export type Role = 'lesson' | 'primer' | 'project';

export const roleOf = ({ primer, project }: Pick<Lesson, 'primer' | 'project'>): Role =>
  project ? 'project' : primer ? 'primer' : 'lesson';

/** Whether a learner can finish the course without it. */
export const isOptional = (
  { id, primer }: Pick<Lesson, 'id' | 'primer'>,
  parts: readonly { readonly optional?: true; readonly lessons: readonly string[] }[],
): boolean => primer ?? parts.some(({ optional, lessons }) => optional && lessons.includes(id));

export const withRole = (lessons: readonly Lesson[], role: Role): Lesson[] =>
  lessons.filter((lesson) => roleOf(lesson) === role);
