import type { Verdict } from './compare.ts';
import type { KnownDifference } from './known-differences.ts';

/*
 * Decides whether a recording passes: each step must match loosely with at least one seed, or be a known difference.
 * A real swarm makes random choices and a recording shows only one outcome, so a single seed would fail on different
 * steps whenever the emulator draws its random numbers in another order. Since that would let a bug pass that shows with
 * most seeds, the number of steps that match with the first seed must not fall either.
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
  /** The numbers of the other seeds that were needed. */
  otherSeeds: number[];
}

/**
 * @param compare replays the recording with a seed, at least up to the given step, and compares the answers
 * @param likely the seeds that were needed last time, which are tried first to save replays
 */
export async function judge(
  known: ReadonlyMap<number, KnownDifference>,
  compare: (seed: string, lastStep: number) => Promise<Verdict[]>,
  likely: readonly number[] = [],
): Promise<Judgment> {
  const first = await compare(seedName(0), Infinity);
  let unexplained = first.filter(({ step, loose }) => !loose && !known.has(step.i));
  const otherSeeds: number[] = [];
  const others = Array.from({ length: seedCount - 1 }, (_, n) => n + 1);
  for (const n of new Set([...likely.filter((each) => others.includes(each)), ...others])) {
    if (unexplained.length === 0) break;
    const again = await compare(seedName(n), unexplained.at(-1)!.step.i);
    const left = unexplained.filter(({ step }) => !again.some((other) => other.step.i === step.i && other.loose));
    if (left.length < unexplained.length) otherSeeds.push(n);
    unexplained = left;
  }
  const outdated = [...known].flatMap(([i, entry]) => {
    const verdict = first.find(({ step }) => step.i === i);
    return !verdict || (verdict.loose && !varies(entry)) ? [i] : [];
  });
  return { first, unexplained, outdated, otherSeeds };
}
