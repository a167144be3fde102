import type { Micros } from '../../../client/phase.ts';
import type { ActivityRecord } from '../model/debrief/activity.ts';
import type { TrafficPeriod } from '../../../lab/index.ts';
import { second } from '../../../lab/time.ts';

/* What the graph of an incident's failed requests shows. */

/** Of several markers above one bar, the first in this list is drawn. */
export const markerKinds = ['revealed', 'broke', 'resolved', 'gaveUp', 'report', 'hint', 'changed', 'looked'] as const;
export type MarkerKind = (typeof markerKinds)[number];

export interface TrafficMarker {
  readonly at: Micros;
  readonly kind: MarkerKind;
}

export interface TrafficChart {
  readonly from: Micros;
  /** The end of the last period. */
  readonly to: Micros;
  /** The graph's right edge. */
  readonly until: Micros;
  /** The share of failed requests at the top of the graph. */
  readonly top: number;
  readonly barTime: Micros;
  /** Times without requests have no bar. */
  readonly bars: readonly { readonly at: Micros; readonly share: number }[];
  readonly ticks: readonly Micros[];
  readonly markers: readonly TrafficMarker[];
}

const period = 5 * second;
/** A longer incident gets bars that span several periods. */
const maxBars = 90;
const maxTicks = 6;
const tickMinutes = [1, 2, 5, 10, 15, 30];
/** Markers that are closer than this share of the graph's width would overlap. */
const markerWidth = 1 / 36;

/** `3:42`, `−1:00` or `1:02:03`: a time on the clock of an incident. */
export function clockTime(time: Micros): string {
  const seconds = Math.floor(Math.abs(time) / second);
  const [h, m, s] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  const pad = (n: number): string => String(n).padStart(2, '0');
  return `${time < 0 && seconds > 0 ? '−' : ''}${h > 0 ? `${h}:${pad(m)}` : m}:${pad(s)}`;
}

/** The share of requests that failed; undefined if there were none. */
export function failedShare(periods: readonly TrafficPeriod[]): number | undefined {
  const requests = periods.reduce((sum, each) => sum + each.requests, 0);
  return requests === 0 ? undefined : periods.reduce((sum, each) => sum + each.failed, 0) / requests;
}

/** The same for the last 30 seconds. */
export const recentShare = (periods: readonly TrafficPeriod[]): number | undefined =>
  failedShare(periods.slice((-30 * second) / period));

/** Only none and all are rounded to 0 and 100. */
export const percent = (share: number): number =>
  share === 0 || share === 1 ? share * 100 : Math.min(99, Math.max(1, Math.round(share * 100)));

/** The markers that give nothing away: the report, and what the learner did. */
export const markersOf = ({
  pagedAt,
  activities,
  hints,
  mapOpenedAt,
  whyOpenedAt,
}: ActivityRecord): TrafficMarker[] => [
  ...(pagedAt === undefined ? [] : [{ at: pagedAt, kind: 'report' } as const]),
  ...activities.map(({ at, effect }) => ({ at, kind: effect })),
  ...hints.map(({ at }) => ({ at, kind: 'hint' }) as const),
  ...[mapOpenedAt, whyOpenedAt].flatMap((at) => (at === undefined ? [] : ({ at, kind: 'hint' } as const))),
];

/** @param origin time 0:00 */
export function trafficChart(
  periods: readonly TrafficPeriod[],
  markers: readonly TrafficMarker[],
  origin: Micros,
): TrafficChart {
  const from = periods[0]?.from ?? origin;
  const last = Math.max(origin, (periods.at(-1)?.from ?? origin) + period);
  const barTime = Math.ceil((last - from) / period / maxBars) * period;
  // There is room for the bar that is still being counted, since markers come before their bar.
  const until = from + (Math.floor((last - from) / barTime) + 1) * barTime;

  const groups = new Map<Micros, TrafficPeriod[]>();
  for (const each of periods) {
    const at = from + Math.floor((each.from - from) / barTime) * barTime;
    groups.set(at, [...(groups.get(at) ?? []), each]);
  }
  const bars = [...groups].flatMap(([at, group]) => {
    const share = failedShare(group);
    return share === undefined ? [] : { at, share };
  });

  const minutes = (until - from) / (60 * second) / maxTicks;
  const step = (tickMinutes.find((each) => each >= minutes) ?? Math.ceil(minutes / 60) * 60) * 60 * second;
  const ticks = [];
  for (let at = origin + Math.ceil((from - origin) / step) * step; at <= until; at += step) ticks.push(at);

  const drawn: TrafficMarker[] = [];
  for (const kind of markerKinds)
    for (const marker of markers.filter((each) => each.kind === kind && each.at >= from)) {
      const at = Math.min(marker.at, until);
      if (drawn.every((other) => Math.abs(other.at - at) >= markerWidth * (until - from))) drawn.push({ at, kind });
    }

  const top = bars.some(({ share }) => share > 0.5) ? 1 : 0.5;
  return { from, to: last, until, top, barTime, bars, ticks, markers: drawn };
}
