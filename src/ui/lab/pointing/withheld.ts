import { reasonToWithhold } from '../diagrams/withheld.ts';
import type { LabPage } from '../lab-page.ts';

/** Whether the learner has a cause to find, or a prediction to make. */
export const withholdsDetails = (page: LabPage): boolean => reasonToWithhold(page) !== undefined;

/** Whether the learner is meant to come up with all commands. Exams are made of incidents. */
export function expectsRecall({ lesson: runner }: LabPage): boolean {
  if (!runner) return false;
  const { lesson, progress, shownStep, labStep } = runner;
  if (lesson.project || (lesson.kind !== undefined && lesson.kind !== 'guide')) return true;
  return lesson.steps.some(
    ({ id, own, unaided }) => (id === shownStep || id === labStep) && (own ?? unaided) && !progress.isSolved(id),
  );
}
