import { expect, test } from 'vitest';
import { catalogue } from './cases.ts';
import { unrecorded } from './real/adaptations.ts';
import { differenceOf, readResults } from './real/results.ts';
import { subjectOf } from './real/scenario.ts';

const results = readResults();

test('each cause was recorded on a real swarm, or says why not', () => {
  const covered = [...Object.keys(results), ...Object.keys(unrecorded)];
  expect(covered.toSorted()).toEqual(catalogue.causes.map(({ id }) => id).toSorted());
});

test.each(catalogue.causes.filter(({ id }) => id in results))('$id did on a real swarm what its file says', (cause) => {
  expect(differenceOf(subjectOf(cause), results[cause.id]!)).toBeUndefined();
});
