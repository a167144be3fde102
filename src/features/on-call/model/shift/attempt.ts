import { second } from '../../../../emulator/sim/index.ts';
import type { Input, ScriptLine } from '../../../../lab/index.ts';
import { incidentStep } from '../incident.ts';

/* What the script of an attempt at an incident says about it. None of this is proof until the script has been replayed. */

export const outcomes = ['resolved', 'gaveUp'] as const;
export type AttemptOutcome = (typeof outcomes)[number];

/** How an attempt ended, and how many seconds the lab's clock showed. */
export interface Ending {
  readonly outcome: AttemptOutcome;
  readonly seconds: number;
}

/** Whether an input is the mark at which the learner is paged. */
export const isStart = (input: Input): boolean => input.type === 'mark' && input.name === `step ${incidentStep}`;

/** The outcome that an input records, if it's one of the two marks that end an attempt. */
export function outcomeOf(input: Input): AttemptOutcome | undefined {
  if (input.type !== 'mark') return undefined;
  return input.name === `goal ${incidentStep}` ? 'resolved' : input.name === 'gave up' ? 'gaveUp' : undefined;
}

/** The ending of an attempt, with its lines up to there; undefined if it hasn't ended. The first ending counts. */
export function endedAttempt(lines: readonly ScriptLine[]): (Ending & { readonly lines: ScriptLine[] }) | undefined {
  const start = lines.findIndex(({ input }) => isStart(input));
  const end = lines.findIndex(({ input }, i) => i > start && outcomeOf(input));
  if (start < 0 || end < 0) return undefined;
  const { at, input } = lines[end]!;
  const seconds = Math.floor((at - lines[start]!.at) / second);
  return { outcome: outcomeOf(input)!, seconds, lines: lines.slice(0, end + 1) };
}
