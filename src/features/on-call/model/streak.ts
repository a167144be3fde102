import { isDailyIncident, type CalendarDay } from './daily.ts';
import type { IncidentResult } from './result.ts';

/* The streak is computed from the results and never stored, so a wrong clock or a second tab can't damage it. */

export interface Streak {
  /** The number of days whose incident was resolved. A missed day isn't counted, and two in a row end the streak. */
  readonly days: number;
  /** Whether yesterday was missed, so that the streak ends unless today's incident is resolved. */
  readonly isAtRisk: boolean;
}

/**
 * The day that a result counts for, if any. An attempt may run past midnight. It may also begin a day early, with a link
 * from someone in a time zone where it's already tomorrow.
 */
export function countedDay({ id, resolved, isFirstTry, began, ended }: IncidentResult): CalendarDay | undefined {
  if (!resolved || !isFirstTry) return undefined;
  return [began, began + 1].find((day) => isDailyIncident(id, day) && ended <= day + 1);
}

export function streakOf(results: readonly IncidentResult[], today: CalendarDay): Streak {
  const counted = new Set(results.map(countedDay));
  // Traveling west can put a result into tomorrow. Any later date comes from a wrong clock. Today isn't missed yet.
  const latest = [today + 1, today, today - 1, today - 2].find((day) => counted.has(day));
  let days = 0;
  for (let day = latest; day !== undefined; day = [day - 1, day - 2].find((earlier) => counted.has(earlier))) days++;
  return { days, isAtRisk: latest === today - 2 };
}
