import type { Role } from '../../../lessons/model/roles.ts';

/** The largest thing that a learner has finished with a lesson. `steps`: the lesson still has unsolved steps. */
export type Milestone = 'steps' | 'lesson' | 'part' | 'course';

/**
 * What a lesson completes, in whichever order the lessons were done. A part takes either its lessons or its projects.
 *
 * @param parts the IDs of the lessons in each part of the course
 */
export function milestoneOf(
  lesson: string,
  parts: readonly (readonly string[])[],
  done: ReadonlySet<string>,
  roleOf: (id: string) => Role = () => 'lesson',
): Milestone {
  const isComplete = (part: readonly string[]): boolean =>
    part.every((id) => roleOf(id) === 'primer') ||
    (['lesson', 'project'] as const)
      .map((role) => part.filter((id) => roleOf(id) === role))
      .some((ids) => ids.length > 0 && ids.every((id) => done.has(id)));
  if (!done.has(lesson)) return 'steps';
  if (roleOf(lesson) === 'primer') return 'lesson';
  if (parts.every(isComplete)) return 'course';
  return isComplete(parts.find((part) => part.includes(lesson))!) ? 'part' : 'lesson';
}
