import type { Availability, Release } from '../../model/index.ts';
import { requestsOf } from '../../model/report/requests.ts';

/* The chart of a release. Times are in seconds since the deployment began. */

const mostLanes = 4;

export interface Lane {
  readonly service: string;
  /** The number of running tasks from each time on, starting at 0. */
  readonly steps: readonly (readonly [seconds: number, tasks: number])[];
  readonly fewest: number;
  readonly most: number;
}

export interface Chart {
  readonly length: number;
  readonly ticks: readonly number[];
  readonly lanes: readonly Lane[];
  /** The number of changed services for which there was no room. */
  readonly omitted: number;
  readonly outages: readonly (readonly [from: number, to: number])[];
}

/** A lane for each service whose tasks change, the worst first. Undefined if nothing happens. */
export function chartOf({ services, took = 0 }: Release): Chart | undefined {
  const lost = (each: Availability): number => requestsOf([each]).lost;
  const changed = services
    .filter((each) => (each.counts ?? []).length > 0 || lost(each) > 0)
    .sort((a, b) => lost(b) - lost(a) || b.without - a.without);
  if (changed.length === 0) return undefined;
  const lanes = changed.slice(0, mostLanes).map(({ service, before, fewest, counts = [] }): Lane => {
    const most = counts.reduce((max, [, tasks]) => Math.max(max, tasks), Math.max(before, 1));
    return { service, steps: [[0, before], ...counts], fewest, most };
  });
  const outages = services.flatMap(({ ports }) => ports.flatMap((port) => port.outages ?? []));
  const last = Math.max(took, 1, ...lanes.map(({ steps }) => steps.at(-1)![0]), ...outages.map(([, to]) => to));
  // The margin leaves room for the final numbers.
  const length = last * 1.2;
  const step = [1, 2, 5, 10, 20, 30, 60, 120, 300].find((each) => length / each <= 7) ?? 600;
  const ticks = Array.from({ length: Math.floor((length * 0.95) / step) + 1 }, (_, i) => i * step);
  return { length, ticks, lanes, omitted: changed.length - lanes.length, outages };
}
