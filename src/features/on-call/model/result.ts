import type { CalendarDay } from './daily.ts';
import type { IncidentId } from './id.ts';

/** How an attempt at an incident ended. */
export interface IncidentOutcome {
  /** False if the learner gave up. */
  readonly resolved: boolean;
  /** Virtual microseconds from the page until the clock stopped. */
  readonly took: number;
  /** The number of hints that were opened. */
  readonly hints: number;
}

/** An attempt that has ended. */
export interface IncidentResult extends IncidentOutcome {
  readonly id: IncidentId;
  /** False once the learner has been able to see the debrief, which gives the causes away. */
  readonly isFirstTry: boolean;
  readonly began: CalendarDay;
  readonly ended: CalendarDay;
  /** How many side effects the repair had. Absent if it wasn't resolved, or hasn't been checked for any. */
  readonly sideEffects?: number;
  /** When it ended, in milliseconds since the Unix epoch. */
  readonly at: number;
}
