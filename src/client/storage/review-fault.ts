import type { Day, History } from './review-history.ts';

/**
 * The fault that a review task has today: the one that it has had today already, or else the one after that which the
 * learner saw last, in practice or in the lesson.
 *
 * @param faults the IDs of the step's faults
 * @param inLesson the one that was drawn in the lesson
 */
export function faultToPractice(
  { id, faults }: { readonly id: string; readonly faults: readonly string[] },
  inLesson: string | undefined,
  history: History,
  today: Day,
): string {
  const practiced = new Map(Object.entries(history.faults ?? {}).filter(([, fault]) => faults.includes(fault)));
  if (practiced.has(today)) return practiced.get(today)!;
  // Work on a day without practice was done in the lesson.
  const worked = Object.keys(history.days).filter((day) => history.days[day]!.step === id);
  const [lastDay = ''] = [...practiced.keys(), ...worked]
    .filter((day) => day <= today)
    .sort()
    .slice(-1);
  const last = practiced.get(lastDay) ?? inLesson ?? '';
  return faults[(faults.indexOf(last) + 1) % faults.length]!;
}
