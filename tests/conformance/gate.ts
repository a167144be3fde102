import type { Verdict } from './compare.ts';
import type { KnownDifference } from './known-differences.ts';

/*
 * Decides whether a recording passes: each step must match loosely with at least one seed, or be a known difference.
 * A real swarm makes random choices and a recording shows only one outcome, so a single seed would fail on different
 * steps whenever the emulator draws its random numbers in another order.
 */

export const seedCount = 12;

/** The name of the nth seed. */
export const seedName = (n: number): string => `conformance${n || ''}`;

/** Whether a step with this difference may match with some seeds. */
const varies = ({ cause }: KnownDifference): boolean => cause === 'chance' || cause === 'timing';

/** The known differences of a recording, by step number. */
export const differencesOf = (known: readonly KnownDifference[], recording: string): Map<number, KnownDifference> =>
  new Map(known.flatMap((entry) => (entry.steps[recording] ?? []).map((step) => [step, entry] as const)));

export interface Judgment {
  /** The verdicts with the first seed. */
  first: Verdict[];
  /** Steps that match with no seed and are not listed. */
  unexplained: Verdict[];
  /** Listed steps that don't exist, or that match although their cause rules that out. */
  outdated: number[];
}

/** @param compare replays the recording with a seed, at least up to the given step, and compares the answers */
export async function judge(
  known: ReadonlyMap<number, KnownDifference>,
  compare: (seed: string, lastStep: number) => Promise<Verdict[]>,
): Promise<Judgment> {
  const first = await compare(seedName(0), Infinity);
  let unexplained = first.filter(({ step, loose }) => !loose && !known.has(step.i));
  for (let n = 1; n < seedCount && unexplained.length > 0; n++) {
    const again = await compare(seedName(n), unexplained.at(-1)!.step.i);
    unexplained = unexplained.filter(({ step }) => !again.some((other) => other.step.i === step.i && other.loose));
  }
  const outdated = [...known].flatMap(([i, entry]) => {
    const verdict = first.find(({ step }) => step.i === i);
    return !verdict || (verdict.loose && !varies(entry)) ? [i] : [];
  });
  return { first, unexplained, outdated };
}
