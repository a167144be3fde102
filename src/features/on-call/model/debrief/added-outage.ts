import { ask } from '../../../../client/grading/replay.ts';
import type { Micros } from '../../../../emulator/sim/index.ts';
import type { LabPort, Script, ToLab } from '../../../../lab/index.ts';
import type { Debrief } from './debrief.ts';
import { periodLength, shareOf, wasRefused } from './impact.ts';

/** A time in which clearly more requests failed than before the learner changed anything. Shares are from 0 to 1. */
export interface AddedOutage {
  readonly kind: 'outage';
  /** When the learner made the change that led to it. Like `from`, it counts from the report. */
  readonly changedAt: Micros;
  readonly from: Micros;
  readonly length: Micros;
  readonly before: number;
  readonly during: number;
}

/** A period has only ten requests, so a rise counts once it's this large in two periods in a row. */
const rise = 0.3;

/**
 * A fault can also get worse by itself, so a rise counts only if the explanation of a failed request leads to something
 * that the learner did. The script is replayed only if there was a rise.
 *
 * @param port of a lab that has no other user
 * @throws Error if the emulator fails
 */
export async function addedOutage(
  { events, periods, pagedAt }: Pick<Debrief, 'events' | 'periods' | 'pagedAt'>,
  script: Script,
  port: LabPort,
): Promise<AddedOutage | undefined> {
  const change = events.find(
    (event) => event.kind === 'activity' && event.activity.effect === 'changed' && !wasRefused(event.activity),
  );
  if (!change) return undefined;
  const before = shareOf(periods.filter(({ from }) => from + periodLength <= change.at).slice(-6));
  const later = periods.filter(({ from }) => from + periodLength > change.at);
  const isHigh = later.map((period) => shareOf([period]) >= before + rise);
  const worse = later.filter((_, i) => isHigh[i] && (isHigh[i - 1] || isHigh[i + 1]));
  for (const [id, period] of worse.entries()) {
    const until = period.from + periodLength;
    const onward: ToLab =
      id === 0 ? { type: 'replay', script, until, goesOn: true, rate: 0 } : { type: 'advance', until };
    await ask(port, onward, (reply) => (reply.type === 'clock' && reply.now === until ? reply : undefined));
    const { chain } = await ask(port, { type: 'explain', id, question: { about: 'traffic' } }, (reply) =>
      reply.type === 'explain.done' ? reply : undefined,
    );
    const cause = chain?.events.findLast(
      ({ input, role, at }) => input !== undefined && role !== 'context' && at >= pagedAt,
    );
    if (!cause) continue;
    const added = worse.filter(({ from }) => from + periodLength >= cause.at);
    const [changedAt, from] = [cause.at - pagedAt, Math.max(added[0]!.from, cause.at) - pagedAt];
    return { kind: 'outage', changedAt, from, length: added.length * periodLength, before, during: shareOf(added) };
  }
  return undefined;
}
