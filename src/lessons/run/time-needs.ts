import { second } from '../../lab/time.ts';
import { withParts, type Judgement, type Predicate } from '../checks/predicate.ts';

/** For how long a check counts as making progress after its message has changed. */
const afterProgress = 3 * second;

/** The view doesn't show what changes a file or a command's result, which may be a cron job. */
const dependsOnTime = ({ measuresTime, probe }: Predicate): boolean =>
  measuresTime ?? (probe !== undefined && probe.type !== 'printed' && probe.type !== 'drill');

/**
 * Returns a function that tells whether a step's checks may be waiting for time to pass, even in a lab where nothing
 * seems to happen. Call it with each of their results.
 */
export function timeNeedsOf(checks: readonly Predicate[]): (verdicts: readonly Judgement[], now: number) => boolean {
  const isTimed = checks.map((check) => withParts(check).some(dependsOnTime));
  // A drill that fails to run is tried again a second later.
  const waits = ({ met, waitsForOthers, result }: Judgement, i: number): boolean =>
    result ? !result.drill : !met && !waitsForOthers && isTimed[i]!;
  let last: { messages: string; since: number } | undefined;
  return (verdicts, now) => {
    const messages = verdicts.map(({ message }) => message?.en).join('\n');
    if (last?.messages !== messages) last = { messages, since: now };
    return now < last.since + afterProgress || verdicts.some(waits);
  };
}
