import type { Lesson, RemovedStep, Step } from './schema.ts';

/*
 * A lesson whose list of steps changes gets a new revision; revisions count from 1. Links, progress, labs and hand-ins may
 * still name the steps of an earlier one.
 */

type Revisions = readonly (readonly string[])[];

/** The number of a lesson's current revision. */
export const revisionOf = ({ revisions = [] }: Pick<Lesson, 'revisions'>): number => revisions.length + 1;

/** The step IDs of every revision, oldest first. The last one is current. */
export const allRevisions = ({ revisions = [], steps }: Lesson): Revisions => [...revisions, steps.map(({ id }) => id)];

/** The IDs that lead to a step besides its own. */
export const formerIds = ({ removed = [] }: Lesson, { id, was }: Step): string[] => [
  ...(was === undefined ? [] : [was]),
  ...removed.filter(({ replacedBy }) => replacedBy === id).map((step) => step.id),
];

/** The current step to which an ID of any revision leads. */
export const stepFor = (lesson: Lesson, id: string | undefined): Step | undefined =>
  lesson.steps.find((step) => id !== undefined && (step.id === id || formerIds(lesson, step).includes(id)));

/** The step, current or removed, by which work under an ID is graded. */
export const gradedStep = ({ steps, removed = [] }: Lesson, id: string | undefined): Step | RemovedStep | undefined =>
  steps.find((step) => id !== undefined && [step.id, step.was].includes(id)) ?? removed.find((step) => step.id === id);

/**
 * Whether a revision counts for a learner. An earlier one does only if they have worked on it, so that a newcomer can't
 * finish a lesson by solving its old, shorter list of steps.
 *
 * @param revisions as `allRevisions` returns them
 * @param began the revision in which the learner began, if that is known. Solving a removed step tells it too.
 */
export function hasWorkedOn(
  revisions: Revisions,
  revision: number,
  solved: readonly string[],
  began = Infinity,
): boolean {
  const isRemoved = (id: string): boolean => !revisions.at(-1)!.includes(id);
  return (
    revision >= Math.min(began, revisions.length) ||
    revisions[revision - 1]!.some((id) => isRemoved(id) && solved.includes(id))
  );
}

/** For work that doesn't say in which revision it began: the newest one whose first step is solved, if any is. */
export const likelyBeginning = (revisions: Revisions, solved: readonly string[]): number | undefined =>
  revisions.findLastIndex(([first]) => solved.includes(first!)) + 1 || undefined;

/** Of the revisions that count for a learner, the one in which they got furthest; the newest if there is a tie. */
export function furthestRevision(revisions: Revisions, solved: readonly string[], began?: number): number {
  const shares = revisions.map((steps, i) =>
    hasWorkedOn(revisions, i + 1, solved, began) ? steps.filter((id) => solved.includes(id)).length / steps.length : -1,
  );
  return shares.lastIndexOf(Math.max(...shares)) + 1;
}
