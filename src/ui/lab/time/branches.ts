import { moments, type Moment } from '../../../client/moments.ts';
import { sameInput } from '../../../client/script.ts';
import type { ScriptLine } from '../../../lab/index.ts';

/** Where an earlier lab leaves the current one. */
export interface Branch {
  /** The lab's time at its first own command or action. */
  at: number;
  first: Moment;
  /** The number of commands and actions after that one. */
  more: number;
  /** The number of those before it, which both labs have. */
  shared: number;
}

/** What tells an earlier lab from the current one. Undefined if the current one has all its commands and actions. */
export function branchOf(earlier: readonly ScriptLine[], current: readonly ScriptLine[]): Branch | undefined {
  const fork = earlier.findIndex(({ at, input }, i) => at !== current[i]?.at || !sameInput(input, current[i].input));
  if (fork < 0) return undefined;
  const all = moments(earlier).filter(({ kind }) => kind !== 'step');
  // A command that was half typed at the fork begins before it, so count those that were complete.
  const shared = moments(earlier.slice(0, fork)).filter(({ kind }) => kind !== 'step').length;
  const first = all[shared];
  return first && { at: earlier[first.lineCount]!.at, first, more: all.length - shared - 1, shared };
}
