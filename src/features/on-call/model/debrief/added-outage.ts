import type { Micros } from '../../../../emulator/sim/index.ts';
import type { Debrief } from './debrief.ts';
import { periodLength, shareOf, wasRefused } from './impact.ts';

/** A time in which clearly more requests failed than before the learner changed anything. Shares are from 0 to 1. */
export interface AddedOutage {
  readonly kind: 'outage';
  /** Since the report. */
  readonly from: Micros;
  readonly length: Micros;
  readonly before: number;
  readonly during: number;
}

/** A period has only ten requests, so a rise counts once it's this large in two periods in a row. */
const rise = 0.3;

export function addedOutage({
  events,
  periods,
  pagedAt,
}: Pick<Debrief, 'events' | 'periods' | 'pagedAt'>): AddedOutage | undefined {
  const change = events.find(
    (event) => event.kind === 'activity' && event.activity.effect === 'changed' && !wasRefused(event.activity),
  );
  if (!change) return undefined;
  const before = shareOf(periods.filter(({ from }) => from + periodLength <= change.at).slice(-6));
  const later = periods.filter(({ from }) => from + periodLength > change.at);
  const isHigh = later.map((period) => shareOf([period]) >= before + rise);
  const worse = later.filter((_, i) => isHigh[i] && (isHigh[i - 1] || isHigh[i + 1]));
  if (!worse[0]) return undefined;
  const from = Math.max(worse[0].from, change.at) - pagedAt;
  return { kind: 'outage', from, length: worse.length * periodLength, before, during: shareOf(worse) };
}
