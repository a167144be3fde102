import { asCommand } from './actions.ts';
import { hasDrills } from './drills.ts';
import type { Lesson, Step } from './schema.ts';

/** The step that a learner repeats to review a lesson: by default the last one that they solve alone, in the terminal. */
export const reviewedStep = (lesson: Lesson): Step | undefined =>
  lesson.steps.findLast(
    ({ own, review = own, solution, checks }) =>
      review && !hasDrills({ checks }) && solution.some((action) => asCommand(lesson, action)),
  );

/** A lesson's review task in each of its variants, as lessons of one step. Empty if the lesson has none. */
export function reviewTasks(lesson: Lesson): Lesson[] {
  const reviewed = reviewedStep(lesson);
  if (!reviewed) return [];
  const { steps, revisions: _revisions, removed: _removed, ...rest } = lesson;
  const prepared = steps.slice(0, steps.indexOf(reviewed));
  const variants = reviewed.variants?.map(({ step }) => step) ?? [reviewed];
  return variants.map((step) => ({ ...rest, kind: 'review', prepared, steps: [step] }));
}
