import { expect, test } from 'vitest';
import { maxSeed, type IncidentId } from '../../../../src/features/on-call/model/id.ts';
import { nextIncident, type Planner, type Wishes } from '../../../../src/features/on-call/model/next-seed.ts';

const causes = [
  { id: 'labels', area: 'placement' },
  { id: 'drain', area: 'placement' },
  { id: 'overlay', area: 'network' },
];
const plan: Planner = ({ seed, difficulty }) => ({
  causes: [seed, ...(difficulty === 'hard' ? [seed + 1] : [])].map((n) => causes[(n - 1) % 3]!),
});
const easy = (seed: number): IncidentId => ({ version: 2, difficulty: 'easy', seed });
const next = (wishes: Partial<Wishes>, random = 0): number | undefined =>
  nextIncident({ difficulty: 'easy', ready: undefined, played: [], ...wishes }, plan, random)?.seed;

test('the learner is ready for every cause of the next incident', () => {
  expect(next({})).toBe(1);
  expect(next({ ready: new Set(['overlay']) })).toBe(3);
  expect(next({ ready: new Set(['drain', 'overlay']), difficulty: 'hard' })).toBe(2);
});

test("there is none if the causes that they're ready for don't make up one", () => {
  expect(next({ ready: new Set() })).toBeUndefined();
  expect(next({ ready: new Set(['overlay']), difficulty: 'hard' })).toBeUndefined();
});

test('it is new, and has another kind of cause than the last one if possible', () => {
  expect(next({ played: [easy(1)] })).toBe(3);
  expect(next({ played: [easy(1), easy(3)] })).toBe(6);
  expect(next({ played: [easy(1)], ready: new Set(['labels']) })).toBe(4);
});

test('the search wraps around after the last seed', () => {
  expect(next({}, 0.9999999)).toBe(maxSeed);
  expect(next({ played: [easy(maxSeed)] }, 0.9999999)).toBe(1);
});
