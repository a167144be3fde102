import type { LearnerRow } from '../../model/protocol.ts';

/* Counts of the whole class. They name nobody, so they can be projected. */

/** The value that occurs most often. */
export function commonest(all: readonly (string | undefined)[]): string | undefined {
  const counts = new Map<string, number>();
  for (const one of all) if (one !== undefined) counts.set(one, (counts.get(one) ?? 0) + 1);
  return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0];
}

export interface Places {
  /** How many learners are at each step. */
  readonly atStep: readonly number[];
  readonly finished: number;
  /** In another lesson, or in none yet. */
  readonly elsewhere: number;
}

/**
 * Where the learners are in a lesson. Those who have solved its last step count as finished, even if they have moved on.
 * @param steps the steps that the class does
 */
export function placesIn(lesson: string, steps: readonly string[], learners: readonly LearnerRow[]): Places {
  const places = learners.map(({ standing, records }) => {
    const solved = records.find((record) => record.lesson === lesson)?.solved ?? [];
    if (solved.includes(steps.at(-1) ?? '')) return 'finished';
    if (standing?.lesson !== lesson) return 'elsewhere';
    return steps.includes(standing.step) ? standing.step : 'elsewhere';
  });
  const count = (place: string): number => places.filter((each) => each === place).length;
  return { atStep: steps.map(count), finished: count('finished'), elsewhere: count('elsewhere') };
}

/**
 * The options that learners chose, including those who have left the lesson since.
 * @param prediction `STEP/PREDICTION`
 */
export const votesOn = (lesson: string, prediction: string, learners: readonly LearnerRow[]): string[] =>
  learners.flatMap(
    ({ standing, records }) =>
      (standing?.lesson === lesson ? standing.guesses?.[prediction] : undefined) ??
      records.find((record) => record.lesson === lesson)?.guesses?.[prediction] ??
      [],
  );
