import { expect, test } from 'vitest';
import { createLab, advanceTo, headerOf, runCommand, topologyOf } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/lab/time.ts';
import { withoutTrouble } from '../../../../src/ui/lab/hidden-causes.ts';
import { hostRows } from '../../../../src/ui/lab/map/model/hosts.ts';
import { commonWords } from '../../../../src/ui/words/sections/common.ts';

test("a fault to find isn't shown on a drained node, or in a swarm without a leader", async () => {
  const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 3, swarm: true }), 'hidden'));
  const rows = () => hostRows(lab.view(), commonWords.en);
  const [first, ...others] = Object.keys(lab.view().hosts);
  await runCommand(lab, first!, `docker node update --availability drain ${first}`);
  expect(rows()[0]!.availability?.word).toBe('Drain');
  expect(withoutTrouble(rows()[0]!).availability).toBeUndefined();

  for (const host of others) lab.input({ type: 'power', host, on: false });
  await advanceTo(lab, lab.now + 60 * second);
  expect(rows().map(({ trouble }) => trouble)).toEqual([undefined, 'poweredOff', 'poweredOff']);
  for (const row of rows()) expect(withoutTrouble(row)).toMatchObject({ trouble: undefined, isUnexplained: true });
});
