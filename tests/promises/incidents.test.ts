// @module-tag slow
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { generateIncident } from '../../src/features/on-call/model/generate.ts';
import { IncidentLab } from '../integration/on-call/incident-lab.ts';

/* A hand-in replays keys, including the IDs that a learner copied from the screen. If those change, the mark is lost. */

async function fingerprintAfterRepair(seed: number): Promise<string> {
  const incident = generateIncident({ version: 1, difficulty: 'hard', seed });
  const lab = await IncidentLab.open(incident);
  for (const command of incident.faults.flatMap(({ repairs }) => repairs[0].commands)) await lab.run(command);
  expect(await lab.isResolvedWithin(240)).toBe(true);
  const { swarm, containers, clock } = lab.view;
  const ids = [swarm!.nodes, swarm!.tasks, containers].map((all) => Object.keys(all).toSorted());
  const hash = createHash('sha256').update(JSON.stringify(ids)).digest('hex');
  return `${hash.slice(0, 8)} after ${Math.round((clock.now - clock.start) / 1e6)} s`;
}

test('incidents of version 1 keep their IDs and their timing', async () => {
  const fingerprints = [];
  for (const seed of [1, 2, 3, 4, 92_067, 233_037]) fingerprints.push(await fingerprintAfterRepair(seed));
  expect(fingerprints).toMatchInlineSnapshot(`
    [
      "a4b7015f after 153 s",
      "cfbd3755 after 131 s",
      "4d1f63fc after 127 s",
      "e0d74f7e after 121 s",
      "ebeb8b24 after 152 s",
      "4a72fe5f after 131 s",
    ]
  `);
});
