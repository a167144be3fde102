import type { Agenda } from '../model/agenda.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { reviewWords } from '../words/index.ts';

/** `tomorrow`, `in 4 days`. */
export const inDays = (days: number, locale: Locale): string =>
  fill(days === 1 ? reviewWords[locale].tomorrow : reviewWords[locale].inDays, { n: days });

/** How many of today's steps and questions are left. A challenge or an incident is only a suggestion, and never due. */
export const countDue = ({ tasks }: Agenda): number =>
  tasks.filter(({ kind, isDone }) => !isDone && (kind === 'step' || kind === 'question')).length;

/** A sentence that says what is due, or when the next task will be. */
export function summaryOf(agenda: Agenda, locale: Locale): string {
  const w = reviewWords[locale];
  const { tasks, nextIn } = agenda;
  const n = countDue(agenda);
  if (n > 0) return fill(w.dueToday, { n });
  const hasPracticed = tasks.some(({ isDone }) => isDone);
  if (nextIn === undefined) return hasPracticed ? w.allDone : w.nothingYet;
  return fill(hasPracticed ? w.doneToday : w.nothingDue, { when: inDays(nextIn, locale) });
}
