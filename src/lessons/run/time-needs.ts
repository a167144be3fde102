import { withParts, type Judgement, type Predicate } from '../checks/predicate.ts';

const measuresTime = (check: Predicate): boolean => withParts(check).some((part) => part.measuresTime);

/** Such a check is tried again at intervals, once the step's other listed checks hold. */
const isRetried = (check: Predicate): boolean =>
  withParts(check).some(({ probe }) => probe?.type === 'command' || probe?.type === 'port');

/** Returns a function that tells from the results of a step's checks whether one of them is waiting for time to pass. */
export function timeNeedsOf(checks: readonly Predicate[]): (verdicts: readonly Judgement[]) => boolean {
  const [timed, retried] = [checks.map(measuresTime), checks.map(isRetried)];
  const isManual = checks.map(({ question, probe }) => question !== undefined || probe?.type === 'drill');
  return (verdicts) => {
    const waits = verdicts.some(({ met, waitsForOthers, result }, i) =>
      // A drill that fails to run is tried again a second later.
      result ? !result.drill : !met && !waitsForOthers && timed[i],
    );
    const unmet = [...verdicts.keys()].filter((i) => !verdicts[i]!.met && !isManual[i]);
    return waits || (unmet.some((i) => retried[i]) && unmet.every((i) => retried[i]! || checks[i]!.isQuiet));
  };
}
