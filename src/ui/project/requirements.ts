import type { Drill, DrillReport } from '../../lab/index.ts';
import type { Judgement } from '../../lessons/checks/predicate.ts';
import { drillOf } from '../../lessons/model/drills.ts';
import type { Step } from '../../lessons/model/schema.ts';
import { checkText } from '../words/check-text.ts';
import type { Locale } from '../words/index.ts';

/** A check of a step with drills, as its list shows it. */
export interface Requirement {
  readonly words: string;
  /** A check that doesn't hold is `open` until the learner has run the test. */
  readonly state: 'met' | 'open' | 'failed';
  readonly reason?: string | undefined;
  readonly taughtIn: readonly string[];
  /** Set for a drill that has got as far as counting customers, and so can be watched. */
  readonly run?: { readonly drill: Drill; readonly report: DrillReport } | undefined;
}

export function requirementsOf(
  { checks }: Pick<Step, 'checks'>,
  words: readonly string[],
  verdicts: readonly Judgement[],
  locale: Locale,
): Requirement[] {
  const isTested = verdicts.some(({ result }) => result?.drill);
  return checks.map((check, i) => {
    const { met, message, result } = verdicts[i] ?? {};
    const [drill, report] = [drillOf(check), result?.drill];
    return {
      words: words[i] ?? '',
      state: met ? 'met' : isTested && !verdicts[i]?.isOutdated ? 'failed' : 'open',
      reason: isTested && message ? checkText(message, locale) : undefined,
      taughtIn: check.taughtIn ?? [],
      run: drill && report?.openedAt !== undefined && report.end ? { drill, report } : undefined,
    };
  });
}

/** The drill to show after a test: the first that failed or, if all passed, the one that most customers noticed. */
export function mostTelling(requirements: readonly Requirement[]): Requirement | undefined {
  const failed = requirements.filter(({ state }) => state === 'failed');
  if (failed.length > 0) return failed.find(({ run }) => run);
  return requirements.filter(({ run }) => run).sort((a, b) => b.run!.report.noticed - a.run!.report.noticed)[0];
}
