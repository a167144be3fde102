import type { Micros } from '../../../../client/phase.ts';
import { second } from '../../../../lab/time.ts';
import { fill } from '../../../words/index.ts';
import type { historyDiagramWords } from '../../../words/sections/history-diagram.ts';
import type { ChartMark, Piece } from '../../../charts/chart.ts';

export type Words = (typeof historyDiagramWords)['en'];

/** The part of the lab's time that is drawn. Times are told from its `origin`. */
export interface Axis {
  readonly origin: Micros;
  readonly from: Micros;
  readonly until: Micros;
  readonly step: Micros;
  readonly now: Micros;
  readonly w: Words;
}

/** Lengths with their steps, in seconds. An axis only grows from one to the next, so it mostly holds still. */
// oxfmt-ignore
const lengths = [[20, 5], [40, 10], [60, 15], [90, 15], [120, 30], [180, 30], [300, 60], [600, 120], [1200, 300]] as const;
/** How much is shown of the time before the origin, as a share of the length. */
const lead = 0.12;

export function axisOf(origin: Micros, end: Micros, now: Micros, w: Words): Axis {
  const [length, step] = lengths.find(([each]) => origin + each * second > end + second) ?? lengths.at(-1)!;
  const span = length * second;
  return { origin, from: origin - lead * span, until: origin + span, step: step * second, now, w };
}

/** An axis of exactly the given length. */
export function fixedAxis({ origin, until }: Pick<Axis, 'origin' | 'until'>, now: Micros, w: Words): Axis {
  const [, step] = lengths.find(([each]) => origin + each * second >= until) ?? lengths.at(-1)!;
  return { origin, from: origin - lead * (until - origin), until, step: step * second, now, w };
}

/** A span of time in round figures. */
export function duration(span: Micros, w: Words): string {
  const seconds = Math.round(span / second);
  if (seconds >= 7200) return fill(w.hours, { n: Math.round(seconds / 3600) });
  return seconds > 300 ? fill(w.minutes, { n: Math.round(seconds / 60) }) : fill(w.seconds, { n: seconds });
}

/** A moment to a tenth of a second. */
export function timeOn({ origin, w }: Axis, at: Micros): string {
  const n = Math.round((10 * (at - origin)) / second) / 10;
  return (n < 0 ? '−' : '') + fill(w.seconds, { n: Math.abs(n) });
}

export const momentOn = (axis: Axis, at: Micros, what: string): string =>
  fill(axis.w.at, { time: timeOn(axis, at), what });

/** Says when something happened. An `until` that is missing, or off the axis, means that it went on. */
export function spanOn(axis: Axis, from: Micros, until: Micros | undefined, what: string): string {
  const { w } = axis;
  const [hasStart, hasEnd] = [from >= axis.from, until !== undefined && until < Math.min(axis.until, axis.now)];
  const times = { from: timeOn(axis, from), until: timeOn(axis, until ?? 0), what };
  if (hasStart && hasEnd && times.from === times.until) return momentOn(axis, from, what);
  return fill(hasStart ? (hasEnd ? w.span : w.since) : hasEnd ? w.before : w.throughout, times);
}

export const isOn = ({ from, until, now }: Axis, at: Micros): boolean => at >= from && at <= Math.min(until, now);

/** What is on the axis of some pieces, and has happened already. */
export const clipped = <T extends Pick<Piece, 'from' | 'until'>>(
  { from, until, now }: Axis,
  pieces: readonly T[],
): T[] =>
  pieces
    .map((each) => ({ ...each, from: Math.max(each.from, from), until: Math.min(each.until, until, now) }))
    .filter((each) => each.until > each.from);

export const ticksOf = (axis: Axis): ChartMark[] =>
  Array.from({ length: Math.floor((axis.until - axis.origin) / axis.step) + 1 }, (_, i) => {
    const at = axis.origin + i * axis.step;
    return { at, text: timeOn(axis, at), description: timeOn(axis, at) };
  });
