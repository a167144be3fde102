import { expect, test } from 'vitest';
import { rehearse } from '../../../../src/features/rehearsal/model/index.ts';
import { quick, stackOf } from './stacks.ts';

const web = (tag: string) => stackOf(`services: { web: { image: "nginx:${tag}", ports: ["80:80"] } }`);

test('a release records when tasks were ready and when requests failed', async () => {
  const { release } = await rehearse({ name: 'shop', before: web('1.25'), stack: web('1.27'), ...quick });
  const { counts = [], without, ports } = release!.services[0]!;
  expect(counts.map(([, ready]) => ready)).toEqual([0, 1]);
  expect(counts[1]![0] - counts[0]![0]).toBeCloseTo(without);
  const { outages = [], silent } = ports[0]!;
  expect(outages).toHaveLength(1);
  expect(outages[0]![1] - outages[0]![0]).toBeCloseTo(silent);
});
