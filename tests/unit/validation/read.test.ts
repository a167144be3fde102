import { expect, test } from 'vitest';
import * as z from 'zod/mini';
import { headerOf, isHeader, isInput, topologyOf } from '../../../src/lab/index.ts';
import { count, read, variants } from '../../../src/validation/read.ts';

const shape = variants({ circle: { radius: count }, point: {} });

test('a value is read by its type, without unknown fields', () => {
  expect(read(shape, { type: 'circle', radius: 2, side: 3 })).toEqual({ type: 'circle', radius: 2 });
  for (const wrong of [{ type: 'circle' }, { type: 'circle', radius: -1 }, { type: 'toString' }, null])
    expect(read(shape, wrong)).toBeUndefined();
});

test('a value with very many mistakes is refused like any other', () => {
  const schema = z.object({ all: z.object({ sizes: z.array(count) }) });
  expect(read(schema, { all: { sizes: Array<number>(200_000).fill(-1) } })).toBeUndefined();
});

test("a script's own images are checked like an author's", () => {
  const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'a');
  const withImages = (json: string): unknown => ({ ...header, own: { images: JSON.parse(json) as unknown } });
  expect(isHeader(withImages('{ "shop": { "port": 80 } }'))).toBe(true);
  expect(isHeader(withImages('{ "shop": { "port": 0 } }'))).toBe(false);
  expect(isHeader(withImages('{ "__proto__": 5 }'))).toBe(false);
  expect(isInput({ type: 'image.define', image: 'shop', behavior: { prot: 80 } })).toBe(false);
});
