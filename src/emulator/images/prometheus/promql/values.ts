/* The values of expressions. Times are seconds since 1970, as in Prometheus. */

export type Labels = Readonly<Record<string, string>>;

export interface Sample {
  readonly labels: Labels;
  readonly value: number;
}

/** The samples of a series in a range of time, the oldest first. */
export interface Run {
  readonly labels: Labels;
  readonly times: readonly number[];
  readonly values: readonly number[];
}

export type Value =
  | { readonly is: 'scalar'; readonly value: number }
  | { readonly is: 'string'; readonly text: string }
  | { readonly is: 'vector'; readonly samples: readonly Sample[] }
  | { readonly is: 'matrix'; readonly runs: readonly Run[] };

const byName = (labels: Labels): [string, string][] => Object.entries(labels).sort(([a], [b]) => (a < b ? -1 : 1));

/** The same text for the same labels. */
export const keyOf = (labels: Labels): string => JSON.stringify(byName(labels));

export const sorted = (labels: Labels): Labels => Object.fromEntries(byName(labels));

/** The labels that a filter keeps. */
export const picked = (labels: Labels, keep: (name: string) => boolean): Labels =>
  Object.fromEntries(Object.entries(labels).filter(([name]) => keep(name)));

/** Without the name of the metric, which calculations remove. */
export const unnamed = (labels: Labels): Labels => picked(labels, (name) => name !== '__name__');

/** The smallest or largest of some values. It is NaN only if all of them are. */
export const extreme = (pick: (a: number, b: number) => number, values: readonly number[]): number =>
  values.reduce((best, value) => (Number.isNaN(best) ? value : Number.isNaN(value) ? best : pick(best, value)), NaN);

/** Sorts samples by value. In both directions, NaN comes last. */
export const byValue = (samples: readonly Sample[], order: 'ascending' | 'descending'): Sample[] =>
  samples.toSorted(
    ({ value: a }, { value: b }) =>
      Number(Number.isNaN(a)) - Number(Number.isNaN(b)) || (order === 'ascending' ? a - b : b - a) || 0,
  );

/** A value as Prometheus writes it. */
export const numberText = (value: number): string =>
  value === Infinity ? '+Inf' : value === -Infinity ? '-Inf' : String(value).replace(/e([+-])(\d)$/, 'e$10$2');

/** `up{instance="a:80", job="web"}`. */
export function seriesText({ __name__: name = '', ...labels }: Labels): string {
  const pairs = byName(labels).map(
    ([label, value]) => `${/^[a-z_]\w*$/i.test(label) ? label : JSON.stringify(label)}=${JSON.stringify(value)}`,
  );
  return pairs.length > 0 || name === '' ? `${name}{${pairs.join(', ')}}` : name;
}
