import type { Agenda, Schedule } from '../model/schedule.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { reviewWords } from '../words/index.ts';

/** `tomorrow`, `in 4 days`. */
export const inDays = (days: number, locale: Locale): string =>
  fill(days === 1 ? reviewWords[locale].tomorrow : reviewWords[locale].inDays, { n: days });

/** A sentence that says what is due, or when the next task will be. */
export function summaryOf({ today, later }: Agenda<Schedule>, locale: Locale): string {
  const w = reviewWords[locale];
  const [next] = later;
  if (today.length > 0) return fill(w.dueToday, { n: today.length });
  if (!next) return w.nothingYet;
  const when = inDays(Math.max(next.dueIn, 1), locale);
  return fill(later.some(({ isReviewedToday }) => isReviewedToday) ? w.doneToday : w.nothingDue, { when });
}
