import { Pattern, PatternError } from '../re2.ts';
import { aggregated, calculated, together, withNumber } from './operators.ts';
import { ofRanges, predicted } from './ranges.ts';
import { QueryError } from './tokens.ts';
import { kindOf } from './parse.ts';
import type { Matcher, Tree } from './tree.ts';
import { byValue, keyOf, picked, unnamed, type Labels, type Run, type Sample, type Value } from './values.ts';

/** Where the samples come from. */
export interface Series {
  /** Seconds for which a sample counts as the current one. */
  readonly lookback: number;
  /** The samples of all matching series after `from` and up to `to`. */
  range: (matchers: readonly Matcher[], from: number, to: number) => Run[];
  /** The last sample of each matching series that still lives at an instant. */
  instant: (matchers: readonly Matcher[], at: number) => Sample[];
}

const ofSamples: Readonly<Record<string, (value: number, a: number, b: number) => number>> = {
  abs: Math.abs,
  ceil: Math.ceil,
  floor: Math.floor,
  sgn: Math.sign,
  // Prometheus multiplies by the inverse, which rounds 2.15 to 2.2 where a division gives 2.1.
  round: (value, to) => Math.floor(value * (1 / to) + 0.5) / (1 / to),
  clamp: (value, low, high) => Math.min(high, Math.max(low, value)),
  clamp_min: (value, low) => Math.max(low, value),
  clamp_max: (value, high) => Math.min(high, value),
};

/** The value of an expression at an instant. Throws QueryError. */
export function evaluate(tree: Tree, series: Series, at: number): Value {
  const value = new Evaluation(series, at).of(tree);
  if (value.is === 'vector' && new Set(value.samples.map(({ labels }) => keyOf(labels))).size < value.samples.length)
    throw new QueryError('vector cannot contain metrics with the same labelset');
  return value;
}

class Evaluation {
  readonly #series: Series;
  readonly #at: number;

  constructor(series: Series, at: number) {
    this.#series = series;
    this.#at = at;
  }

  of(tree: Tree): Value {
    switch (tree.is) {
      case 'number':
        return { is: 'scalar', value: tree.value };
      case 'text':
        return { is: 'string', text: tree.text };
      case 'selector':
        return tree.range === undefined
          ? { is: 'vector', samples: this.#series.instant(tree.matchers, this.#at - tree.offset) }
          : { is: 'matrix', runs: this.#runs(tree).runs };
      case 'negative':
        return this.#mapped(tree.of, (value) => -value);
      case 'aggregate':
        return {
          is: 'vector',
          samples: aggregated(tree, this.#samples(tree.of), tree.count ? this.#number(tree.count) : 0),
        };
      case 'binary':
        return this.#binary(tree);
      case 'call':
        return this.#call(tree);
    }
  }

  #samples(tree: Tree): readonly Sample[] {
    const value = this.of(tree);
    return value.is === 'vector' ? value.samples : [];
  }

  #number(tree: Tree | undefined): number {
    const value = tree && this.of(tree);
    return value?.is === 'scalar' ? value.value : NaN;
  }

  #runs(tree: Tree | undefined): { runs: Run[]; from: number; to: number } {
    if (tree?.is !== 'selector') return { runs: [], from: 0, to: 0 };
    const to = this.#at - tree.offset;
    const from = to - (tree.range ?? 0);
    return { runs: this.#series.range(tree.matchers, from, to), from, to };
  }

  #mapped(tree: Tree, change: (value: number) => number): Value {
    const value = this.of(tree);
    if (value.is === 'scalar') return { is: 'scalar', value: change(value.value) };
    const samples = value.is === 'vector' ? value.samples : [];
    return {
      is: 'vector',
      samples: samples.map((each) => ({ labels: unnamed(each.labels), value: change(each.value) })),
    };
  }

