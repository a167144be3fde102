/** The largest thing that a learner has finished with a lesson. `steps`: the lesson still has unsolved steps. */
export type Milestone = 'steps' | 'lesson' | 'part' | 'course';

/**
 * What a lesson completes, in whichever order the lessons were done.
 *
 * @param parts the IDs of the lessons in each part of the course
 */
export function milestoneOf(
  lesson: string,
  parts: readonly (readonly string[])[],
  done: ReadonlySet<string>,
): Milestone {
  const areDone = (lessons: readonly string[]): boolean => lessons.every((id) => done.has(id));
  if (!done.has(lesson)) return 'steps';
  if (parts.every(areDone)) return 'course';
  return areDone(parts.find((part) => part.includes(lesson))!) ? 'part' : 'lesson';
}
