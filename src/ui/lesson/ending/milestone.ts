import type { Role } from '../../../lessons/model/roles.ts';

/** The largest thing that a learner has finished with a lesson. `steps`: the lesson still has unsolved steps. */
export type Milestone = 'steps' | 'lesson' | 'part' | 'course';

/**
 * What a lesson completes, in whichever order the lessons were done. A part takes either its lessons or its projects.
 */
export function milestoneOf(
  lesson: string,
  parts: readonly { readonly ids: readonly string[]; readonly optional?: boolean | undefined }[],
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
  const own = parts.find(({ ids }) => ids.includes(lesson))!;
  if (!own.optional && parts.every(({ ids, optional }) => optional === true || isComplete(ids))) return 'course';
  return isComplete(own.ids) ? 'part' : 'lesson';
}
