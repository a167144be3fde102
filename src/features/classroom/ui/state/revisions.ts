import { furthestRevision, likelyBeginning } from '../../../../lessons/model/revisions.ts';
import type { LessonRecord } from '../../model/protocol.ts';

/* The boards keep the work on each revision of a lesson apart, since revisions have different steps. */

interface Revision {
  readonly title: string;
  readonly steps: readonly { readonly id: string; readonly title: string }[];
}

interface WithRevisions extends Revision {
  /** Oldest first. */
  readonly earlier?: readonly Revision[];
}

/** A lesson as each of its revisions has it, oldest first. The last one is current. */
export const inEachRevision = <T extends WithRevisions>(lesson: T): (T & { readonly revision: number })[] =>
  [...(lesson.earlier ?? []), {}].map((revision, i) => ({ ...lesson, ...revision, revision: i + 1 }));

/** Among the revisions of a lesson, the newest one that has a step, or else the current one. */
export const revisionWith = <T extends Revision>(revisions: readonly T[], step: string | undefined): T | undefined =>
  revisions.findLast(({ steps }) => steps.some(({ id }) => id === step)) ?? revisions.at(-1);

/** How many steps a learner solved, and out of how many, in the revision in which they got furthest. */
export function scoreIn(
  lesson: WithRevisions,
  { solved, began }: Pick<LessonRecord, 'solved' | 'began'>,
): [solved: number, all: number] {
  const revisions = inEachRevision(lesson).map(({ steps }) => steps.map(({ id }) => id));
  const steps = revisions[furthestRevision(revisions, solved, began ?? likelyBeginning(revisions, solved)) - 1]!;
  return [steps.filter((id) => solved.includes(id)).length, steps.length];
}
