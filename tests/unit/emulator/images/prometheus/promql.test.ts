import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { atan2 } from '../../../../../src/emulator/images/prometheus/promql/atan2.ts';
import { evaluate } from '../../../../../src/emulator/images/prometheus/promql/evaluate.ts';
import { parse } from '../../../../../src/emulator/images/prometheus/promql/parse.ts';
import { QueryError } from '../../../../../src/emulator/images/prometheus/promql/tokens.ts';
import { seriesText, type Labels } from '../../../../../src/emulator/images/prometheus/promql/values.ts';
import { Storage } from '../../../../../src/emulator/images/prometheus/storage.ts';

/* The language as the documentation of Prometheus describes it: "Querying basics", "Operators", "Query functions". */

const END = 600;
const storage = new Storage();
const series = (labels: Labels, valueAt: (time: number) => number): void => {
  const before = new Map<string, Labels>();
  for (let time = 0; time <= END; time += 15) storage.update([{ labels, value: valueAt(time) }], time, before);
};
for (const [node, share] of [
  ['a', 1],
  ['b', 2],
  ['c', 3],
] as const) {
  series({ __name__: 'requests_total', node, job: 'web' }, (time) => share * time);
  series({ __name__: 'free', node }, () => share * 10);
  series({ __name__: 'size', node, disk: 'sda' }, () => 100);
}
series({ __name__: 'restarted_total' }, (time) => (time < 300 ? time : time - 300));
series({ __name__: 'info', node: 'a', rack: 'r1' }, () => 1);
for (const [node, value] of [
  ['a', NaN],
  ['b', 2],
  ['c', 1],
] as const)
  series({ __name__: 'ratio', node, 'rack.name': 'R1' }, () => value);
series({ __name__: 'gaps' }, (time) => (time === END - 30 ? 5 : NaN));

/** The result as text: `{node="a"} 1`, or the error. */
function answer(expression: string, at = END): string {
  try {
    const value = evaluate(parse(expression), storage, at);
    if (value.is === 'scalar') return String(value.value);
    if (value.is !== 'vector') return value.is;
    return value.samples.map((each) => `${seriesText(each.labels)} ${Math.round(each.value * 1e6) / 1e6}`).join(', ');
  } catch (error) {
    if (error instanceof QueryError) return error.message;
    throw error;
  }
}

describe('expressions', () => {
  it.each([
    ['1 + 2 * 3 ^ 2', '19'],
    ['2 ^ 3 ^ 2', '512'],
    ['-2 ^ 2', '-4'],
    ['(1 + 2) * 3', '9'],
    ['7 % 4 == bool 3', '1'],
    ['1m30s', '90'],
    ['free', 'free{node="a"} 10, free{node="b"} 20, free{node="c"} 30'],
    ['free{node=~"a|c"}', 'free{node="a"} 10, free{node="c"} 30'],
    ['free{node!~"a|c", job=""}', 'free{node="b"} 20'],
    ['free > 15', 'free{node="b"} 20, free{node="c"} 30'],
    ['free > bool 15', '{node="a"} 0, {node="b"} 1, {node="c"} 1'],
    ['15 < free', 'free{node="b"} 20, free{node="c"} 30'],
    ['-free{node="a"}', '{node="a"} -10'],
    ['sum(free)', '{} 60'],
    ['sum by (job) (requests_total)', '{job="web"} 3600'],
    ['max(size) without (node)', '{disk="sda"} 100'],
    ['count(free > 10)', '{} 2'],
    ['avg(free)', '{} 20'],
    ['topk(2, free)', 'free{node="c"} 30, free{node="b"} 20'],
    ['rate(requests_total{node="b"}[5m])', '{job="web", node="b"} 2'],
    ['increase(requests_total{node="a"}[1m])', '{job="web", node="a"} 60'],
    ['increase(restarted_total[10m]) > 500', '{} 584.615385'],
    ['avg_over_time(free{node="a"}[5m])', '{node="a"} 10'],
    ['changes(restarted_total[1m])', '{} 3'],
    ['requests_total{node="a"} offset 5m', 'requests_total{job="web", node="a"} 300'],
    ['absent(nothing{job="web", node=~"a"})', '{job="web"} 1'],
    ['absent(free)', ''],
    ['free / on (node) size', '{node="a"} 0.1, {node="b"} 0.2, {node="c"} 0.3'],
    ['size * ignoring (disk) free{node="c"}', '{node="c"} 3000'],
    ['free * on (node) group_left (rack) info', '{node="a", rack="r1"} 10'],
    ['free and on (node) info', 'free{node="a"} 10'],
    ['free unless on (node) info', 'free{node="b"} 20, free{node="c"} 30'],
    ['free{node="a"} or on () vector(0)', 'free{node="a"} 10'],
    ['sum(nothing) or vector(0)', '{} 0'],
    ['predict_linear(requests_total{node="a"}[5m], 60)', '{job="web", node="a"} 660'],
    ['label_replace(free{node="a"}, "host", "n-$1", "node", "(.*)")', 'free{host="n-a", node="a"} 10'],
    ['clamp_max(free, 15) # a comment', '{node="a"} 10, {node="b"} 15, {node="c"} 15'],
    ['scalar(free{node="a"}) + time()', '610'],
    ['max(ratio)', '{} 2'],
    ['min(ratio)', '{} 1'],
    ['max(ratio{node="a"})', '{} NaN'],
    ['sum(bottomk(2, ratio)) + sum(topk(2, ratio))', '{} 6'],
    ['sort(sum by (node) (ratio))', '{node="c"} 1, {node="b"} 2, {node="a"} NaN'],
    ['sort_desc(sum by (node) (ratio))', '{node="b"} 2, {node="c"} 1, {node="a"} NaN'],
    ['max_over_time(gaps[5m]) + min_over_time(gaps[5m])', '{} 10'],
    ['changes(gaps[5m])', '{} 2'],
    ['count(free{node=~"(?i)A|B"})', '{} 2'],
    ['count(free{node=~"[[:alpha:]]"})', '{} 3'],
    ['label_replace(info, "n", "${n}$$", "rack", `r(?P<n>\\d)`)', 'info{n="1$", node="a", rack="r1"} 1'],
    ['{"free", node="a"}', 'free{node="a"} 10'],
    ['count by ("rack.name") (ratio{"rack.name"="R1"})', '{"rack.name"="R1"} 3'],
    ['1_000 + 0x_1f + 010 + 1e1_0 + .5', '10000001039.5'],
    ['1 + 0 atan2 -1', String(1 + Math.PI)],
    ['1 ^ NaN', '1'],
    ['round(vector(2.15), 0.1)', '{} 2.2'],
    ['round(vector(2.5))', '{} 3'],
    ['clamp(free, 2, 1)', ''],
  ])('%s', (expression, wanted) => {
    expect(answer(expression)).toBe(wanted);
  });

  it('takes a sample as the present one for five minutes', () => {
    expect(answer('free{node="a"}', END + 299)).not.toBe('');
    expect(answer('free{node="a"}', END + 300)).toBe('');
  });
});

