import { expect, test } from 'vitest';
import { regressions } from '../../conformance/baseline.ts';
import { differencesOf, judge, seedCount, seedName } from '../../conformance/gate.ts';
import type { Cause } from '../../conformance/known-differences.ts';

/** Judges a recording whose steps match with the given seed numbers. `listed` has the causes of known differences. */
async function run(
  matchesWith: readonly (readonly number[])[],
  listed: Record<number, Cause> = {},
  likely: number[] = [],
) {
  const known = Object.entries(listed).map(([i, cause]) => ({ cause, steps: { '01': [Number(i)] }, reason: '' }));
  const replayedUpTo: number[] = [];
  const { unexplained, outdated } = await judge(
    differencesOf(known, '01'),
    (seed, lastStep) => {
      replayedUpTo.push(lastStep);
      const verdicts = matchesWith.map((seeds, i) => {
        const loose = seeds.map(seedName).includes(seed);
        return { step: { i, kind: 'cmd', host: '' }, exact: loose, loose, difference: [] };
      });
      return Promise.resolve(verdicts);
    },
    likely,
  );
  return { unexplained: unexplained.map(({ step }) => step.i), outdated, replayedUpTo };
}

test('tries more seeds only while a step differs, and only up to that step', async () => {
  expect(await run([[2], [1], [0]])).toEqual({ unexplained: [], outdated: [], replayedUpTo: [Infinity, 1, 0] });
});

test('fails a step that matches with none of the seeds', async () => {
  expect((await run([[0], [seedCount - 1], [seedCount]])).unexplained).toEqual([2]);
});

test('accepts a known difference without trying more seeds', async () => {
  expect(await run([[]], { 0: 'not emulated' })).toEqual({ unexplained: [], outdated: [], replayedUpTo: [Infinity] });
});

test('reports listed steps that match or do not exist, unless chance or timing can make them match', async () => {
  const listed = { 0: 'not emulated', 1: 'chance', 2: 'timing', 7: 'chance' } as const;
  expect((await run([[0], [0], [0]], listed)).outdated).toEqual([0, 7]);
});

test('tries the seed that was needed last time before the others, but none beyond the usual ones', async () => {
  expect((await run([[9]], {}, [9])).replayedUpTo).toEqual([Infinity, 0]);
  expect((await run([[seedCount]], {}, [seedCount])).unexplained).toEqual([0]);
});

test('fails when fewer steps match with the first seed in total, whatever new recordings add', () => {
  const scores = (...counts: number[]) =>
    Object.fromEntries(counts.map((matching, i) => [`0${i}`, { matching, otherSeeds: [] }]));
  expect(regressions(scores(10, 10), scores(8, 11, 50))).toEqual(['00: from 10 to 8']);
  expect(regressions(scores(10, 10), scores(9, 11))).toEqual([]);
});
