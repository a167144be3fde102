import { describe, expect, it } from 'vitest';
import {
  count,
  entries,
  exactly,
  list,
  mistakesIn,
  oneOf,
  optional,
  read,
  readable,
  record,
  text,
  variants,
  whole,
} from '../../../src/lab/script/schema.ts';

const shop = record({ name: text(5), sizes: list(whole(1, 9), 2), note: optional(text()) });

describe('a schema', () => {
  it('reads what it knows, and leaves out the rest', () => {
    expect(read(shop, { name: 'hats', sizes: [1, 2], colour: 'red' })).toEqual({ name: 'hats', sizes: [1, 2] });
    expect(read(shop, { name: 'hats', sizes: [], note: 'new' })).toEqual({ name: 'hats', sizes: [], note: 'new' });
    expect(read(shop, { name: 'hats' })).toBeUndefined();
  });

  it.each([
    [5, ['', 'must be an object, not 5']],
    [{ name: 'trousers', sizes: [] }, ['name', 'is longer than 5 characters']],
    [{ name: null, sizes: [] }, ['name', 'must be a string, not null']],
    [{ name: 'hats', sizes: [1, 10] }, ['sizes[1]', 'must be a whole number from 1 to 9, not 10']],
    [{ name: 'hats', sizes: [1, 2, 3] }, ['sizes', 'has 3 entries, but the limit is 2']],
    [{ name: 'hats', sizes: {} }, ['sizes', 'must be a list, not an object']],
  ])('says where %j is wrong, and why', (value, [place, what]) => {
    expect(mistakesIn(shop, value)).toEqual([{ place, what }]);
  });

  it('may refuse other fields', () => {
    expect(mistakesIn(entries(exactly({ port: count })), { web: { port: 1, prot: 2 } })).toEqual([
      { place: '["web"]', what: 'has no field "prot"' },
    ]);
  });

  it('may depend on a type', () => {
    const shape = variants({ circle: { radius: count }, point: {} });
    expect(read(shape, { type: 'circle', radius: 2, side: 3 })).toEqual({ type: 'circle', radius: 2 });
    expect(mistakesIn(shape, { type: 'toString' })).toEqual([
      { place: '', what: 'has no type "toString". The types are circle, point' },
    ]);
  });

  it('keeps the entries that can be read', () => {
    const known = (key: string) => (key === 'other' ? undefined : oneOf('solved', 'begun'));
    expect(readable({ a: 'solved', b: 'lost', other: 'begun' }, known)).toEqual({ a: 'solved' });
    expect(readable(null, known)).toEqual({});
  });
});