describe('mistakes', () => {
  it.each([
    ['', '1:1: parse error: no expression found in input'],
    ['free{node="a"', '1:14: parse error: unexpected end of input in label matching'],
    ['rate(free)', '1:1: parse error: expected type range vector in call to function "rate", got instant vector'],
    ['fre(free)', '1:1: parse error: unknown function with name "fre"'],
    ['1 > 2', '1:3: parse error: comparisons between scalars must use BOOL modifier'],
    ['{node=~".*"}', '1:1: parse error: vector selector must contain at least one non-empty matcher'],
    ['free free', '1:6: parse error: unexpected identifier "free"'],
    ['"free', '1:1: parse error: unterminated quoted string'],
    ['histogram_quantile(0.9, free)', 'the function histogram_quantile is not emulated by Swarmbox'],
    ['free[5m * 2]', 'duration expressions such as [5m * 2] are not emulated by Swarmbox'],
    ['free offset (5m)', 'duration expressions such as [5m * 2] are not emulated by Swarmbox'],
    ['first_over_time(free[5m])', 'the function first_over_time is not emulated by Swarmbox'],
    ['rate(free[5m] anchored)', 'the modifier anchored is not emulated by Swarmbox'],
    ['free + fill(0) size', 'the modifier fill is not emulated by Swarmbox'],
    ['1__0', '1:1: parse error: bad number or duration syntax: "1__0"'],
    ['free{"size"}', '1:1: parse error: metric name must not be set twice: "free" or "size"'],
    ['free{node=~"a\\.b"}', "1:12: parse error: unknown escape sequence U+002E '.'"],
    ['free{node=~"(?=a)"}', '1:6: parse error: error parsing regexp: invalid or unsupported Perl syntax: `(?=`'],
    ['stddev(free)', 'the aggregation stddev is not emulated by Swarmbox'],
    ['max_over_time(free[5m:1m])', 'subqueries such as [1h:5m] are not emulated by Swarmbox'],
  ])('%s', (expression, wanted) => {
    expect(answer(expression)).toBe(wanted);
  });

  it('in how series match are named', () => {
    expect(answer('size / on () free')).toContain('many-to-many matching not allowed');
  });
});

it('any text gives a value or an error in words', async () => {
  const piece = fc.constantFrom(
    ...'free size requests_total sum rate absent topk by without on ignoring group_left bool offset and or unless ( ) { } [ ] , = =~ != > - + * / ^ % 5m 1 "a" node @ : \' é'.split(
      ' ',
    ),
  );
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 12 }), (pieces) => {
      expect(typeof answer(pieces.join(' '))).toBe('string');
    }),
    { seed: 28, numRuns: 3000 },
  );
});

it('sums of groups add up to the whole', async () => {
  await fc.assert(
    fc.property(
      fc.constantFrom('node', 'job', 'disk'),
      fc.constantFrom('free', 'size', 'requests_total'),
      (label, name) => {
        expect(answer(`sum(sum by (${label}) (${name})) == bool sum(${name})`)).toBe('{} 1');
      },
    ),
    { seed: 28, numRuns: 9 },
  );
});

it('atan2 agrees with that of JavaScript, apart from rounding', async () => {
  const number = fc.oneof(fc.double({ noNaN: true }), fc.integer({ min: -9, max: 9 }));
  await fc.assert(
    fc.property(number, number, (y, x) => {
      expect(atan2(y, x)).toBeCloseTo(Math.atan2(y, x), 14);
    }),
    { seed: 31, numRuns: 300 },
  );
  expect(atan2(NaN, 1)).toBeNaN();
});
