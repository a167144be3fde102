import type { Series } from './promql/evaluate.ts';
import { matches } from './promql/parse.ts';
import type { Matcher } from './promql/tree.ts';
import { keyOf, type Labels, type Run, type Sample } from './promql/values.ts';

interface Stored {
  readonly labels: Labels;
  readonly times: number[];
  /** Undefined marks the end of the series, as when its target is gone. */
  readonly values: (number | undefined)[];
}

/** How many samples of a series are kept: four hours at one every 15 seconds. */
const MOST = 1000;

/** The samples that a Prometheus has taken, in memory. */
export class Storage implements Series {
  /** By name of the metric, then by all labels. */
  readonly #names = new Map<string, Map<string, Stored>>();
  readonly lookback: number;

  /** @param lookback seconds for which a sample counts as the current one */
  constructor(lookback = 300) {
    this.lookback = lookback;
  }

  get size(): number {
    return [...this.#names.values()].reduce((sum, all) => sum + all.size, 0);
  }

  #add(labels: Labels, value: number | undefined, at: number): void {
    const { __name__: name = '' } = labels;
    const all = this.#names.get(name) ?? new Map<string, Stored>();
    this.#names.set(name, all);
    const key = keyOf(labels);
    const series = all.get(key) ?? { labels, times: [], values: [] };
    all.set(key, series);
    series.times.push(at);
    series.values.push(value);
    if (series.times.length > 2 * MOST) for (const list of [series.times, series.values]) list.splice(0, MOST);
  }

  /**
   * Stores the samples of one source and ends the series that it no longer has. `before`: what this function returned for
   * the source last time.
   */
  update(samples: readonly Sample[], at: number, before: ReadonlyMap<string, Labels>): Map<string, Labels> {
    const now = new Map(samples.map(({ labels }) => [keyOf(labels), labels]));
    for (const { labels, value } of samples) this.#add(labels, value, at);
    for (const [key, labels] of before) if (!now.has(key)) this.#add(labels, undefined, at);
    return now;
  }

  /** The label sets of all series that match. */
  labels(matchers: readonly Matcher[]): Labels[] {
    return this.#select(matchers).map(({ labels }) => labels);
  }

  #select(matchers: readonly Matcher[]): Stored[] {
    const name = matchers.find(({ label, op }) => label === '__name__' && op === '=')?.value;
    const sets = name === undefined ? [...this.#names.values()] : [this.#names.get(name)];
    return sets
      .flatMap((all) => [...(all?.values() ?? [])])
      .filter(({ labels }) => matchers.every((matcher) => matches(matcher, labels[matcher.label] ?? '')));
  }

  instant(matchers: readonly Matcher[], at: number): Sample[] {
    return this.#select(matchers).flatMap(({ labels, times, values }) => {
      const last = times.findLastIndex((time) => time <= at);
      const value = values[last];
      return value === undefined || at - (times[last] ?? 0) >= this.lookback ? [] : [{ labels, value }];
    });
  }

  range(matchers: readonly Matcher[], from: number, to: number): Run[] {
    return this.#select(matchers).flatMap(({ labels, times, values }) => {
      const found: { times: number[]; values: number[] } = { times: [], values: [] };
      times.forEach((time, i) => {
        const value = values[i];
        if (time <= from || time > to || value === undefined) return;
        found.times.push(time);
        found.values.push(value);
      });
      return found.times.length > 0 ? [{ labels, ...found }] : [];
    });
  }
}
