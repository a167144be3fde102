import { asCommand } from './actions.ts';
import { hasDrills } from './drills.ts';
import type { Lesson, Step } from './schema.ts';

/** The step that a learner repeats to review a lesson: by default the last one that they solve alone, in the terminal. */
export const reviewedStep = (lesson: Lesson): Step | undefined =>
  lesson.steps.findLast(
    ({ own, review = own, solution, checks }) =>
      review && !hasDrills({ checks }) && solution.some((action) => asCommand(lesson, action)),
  );

/** A step in each of its variants, as lessons of one step. By default it's the review task, if the lesson has one. */
export function reviewTasks(lesson: Lesson, reviewed = reviewedStep(lesson)): Lesson[] {
  if (!reviewed) return [];
  const { steps, revisions: _revisions, removed: _removed, ...rest } = lesson;
  const prepared = steps.slice(0, steps.indexOf(reviewed));
  const variants = reviewed.variants?.map(({ step }) => step) ?? [reviewed];
  return variants.map((step) => ({ ...rest, kind: 'review', prepared, steps: [step] }));
}
