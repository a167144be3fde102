import { second, type Micros } from '../../../../emulator/sim/index.ts';
import type { TrafficPeriod } from '../../../../lab/index.ts';
import type { Activity } from './activity.ts';

/** What happened to the users' requests after a change. It says nothing about why. */
export interface Impact {
  /** `spiked`: more requests failed for a while, and then as many as before. */
  readonly trend: 'stopped' | 'fell' | 'rose' | 'spiked' | 'same';
  /** The shares of requests that failed, from 0 to 1. For a spike, `after` is its peak. */
  readonly before: number;
  readonly after: number;
  /** More than 1 if the changes before this one followed each other too fast to be measured separately. */
  readonly changes: number;
}

export const periodLength: Micros = 5 * second;
/** A request that times out is counted this long after it was sent. */
const patience: Micros = 5 * second;
/** Smaller differences are noise: a period has only ten requests. */
const [noise, spike] = [0.15, 0.25];

/** A command that was refused at once, usually for a typo. */
export const wasRefused = (activity: Activity): boolean =>
  activity.kind === 'command' && !!activity.end && activity.end.exit !== 0 && activity.end.at - activity.at < second;

export function shareOf(periods: readonly TrafficPeriod[]): number {
  const sum = (key: 'requests' | 'failed'): number => periods.reduce((total, period) => total + period[key], 0);
  return sum('failed') / Math.max(1, sum('requests'));
}

/** The share of failures at the end of some periods. */
const levelOf = (periods: readonly TrafficPeriod[]): number =>
  shareOf(periods.slice(-2)) === 0 ? 0 : shareOf(periods.slice(-4));

/**
 * Compares the failures before each change with those before the next one. A change has no impact if too little time passed
 * to measure it, or if no request failed before or after it.
 *
 * @param periods those between the start of the faults and the end of the incident
 */
export function impactsOf(activities: readonly Activity[], periods: readonly TrafficPeriod[]): Map<Activity, Impact> {
  const between = (start: Micros, end: Micros): TrafficPeriod[] =>
    periods.filter(({ from }) => from >= start && from + periodLength <= end);
  const changes = activities.filter((activity) => activity.effect === 'changed' && !wasRefused(activity));
  const impacts = new Map<Activity, Impact>();
  let first = 0;
  for (const [index, change] of changes.entries()) {
    const next = changes[index + 1]?.at ?? Infinity;
    const ended = (change.kind === 'command' ? change.end?.at : undefined) ?? change.at;
    const settled = between(ended + patience, next);
    if (settled.length < 2) continue;
    const start = changes[first]!.at;
    const earlier = between(-Infinity, start);
    const trend = earlier.length > 0 && trendOf(levelOf(earlier), levelOf(settled), between(start, next));
    if (trend) impacts.set(change, { ...trend, changes: index - first + 1 });
    first = index + 1;
  }
  return impacts;
}

function trendOf(before: number, after: number, all: readonly TrafficPeriod[]): Omit<Impact, 'changes'> | undefined {
  if (before > 0 && after === 0) return { trend: 'stopped', before, after };
  if (after >= before + noise || (before === 0 && after > 0)) return { trend: 'rose', before, after };
  if (after <= before - noise) return { trend: 'fell', before, after };
  const peak = all.slice(1).reduce((most, period, i) => Math.max(most, shareOf([all[i]!, period])), 0);
  if (peak >= before + spike) return { trend: 'spiked', before, after: peak };
  return before === 0 ? undefined : { trend: 'same', before, after };
}
