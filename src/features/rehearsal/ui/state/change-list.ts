import type { Change } from '../../model/convert/index.ts';
import { grouped } from '../../model/convert/output/list.ts';

/* The list of a conversion's changes, as the page arranges it. An answer for one service leaves it beside the others. */

/** Changes by their reason, and then by their question. */
export const questionsOf = (changes: readonly Change[]): Change[][][] =>
  grouped(
    changes.map(({ decision, ...change }) => ({
      ...change,
      decision: decision && { ...decision, id: decision.groupId },
    })),
  );

/** The changes that pass a test or share a question with one that does, and the rest. */
export function split(changes: readonly Change[], test: (change: Change) => boolean): [Change[], Change[]] {
  const questions = new Set(changes.flatMap((change) => (test(change) && change.decision?.groupId) || []));
  const passes = (change: Change): boolean => test(change) || questions.has(change.decision?.groupId ?? '');
  return [changes.filter(passes), changes.filter((change) => !passes(change))];
}

/**
 * The choices with an answer for some changes. It's stored for each of them, so that it doesn't decide for a service that
 * the user hasn't been asked about, such as one of another profile.
 */
export const withAnswer = (
  choices: Readonly<Record<string, string>>,
  changes: readonly Change[],
  choice: string,
): Record<string, string> => ({
  ...choices,
  ...Object.fromEntries(changes.map(({ decision }) => [decision!.ownId, choice])),
});
