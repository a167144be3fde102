/*
 * The stored history of a review task. It only says what the learner did on each day, so the histories of two tabs or
 * browsers can be merged in any order.
 */

/** A lesson's ID follows it for the lesson's review task, or `LESSON/STEP/ID` for a missed question. The value is a `History`, as JSON. */
export const reviewPrefix = 'swarmbox:review:';

/** A date in the learner's time zone: `2026-03-29`. */
export type Day = string;

export const dayOf = (date: Date): Day =>
  new Date(Date.UTC(date.getFullYear(), date.getMonth(), date.getDate())).toISOString().slice(0, 10);

/** The work on a task during one day. */
export interface Attempt {
  /** How many hints were opened. The last one is the solution. */
  readonly hints: number;
  readonly solved: boolean;
  /** The step that was the lesson's task on that day. Attempts from before 2.1.0 lack it. */
  readonly step?: string;
}

export interface History {
  /** The day on which the task was solved as part of its lesson, or the question was missed there, if that is known. */
  readonly learned?: Day;
  readonly days: Readonly<Record<Day, Attempt>>;
  /** The fault that the task had on each day on which it was opened for practice. */
  readonly faults?: Readonly<Record<Day, string>>;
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
    const { learned, days, faults } = JSON.parse(text ?? '{}') as { learned?: unknown; days?: object; faults?: object };
    const valid = Object.entries(days ?? {}).filter(([day, attempt]) => isDay(day) && isAttempt(attempt));
    const drawn = Object.entries(faults ?? {}).filter(([day, fault]) => isDay(day) && typeof fault === 'string');
    return {
      ...(isDay(learned) && { learned }),
      days: Object.fromEntries(valid),
      ...(drawn.length > 0 && { faults: Object.fromEntries(drawn) }),
    };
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
  for (const [day, attempt] of Object.entries(other.days)) days[day] = mergeAttempts(attempt, days[day] ?? attempt);
  const faults = { ...one.faults };
  for (const [day, fault] of Object.entries(other.faults ?? {})) faults[day] = [fault, faults[day] ?? fault].sort()[0]!;
  return { ...(learned !== undefined && { learned }), days, ...((one.faults ?? other.faults) && { faults }) };
}

function mergeAttempts(one: Attempt, other: Attempt): Attempt {
  const solved = one.solved || other.solved;
  // A step that was only tried mustn't get the credit for another.
  const [step] = [one, other].flatMap((each) => (each.solved === solved ? (each.step ?? []) : [])).sort();
  return { hints: Math.max(one.hints, other.hints), solved, ...(step !== undefined && { step }) };
}
