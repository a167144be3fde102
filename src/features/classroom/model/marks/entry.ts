import {
  noDeadline,
  shiftOf,
  type Adjustment,
  type Assignment,
  type Entry,
  type Gradebook,
  type GradebookRow,
  type Override,
} from './assignments.ts';

/* Combines an assignment, a learner's mark and the teacher's adjustments. Every view and export of marks uses this. */

export interface Moment {
  readonly now: number;
  /** The shift of the exam that is running. */
  readonly exam?: string | null | undefined;
}

export const outOf = ({ points, parts }: Assignment): number => points ?? parts.length;

/** What this many parts of an assignment are worth. */
export const pointsFor = ({ points, parts }: Assignment, count: number): number =>
  points === undefined ? count : roundScore((count * points) / parts.length);

/** An override keeps its share of the points when the teacher changes those. */
function rescaled({ outOf: given, ...override }: Override, assignment: Assignment): Override {
  const { score } = override;
  if (score === 'excused') return override;
  return { ...override, score: roundScore((score * outOf(assignment)) / (given ?? assignment.parts.length)) };
}

/** An assignment as it applies to one learner, without a word about the others. */
export function adjusted({ excused: _excused, due, ...rest }: Assignment, adjustment: Adjustment = {}): Entry {
  const own = due === undefined ? undefined : Math.max(due, adjustment.due ?? due);
  return {
    ...rest,
    ...(own !== undefined && own < noDeadline && { due: own }),
    ...(own !== due && { isExtended: true }),
    ...(adjustment.override && { override: rescaled(adjustment.override, rest) }),
  };
}

export function entryOf({ marks, adjustments }: GradebookRow, assignment: Assignment): Entry {
  const mark = marks[assignment.item];
  return { ...adjusted(assignment, adjustments?.[assignment.item]), ...(mark && { mark }) };
}

/** The last deadline that anyone has for an assignment, including extensions; undefined if there is none. */
export function lastDeadline({ assignments, rows }: Pick<Gradebook, 'assignments' | 'rows'>): number | undefined {
  const deadlines = assignments
    .filter(({ isWithdrawn }) => !isWithdrawn)
    .flatMap((assignment) => [assignment, ...rows.map((row) => entryOf(row, assignment))])
    .flatMap(({ due }) => due ?? []);
  return deadlines.length > 0 ? Math.max(...new Set(deadlines)) : undefined;
}

/** Whether the time for an assignment has passed. An exam is over once it's no longer the running one. */
export const isOver = ({ due, isExam, item }: Assignment, { now, exam }: Moment): boolean =>
  isExam ? shiftOf(item) !== exam : due !== undefined && now > due;

/** The score that counts. Undefined if the learner hasn't started, or no replay has settled the mark yet. */
export function scoreOf(entry: Entry, countsLateWork = true): number | 'excused' | undefined {
  const { mark, override } = entry;
  if (override) return override.score;
  if (!mark || mark.isGrading || (mark.unconfirmed && mark.score === 0)) return undefined;
  return pointsFor(entry, mark.score - (countsLateWork ? 0 : (mark.late ?? 0)));
}

/** A learner's total, and what it's out of. */
export function totalOf(entries: readonly Entry[], countsLateWork = true): [total: number, outOf: number] {
  let [total, most] = [0, 0];
  for (const entry of entries) {
    const score = scoreOf(entry, countsLateWork) ?? 0;
    if (score === 'excused') continue;
    total += score;
    most += outOf(entry);
  }
  return [roundScore(total), roundScore(most)];
}

/** The total of the scores that the gradebook shows. Unlike an export, it includes those that may still rise. */
export const totalSoFar = (entries: readonly Entry[]): [total: number, outOf: number] =>
  totalOf(entries.map((entry) => (entry.mark ? { ...entry, mark: { ...entry.mark, isGrading: false } } : entry)));

/** Scores have two decimal places, as in Canvas's gradebook. */
export const roundScore = (score: number): number => Math.round(score * 100) / 100;
