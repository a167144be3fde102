import { expect, test } from 'vitest';
import { nearest } from '../../../src/text/nearest.ts';

const known = ['docker', 'demote', 'ls', 'worker1', 'worker2', 'rolling-updates', 'nearMisses', 'unit', 'lint'];

test.each([
  ['dokcer', 'docker', 'docker'],
  ['odkcer', 'docker', 'docker'],
  ['lnit', 'lint', 'lint'],
  ['roling-update', 'rolling-updates', 'rolling-updates'],
  ['NEAR_MISSES', 'nearMisses', 'nearMisses'],
  ['worker3', undefined, 'worker1'],
  ['update-order', undefined, 'rolling-updates'],
  ['remove', undefined, undefined],
  ['ps', undefined, undefined],
  ['', undefined, undefined],
])('"%s" is taken for %s, or loosely for %s', (typed, strictly, loosely) => {
  expect([nearest(typed, known), nearest(typed, known, { loose: true })]).toEqual([strictly, loosely]);
});
