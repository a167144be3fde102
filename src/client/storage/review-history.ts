/*
 * The stored history of a review task. It only says what the learner did on each day, so the histories of two tabs or
 * browsers can be merged in any order.
 */

/** A lesson's ID follows it. The value is the `History` of the lesson's review task, as JSON. */
export const reviewPrefix = 'swarmbox:review:';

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

/** The number of hints that includes the solution, as in `lessons/model/hints.ts`. */
export const hintLevels = 3;

const dayLength = 24 * 60 * 60 * 1000;
/** Dates are counted in UTC, where daylight saving time doesn't change the length of a day. */
export const dayNumber = (day: Day): number => Date.parse(`${day}T00:00Z`) / dayLength;
const isDay = (text: unknown): text is Day =>
  typeof text === 'string' && /^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(dayNumber(text));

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
