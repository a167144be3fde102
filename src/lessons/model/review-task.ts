import { asCommand } from './actions.ts';
import type { Lesson, Step } from './schema.ts';

/** The step that a learner repeats to review a lesson: the last one that they solve alone, in the terminal. */
export const reviewedStep = (lesson: Lesson): Step | undefined =>
  lesson.steps.findLast(
    ({ own, review, solution }) => own && review !== false && solution.some((action) => asCommand(lesson, action)),
  );

/** A lesson's review task, as a lesson of one step. Undefined if the lesson has none. */
export function reviewTask(lesson: Lesson): Lesson | undefined {
  const step = reviewedStep(lesson);
  if (!step) return undefined;
  const { steps, revisions: _revisions, removed: _removed, ...rest } = lesson;
  return { ...rest, kind: 'review', prepared: steps.slice(0, steps.indexOf(step)), steps: [step] };
}
