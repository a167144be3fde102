/*
 * When review tasks are due. Only what the learner did on each day is stored, and the schedule is computed from that, so
 * the histories of two tabs or browsers can be merged in any order.
 */

/** A date in the learner's time zone: `2026-03-29`. */
export type Day = string;

/** The work on a task during one day. */
export interface Attempt {
  /** How many hints were opened. The last one is the solution. */
  readonly hints: number;
  readonly solved: boolean;
}

export interface History {
  /** The day on which the task was solved as part of its lesson, if that is known. */
  readonly learned?: Day;
  readonly days: Readonly<Record<Day, Attempt>>;
}

/** The number of hints that includes the solution, as in `lessons/hints.ts`. */
const hintLevels = 3;
/** The most days between two reviews of a task. */
const longestInterval = 64;
/** The number of tasks that are suggested each day. */
export const tasksPerDay = 3;

const dayLength = 24 * 60 * 60 * 1000;
/** Dates are counted in UTC, where daylight saving time doesn't change the length of a day. */
const numberOf = (day: Day): number => Date.parse(`${day}T00:00Z`) / dayLength;
const isDay = (text: unknown): text is Day =>
  typeof text === 'string' && /^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(numberOf(text));

export const dayOf = (date: Date): Day =>
  new Date(Date.UTC(date.getFullYear(), date.getMonth(), date.getDate())).toISOString().slice(0, 10);

/** Reads a history from JSON. Never throws: invalid entries are dropped, and the rest is kept. */
export function parseHistory(text: string | undefined): History {
  try {
    const { learned, days } = JSON.parse(text ?? '{}') as { learned?: unknown; days?: object };
    const valid = Object.entries(days ?? {}).filter(([day, attempt]) => isDay(day) && isAttempt(attempt));
    return { ...(isDay(learned) && { learned }), days: Object.fromEntries(valid) };
  } catch {
    return { days: {} };
  }
}

function isAttempt(value: unknown): boolean {
  const { hints = -1, solved } = (value ?? {}) as Partial<Attempt>;
  return typeof solved === 'boolean' && Number.isInteger(hints) && hints >= 0 && hints <= hintLevels;
}

/** Merges two histories of a task. A day that both have is solved if either is, with the higher number of hints. */
export function mergeHistories(one: History, other: History): History {
  const [learned] = [one.learned, other.learned].filter(isDay).sort();
  const days = { ...one.days };
  for (const [day, { hints, solved }] of Object.entries(other.days))
    days[day] = { hints: Math.max(hints, days[day]?.hints ?? 0), solved: solved || (days[day]?.solved ?? false) };
  return { ...(learned !== undefined && { learned }), days };
}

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
  const now = numberOf(today);
  // Travel can put an attempt into tomorrow. Any later date comes from a wrong clock, and must not hide the task.
  const attempts = Object.entries(days)
    .filter(([day]) => numberOf(day) <= now + 1)
    .sort(([a], [b]) => numberOf(a) - numberOf(b));
  let interval = 1;
  let due: number | undefined;
  for (const [day, { hints, solved }] of attempts) {
    const at = numberOf(day);
    const isEarly = due !== undefined && at < due;
    if (hints > 0) interval = hints >= hintLevels ? 1 : Math.max(interval / 2, 1);
    else if (solved && !isEarly) interval = Math.min(interval * 2, longestInterval);
    if (isEarly) due = Math.min(due!, at + interval);
    else if (solved) due = at + interval;
  }
  return {
    dueIn: (due ?? now) - now,
    hints: attempts.at(-1)?.[1].hints,
    isReviewedToday: attempts.some(([day, { solved }]) => solved && day !== learned && numberOf(day) >= now),
  };
}

export interface Agenda<Task> {
  /** What is left of today's suggestions. */
  readonly today: readonly Task[];
  /** All other tasks, the most urgent first. Some may be due. */
  readonly later: readonly Task[];
}

/** Picks today's tasks: the most overdue first, then those that needed the most hints, then in the given order. */
export function agendaOf<Task extends Schedule>(tasks: readonly Task[]): Agenda<Task> {
  const sorted = tasks.toSorted((a, b) => a.dueIn - b.dueIn || (b.hints ?? 0) - (a.hints ?? 0));
  const left = tasksPerDay - tasks.filter(({ isReviewedToday }) => isReviewedToday).length;
  const today = sorted.filter(({ dueIn }, i) => dueIn <= 0 && i < left);
  return { today, later: sorted.slice(today.length) };
}
