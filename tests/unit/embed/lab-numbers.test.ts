import { expect, test } from 'vitest';
import { labNumbers } from '../../../src/embed/element/lab-numbers.ts';

test.each([
  ['new labs get their positions', ['a', undefined, 'b'], [], [0, undefined, 2]],
  ['an edited lab keeps its place', ['a2', 'b'], ['a', 'b'], [0, 1]],
  ['a lab that is added above gets nobody’s work', ['new', 'a', 'b'], ['a', 'b'], [2, 0, 1]],
  ['a lab keeps its work when the one above goes', ['b'], ['a', 'b'], [1]],
  ['labs that swap places keep their work', ['b', 'a'], ['a', 'b'], [1, 0]],
  ['two copies of a lab stay apart', ['a', 'a'], ['a', 'a'], [0, 1]],
])('%s', (_, exercises, stored, numbers) => {
  expect(labNumbers(exercises, new Map<number, string>(stored.entries()))).toEqual(numbers);
});
