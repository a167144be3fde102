import { expect, test } from 'vitest';
import { Cached } from '../../../src/lab/view/cached.ts';

test('computes its value again only if the list has other items', () => {
  const copies = new Cached((items: readonly number[]) => [...items]);
  const first = copies.of([1, 2]);
  expect(copies.of([1, 2])).toBe(first);
  expect(copies.of([1, 3])).toEqual([1, 3]);
  expect(copies.of([1])).toEqual([1]);
  expect(copies.of([])).toEqual([]);
});
