import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { faults } from '../../conformance/faults/list.ts';

test('the code that each planted fault replaces is in its file exactly once', () => {
  const stale = faults.filter(
    ({ file, from }) => readFileSync(`src/emulator/${file}`, 'utf8').split(from).length !== 2,
  );
  expect(stale.map(({ rule }) => rule)).toEqual([]);
});
