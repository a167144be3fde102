import { maxSeed, type Difficulty, type IncidentId } from './id.ts';

/* The incident of the day. It depends on nothing but the date, so no server has to announce it. */

/** A date on the learner's calendar, as the number of days since 1970-01-01. */
export type CalendarDay = number;

/**
 * The first day on which each version of the generator is used. Past dates must keep their incidents, so only add rows,
 * with a day that is later than the release.
 */
const versions: readonly { readonly from: CalendarDay; readonly version: number }[] = [{ from: -Infinity, version: 1 }];

/** From Monday to Sunday. */
const week: readonly Difficulty[] = ['easy', 'easy', 'medium', 'medium', 'hard', 'hard', 'medium'];

/** The distance between the seeds of two days in a row. It's coprime with `maxSeed`, so no seed comes up twice. */
const stride = 618_031;

/** Unlike `%`, never negative: a clock can be set to a date before 1970. */
const modulo = (n: number, divisor: number): number => ((n % divisor) + divisor) % divisor;

export const dailyIncident = (day: CalendarDay): IncidentId => ({
  version: versions.findLast(({ from }) => from <= day)!.version,
  // Day 0 was a Thursday.
  difficulty: week[modulo(day + 3, 7)]!,
  seed: modulo(day * stride, maxSeed) + 1,
});

/** Any version counts, because an offline copy of an older release doesn't know that a newer generator has taken over. */
export function isDailyIncident({ difficulty, seed }: IncidentId, day: CalendarDay): boolean {
  const daily = dailyIncident(day);
  return daily.seed === seed && daily.difficulty === difficulty;
}
