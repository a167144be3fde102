import { atan2 } from './atan2.ts';
import { QueryError } from './tokens.ts';
import { compares, type Matching, type Tree } from './tree.ts';
import { byValue, extreme, keyOf, picked, unnamed, type Labels, type Sample } from './values.ts';

/* Operations with two values, and aggregations ("Operators" in the documentation of Prometheus). */

const calculations: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  // Unlike JavaScript, Go has 1 for 1 ^ NaN and for ±1 ^ Inf.
  '^': (a, b) => (a === 1 || (a === -1 && Math.abs(b) === Infinity) ? 1 : a ** b),
  atan2,
  '==': (a, b) => Number(a === b),
  '!=': (a, b) => Number(a !== b),
  '<': (a, b) => Number(a < b),
  '<=': (a, b) => Number(a <= b),
  '>': (a, b) => Number(a > b),
  '>=': (a, b) => Number(a >= b),
};

type Binary = Tree & { is: 'binary' };

export const calculated = (op: string, a: number, b: number): number => (calculations[op] ?? (() => NaN))(a, b);

/** One pair of samples, of which `sample` gives the labels. Undefined: a comparison leaves it out. */
function paired({ op, bool }: Binary, sample: Sample, a: number, b: number): Sample | undefined {
  const value = calculated(op, a, b);
  if (compares(op) && !bool) return value === 1 ? sample : undefined;
  return { labels: unnamed(sample.labels), value };
}

const present = (samples: readonly (Sample | undefined)[]): Sample[] =>
  samples.filter((sample) => sample !== undefined);

/** A vector and a number; `swapped`: the number stands first. A comparison keeps the vector's values. */
export const withNumber = (tree: Binary, vector: readonly Sample[], number: number, swapped: boolean): Sample[] =>
  present(
    vector.map((sample) =>
      swapped ? paired(tree, sample, number, sample.value) : paired(tree, sample, sample.value, number),
    ),
  );

/** The text that samples that belong together share. */
const matchedBy =
  ({ on, labels }: Matching) =>
  (sample: Sample): string =>
    keyOf(
      picked(sample.labels, (name) => (on ? labels.includes(name) : name !== '__name__' && !labels.includes(name))),
    );

const setOf = (samples: readonly Sample[], by: (sample: Sample) => string): Set<string> => new Set(samples.map(by));

export function together(tree: Binary, left: readonly Sample[], right: readonly Sample[]): Sample[] {
  const { op, matching } = tree;
  const by = matchedBy(matching);
  if (op === 'and' || op === 'unless') {
    const there = setOf(right, by);
    return left.filter((sample) => there.has(by(sample)) === (op === 'and'));
  }
  if (op === 'or') {
    const there = setOf(left, by);
    return [...left, ...right.filter((sample) => !there.has(by(sample)))];
  }
  const { group } = matching;
  const swapped = group?.many === 'right';
  const [many, one] = swapped ? [right, left] : [left, right];
  const found = new Map<string, Sample>();
  for (const sample of one) {
    if (found.has(by(sample)))
      throw new QueryError(
        `found duplicate series for the match group on the ${swapped ? 'left' : 'right'} hand-side of the operation; many-to-many matching not allowed: matching labels must be unique on one side`,
      );
    found.set(by(sample), sample);
  }
  const used = new Set<string>();
  return present(
    many.map((sample) => {
      const key = by(sample);
      const other = found.get(key);
      if (!other) return undefined;
      if (!group && used.has(key))
        throw new QueryError(
          'multiple matches for labels: many-to-one matching must be explicit (group_left/group_right)',
        );
      used.add(key);
      const labels = resultOf(sample.labels, other.labels, matching);
      const [a, b] = swapped ? [other.value, sample.value] : [sample.value, other.value];
      return paired(tree, { labels, value: a }, a, b);
    }),
  );
}

function resultOf(many: Labels, one: Labels, { on, labels, group }: Matching): Labels {
  if (group) {
    const taken = Object.fromEntries(group.labels.map((name) => [name, one[name] ?? '']));
    return picked({ ...many, ...taken }, (name) => taken[name] !== '');
  }
  if (on === undefined) return many;
  return picked(many, (name) => name === '__name__' || labels.includes(name) === on);
}

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

const summaries: Readonly<Record<string, (values: readonly number[]) => number>> = {
  sum,
  avg: (values) => sum(values) / values.length,
  min: (values) => extreme(Math.min, values),
  max: (values) => extreme(Math.max, values),
  count: (values) => values.length,
  group: () => 1,
};

/** @param count how many samples topk and bottomk keep of each group */
export function aggregated(
  { name, labels, without }: Tree & { is: 'aggregate' },
  samples: readonly Sample[],
  count: number,
): Sample[] {
  const groups = new Map<string, Sample[]>();
  const shared = (of: Labels): Labels =>
    picked(of, (each) => (without ? each !== '__name__' && !labels.includes(each) : labels.includes(each)));
  for (const sample of samples) {
    const key = keyOf(shared(sample.labels));
    const known = groups.get(key);
    if (known) known.push(sample);
    else groups.set(key, [sample]);
  }
  const summary = summaries[name];
  return [...groups.values()].flatMap((group) => {
    if (summary) return [{ labels: shared(group[0]?.labels ?? {}), value: summary(group.map(({ value }) => value)) }];
    const sorted = byValue(group, name === 'topk' ? 'descending' : 'ascending');
    return sorted.slice(0, Math.max(0, Math.floor(count)));
  });
}
