import schedule from './daily-schedule.json' with { type: 'json' };
import { maxSeed, mixtures, type Difficulty, type IncidentId } from './id.ts';

/* The incident of the day. It depends on nothing but the date, so no server has to announce it. */

/** A date on the learner's calendar, as the number of days since 1970-01-01. */
export type CalendarDay = number;

/** 2026-12-30, the first day of version 2. Past dates must keep their incidents. */
export const scheduleStart: CalendarDay = 20_817;

/** From Monday to Sunday. */
const week: readonly Difficulty[] = ['easy', 'easy', 'medium', 'medium', 'hard', 'hard', 'medium'];

/** In version 1, the distance between the seeds of two days. It's coprime with `maxSeed`, so no seed comes up twice. */
const stride = 618_031;

/** Unlike `%`, never negative: a clock can be set to a date before 1970. */
const modulo = (n: number, divisor: number): number => ((n % divisor) + divisor) % divisor;

/** Day 0 was a Thursday. */
export const difficultyOn = (day: CalendarDay): Difficulty => week[modulo(day + 3, 7)]!;

const seedOfVersion1 = (day: CalendarDay): number => modulo(day * stride, maxSeed) + 1;

/**
 * The schedule has the seeds of 53 weeks, in which no cause repeats within 21 days (`scripts/generate/daily-schedule.ts`). Each
 * later round has other seeds with the same causes.
 */
function scheduledSeed(day: CalendarDay): number {
  const n = day - scheduleStart;
  const round = Math.floor(n / schedule.length) % Math.floor(maxSeed / mixtures);
  return schedule[n % schedule.length]! + round * mixtures;
}

export const dailyIncident = (day: CalendarDay): IncidentId =>
  day < scheduleStart
    ? { version: 1, difficulty: difficultyOn(day), seed: seedOfVersion1(day) }
    : { version: 2, difficulty: difficultyOn(day), seed: scheduledSeed(day) };

/** Version 1's choice counts too, because an offline copy that has only that generator doesn't know of the schedule. */
export function isDailyIncident({ version, difficulty, seed }: IncidentId, day: CalendarDay): boolean {
  const daily = dailyIncident(day);
  const isChosen = version === 1 ? seed === seedOfVersion1(day) : version === daily.version && seed === daily.seed;
  return isChosen && difficulty === daily.difficulty;
}
