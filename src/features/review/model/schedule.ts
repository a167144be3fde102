import {
  dayNumber,
  hintLevels,
  mergeHistories,
  type Attempt,
  type Day,
  type History,
} from '../../../client/storage/review-history.ts';

/* When review tasks are due. The schedule isn't stored: it's computed from each task's history. */

/** The most days between two reviews of a task. */
const longestInterval = 64;

/** Adds an attempt. Once a task is solved, looking at its hints on the same day changes nothing. */
export const withAttempt = (history: History, day: Day, attempt: Attempt): History =>
  history.days[day]?.solved ? history : mergeHistories(history, { days: { [day]: attempt } });

export interface Schedule {
  /** Days until the task is due; negative if it is overdue. A task that was never solved is due today. */
  readonly dueIn: number;
  /** The number of hints in the latest attempt; undefined if there was none. */
  readonly hints: number | undefined;
  readonly isReviewedToday: boolean;
}

/**
 * Solving a task without help doubles its interval, a hint halves it, and the solution sets it back to one day. Practice
 * before a task is due can only bring it closer.
 */
export function scheduleOf({ learned, days }: History, today: Day): Schedule {
  const now = dayNumber(today);
  // Travel can put an attempt into tomorrow. Any later date comes from a wrong clock, and must not hide the task.
  const attempts = Object.entries(days)
    .filter(([day]) => dayNumber(day) <= now + 1)
    .sort(([a], [b]) => dayNumber(a) - dayNumber(b));
  let interval = 1;
  let due: number | undefined;
  for (const [day, { hints, solved }] of attempts) {
    const at = dayNumber(day);
    const isEarly = due !== undefined && at < due;
    if (hints > 0) interval = hints >= hintLevels ? 1 : Math.max(interval / 2, 1);
    else if (solved && !isEarly) interval = Math.min(interval * 2, longestInterval);
    if (isEarly) due = Math.min(due!, at + interval);
    else if (solved) due = at + interval;
  }
  return {
    dueIn: (due ?? now) - now,
    hints: attempts.at(-1)?.[1].hints,
    isReviewedToday: attempts.some(([day, { solved }]) => solved && day !== learned && dayNumber(day) >= now),
  };
}
