import { expect, test } from 'vitest';
import { allCauses } from './cases.ts';
import { unrecorded } from './real/adaptations.ts';
import { differenceOf, readResults } from './real/results.ts';
import { subjectOf } from './real/scenario.ts';

const results = readResults();

test('each cause was recorded on a real swarm, or says why not', () => {
  const covered = [...Object.keys(results), ...Object.keys(unrecorded)];
  expect(covered.toSorted()).toEqual(allCauses.map(({ id }) => id).toSorted());
});

test.each(allCauses.filter(({ id }) => id in results))('$id did on a real swarm what its file says', (cause) => {
  expect(differenceOf(subjectOf(cause), results[cause.id]!)).toBeUndefined();
});
