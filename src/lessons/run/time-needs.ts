import { withParts, type Judgement, type Predicate } from '../checks/predicate.ts';

/** The view doesn't show what changes a file or a command's result, which may be a cron job. */
const dependsOnTime = ({ measuresTime, probe }: Predicate): boolean =>
  measuresTime ?? (probe !== undefined && probe.type !== 'printed' && probe.type !== 'drill');

/** Returns a function that tells from the results of a step's checks whether one of them is waiting for time to pass. */
export function timeNeedsOf(checks: readonly Predicate[]): (verdicts: readonly Judgement[]) => boolean {
  const isTimed = checks.map((check) => withParts(check).some(dependsOnTime));
  // A drill that fails to run is tried again a second later.
  return (verdicts) =>
    verdicts.some(({ met, waitsForOthers, result }, i) =>
      result ? !result.drill : !met && !waitsForOthers && isTimed[i],
    );
}
