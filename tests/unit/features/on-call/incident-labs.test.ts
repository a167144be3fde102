import { expect, test } from 'vitest';
import { LabStore } from '../../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../src/client/storage/memory.ts';
import { earlierKey } from '../../../../src/client/storage/saved-lab.ts';
import { headerOf } from '../../../../src/lab/index.ts';
import { starts } from '../../../../src/lessons/model/starts.ts';
import { maxIncidentLabs, pruneIncidentLabs } from '../../../../src/features/on-call/ui/state/incident-labs.ts';

const header = headerOf(starts.S3, 'test');
const name = (seed: number): string => `incident-1-easy-${seed}`;

test('only the latest incidents and the open one keep their labs, and other labs are left alone', async () => {
  const seeds = Array.from({ length: maxIncidentLabs + 5 }, (_, i) => i + 1);
  const others = ['first-swarm', earlierKey('first-swarm', 1), 'lab incident-1-easy-2'];
  const entries = [
    ...seeds.flatMap((seed) => [name(seed), earlierKey(name(seed), seed)].map((key) => [key, seed] as const)),
    ...others.map((key) => [key, 0] as const),
  ];
  const labs = Object.fromEntries(entries.map(([key, saved]) => [key, { header, lines: [], now: 0, saved }]));
  const store = new LabStore(new MemoryBackend(labs));

  await pruneIncidentLabs(store, name(1));

  const kept = [1, ...seeds.slice(1 - maxIncidentLabs)].flatMap((seed) => [name(seed), earlierKey(name(seed), seed)]);
  expect(await store.read((all) => all.keys())).toEqual([...kept, ...others].sort());
});
