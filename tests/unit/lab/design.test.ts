import { expect, test } from 'vitest';
import { specsOf } from '../../../src/lab/drill/design.ts';
import type { View } from '../../../src/lab/index.ts';

const specs = (spec: object): string => specsOf({ swarm: { services: { a: { spec } } } } as unknown as View);

test("specs are compared whatever their keys' order", () => {
  const spec = { Name: 'shop', Labels: { a: '1', b: '2' } };
  expect(specs({ Labels: { b: '2', a: '1' }, Name: 'shop' })).toBe(specs(spec));
  expect(specs({ ...spec, Labels: { a: '1' } })).not.toBe(specs(spec));
});
