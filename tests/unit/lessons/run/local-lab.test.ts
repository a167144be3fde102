import { expect, test } from 'vitest';
import { createLab } from '../../../../src/lab/index.ts';
import { settleHolds } from '../../../../src/lab/run/pace.ts';
import { headerOf } from '../../../../src/lab/script/header.ts';
import { second } from '../../../../src/lab/time.ts';
import { LocalLab } from '../../../../src/lessons/run/local-lab.ts';

/** How long a wait for 2.5 seconds takes in an idle lab, which may have to load code after 0.3 seconds. */
async function lengthOfWait(loadsCode: boolean): Promise<number> {
  const lab = createLab(headerOf({ hosts: [{ name: 'idle', address: '192.168.99.101' }] }, 'seed'));
  const { clock } = lab.cluster;
  const start = lab.now;
  clock.after(0.3 * second, () => {
    if (loadsCode) clock.hold({ start: () => Promise.resolve(), resolve: () => {} });
  });
  const isOver = (): boolean => lab.now - start >= 2.5 * second;
  for (const held of new LocalLab(lab).advance(10 * second, isOver)) await settleHolds(held);
  return lab.now - start;
}

test('a wait ends at the same moment whether or not the lab has to load code on the way', async () => {
  expect(await lengthOfWait(true)).toBe(await lengthOfWait(false));
});
