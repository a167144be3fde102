import { extreme, type Run } from './values.ts';

/* Functions of range vectors, as the documentation of Prometheus describes them ("Query functions"). */

type OfRange = (run: Run, from: number, to: number) => number | undefined;

const total = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0);

/** What a counter lost when it began again at 0. */
const lost = (values: readonly number[]): number =>
  total(values.map((value, i) => (i > 0 && value < (values[i - 1] ?? 0) ? (values[i - 1] ?? 0) : 0)));

/**
 * The change over the whole range. Samples seldom lie at its ends, so the change between the first and the last one is
 * stretched: to an end that is near (110 % of the usual distance), else by half that distance. A counter is not stretched to
 * below 0.
 */
function change({ times, values }: Run, from: number, to: number, counts: boolean): number | undefined {
  const [first, start] = [times[0], values[0]];
  const [last, end] = [times.at(-1), values.at(-1)];
  if (times.length < 2 || first === undefined || last === undefined || start === undefined || end === undefined)
    return undefined;
  const span = last - first;
  const between = span / (times.length - 1);
  const found = end - start + (counts ? lost(values) : 0);
  const reach = (distance: number): number => (distance < between * 1.1 ? distance : between / 2);
  const zero = counts && found > 0 && start >= 0 ? span * (start / found) : Infinity;
  return found * ((span + Math.min(reach(first - from), zero) + reach(to - last)) / span);
}

/** The difference of the last two samples, and the seconds between them. */
function latest({ times, values }: Run, counts: boolean): { by: number; within: number } | undefined {
  const [before, last] = values.slice(-2);
  const [from = 0, to = 0] = times.slice(-2);
  if (before === undefined || last === undefined) return undefined;
  return { by: counts && last < before ? last : last - before, within: to - from };
}

/** The line through the samples with the least squares: its slope, and its value at an instant. */
function line({ times, values }: Run, at: number): { slope: number; value: number } | undefined {
  if (times.length < 2) return undefined;
  const x = total(times) / times.length;
  const y = total(values) / values.length;
  const spread = total(times.map((time) => (time - x) ** 2));
  const slope = total(times.map((time, i) => (time - x) * ((values[i] ?? 0) - y))) / spread;
  return { slope, value: y + slope * (at - x) };
}

const steps = (values: readonly number[], counts: (before: number, value: number) => boolean): number =>
  values.filter((value, i) => i > 0 && counts(values[i - 1] ?? 0, value)).length;

export const ofRanges: Readonly<Record<string, OfRange>> = {
  increase: (run, from, to) => change(run, from, to, true),
  delta: (run, from, to) => change(run, from, to, false),
  rate: (run, from, to) => {
    const found = change(run, from, to, true);
    return found === undefined ? undefined : found / (to - from);
  },
  irate: (run) => {
    const found = latest(run, true);
    return found && found.by / found.within;
  },
  idelta: (run) => latest(run, false)?.by,
  deriv: (run, _, to) => line(run, to)?.slope,
  changes: ({ values }) => steps(values, (before, value) => value !== before && !Object.is(value, before)),
  resets: ({ values }) => steps(values, (before, value) => value < before),
  avg_over_time: ({ values }) => total(values) / values.length,
  min_over_time: ({ values }) => extreme(Math.min, values),
  max_over_time: ({ values }) => extreme(Math.max, values),
  sum_over_time: ({ values }) => total(values),
  count_over_time: ({ values }) => values.length,
  last_over_time: ({ values }) => values.at(-1),
  present_over_time: () => 1,
};

/** The value that a series will have some seconds after `at`, if it goes on as it has. */
export function predicted(run: Run, at: number, after: number): number | undefined {
  const found = line(run, at);
  return found && found.value + found.slope * after;
}