  #binary(tree: Tree & { is: 'binary' }): Value {
    const [left, right] = [this.of(tree.left), this.of(tree.right)];
    if (left.is === 'scalar' && right.is === 'scalar')
      return { is: 'scalar', value: calculated(tree.op, left.value, right.value) };
    const samples =
      left.is === 'vector' && right.is === 'vector'
        ? together(tree, left.samples, right.samples)
        : left.is === 'vector' && right.is === 'scalar'
          ? withNumber(tree, left.samples, right.value, false)
          : left.is === 'scalar' && right.is === 'vector'
            ? withNumber(tree, right.samples, left.value, true)
            : [];
    return { is: 'vector', samples };
  }

  #call({ name, given }: Tree & { is: 'call' }): Value {
    const [first, ...rest] = given;
    const vector = (samples: readonly Sample[]): Value => ({ is: 'vector', samples });
    if (name === 'time') return { is: 'scalar', value: this.#at };
    if (first === undefined) return vector([]);
    if (name === 'vector') return vector([{ labels: {}, value: this.#number(first) }]);
    const change = ofSamples[name];
    if (change) {
      const [a = 1, b = 0] = rest.map((tree) => this.#number(tree));
      if (name === 'clamp' && b < a) return vector([]);
      return this.#mapped(first, (value) => change(value, a, b));
    }
    if (kindOf(first) === 'range vector') return vector(this.#ofRange(name, first, rest[0]));
    const samples = this.#samples(first);
    switch (name) {
      case 'scalar':
        return { is: 'scalar', value: samples.length === 1 ? (samples[0]?.value ?? NaN) : NaN };
      case 'absent':
        return vector(samples.length > 0 ? [] : [{ labels: certain(first), value: 1 }]);
      case 'sort':
        return vector(byValue(samples, 'ascending'));
      case 'sort_desc':
        return vector(byValue(samples, 'descending'));
      case 'timestamp':
        return vector(this.#times(first, samples));
      default:
        return vector(withLabelReplaced(samples, rest.map(textOf)));
    }
  }

  #ofRange(name: string, range: Tree, more: Tree | undefined): Sample[] {
    const { runs, from, to } = this.#runs(range);
    if (name === 'absent_over_time') return runs.length > 0 ? [] : [{ labels: certain(range), value: 1 }];
    const after = more ? this.#number(more) : 0;
    const summary = ofRanges[name] ?? ((run: Run) => predicted(run, to, after));
    return runs.flatMap((run) => {
      const value = summary(run, from, to);
      return value === undefined
        ? []
        : [{ labels: name === 'last_over_time' ? run.labels : unnamed(run.labels), value }];
    });
  }

  /** When the samples of a selector were taken; of a calculation: now. */
  #times(tree: Tree, samples: readonly Sample[]): Sample[] {
    if (tree.is !== 'selector') return samples.map(({ labels }) => ({ labels: unnamed(labels), value: this.#at }));
    const to = this.#at - tree.offset;
    const taken = new Map(
      this.#series
        .range(tree.matchers, to - this.#series.lookback, to)
        .map((run) => [keyOf(run.labels), run.times.at(-1) ?? to]),
    );
    return samples.map(({ labels }) => ({ labels: unnamed(labels), value: taken.get(keyOf(labels)) ?? to }));
  }
}

const textOf = (tree: Tree): string => (tree.is === 'text' ? tree.text : '');

/** The labels that a selector demands of every series. */
function certain(tree: Tree): Labels {
  const matchers = tree.is === 'selector' ? tree.matchers : [];
  const once = matchers.filter(
    ({ label, op, value }) =>
      op === '=' &&
      value !== '' &&
      label !== '__name__' &&
      matchers.filter((each) => each.label === label).length === 1,
  );
  return Object.fromEntries(once.map(({ label, value }) => [label, value]));
}

/** `label_replace`: sets a label to a text with parts of another one, if that fits a pattern. */
function withLabelReplaced(
  samples: readonly Sample[],
  [target = '', text = '', source = '', regex = '']: readonly string[],
): Sample[] {
  let pattern: Pattern;
  try {
    pattern = new Pattern(regex);
  } catch (error) {
    throw error instanceof PatternError
      ? new QueryError(`invalid regular expression in label_replace(): ${regex}`)
      : error;
  }
  return samples.map((sample) => {
    const value = pattern.expand(text, sample.labels[source] ?? '');
    if (value === undefined) return sample;
    return {
      ...sample,
      labels: picked({ ...sample.labels, [target]: value }, (name) => name !== target || value !== ''),
    };
  });
}
