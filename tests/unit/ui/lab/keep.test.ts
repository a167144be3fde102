import { expect, test } from 'vitest';
import { keep } from '../../../../src/ui/lab/map/model/keep.ts';

test('unchanged parts stay the same object, at any depth', () => {
  const before = {
    rows: [
      { name: 'web.1', past: [] },
      { name: 'web.2', past: [{ id: 'a' }] },
    ],
    count: 2,
  };
  const same = keep(before, structuredClone(before));
  expect(same).toBe(before);

  const after = structuredClone(before);
  after.rows[1]!.name = 'web.3';
  const kept = keep(before, after);
  expect(kept).toEqual(after);
  expect(kept.rows[0]).toBe(before.rows[0]);
  expect(kept.rows[1]).not.toBe(before.rows[1]);
  expect(kept.rows[1]!.past).toBe(before.rows[1]!.past);
});

test('parts that come, go or become undefined are changes', () => {
  expect(keep<unknown>([1, 2], [1])).toEqual([1]);
  expect(keep<unknown>([1], [1, 2])).toEqual([1, 2]);
  expect(keep<unknown>({ a: 1 }, { b: 1 })).toEqual({ b: 1 });
  expect(keep<unknown>({ a: undefined }, { b: undefined })).toEqual({ b: undefined });
  expect(keep<unknown>([], {})).toEqual({});
  expect(keep<unknown>(undefined, { a: 1 })).toEqual({ a: 1 });
});
