import { expect, test } from 'vitest';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { versionOf, type LabWrite } from '../../../src/client/storage/lab-write.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { headerOf } from '../../../src/lab/index.ts';

const header = headerOf({ hosts: [] }, 'write');

function earlierLab(mark: string, now: number, saved: number): LabWrite {
  const lines = [{ at: now, seq: 0, input: { type: 'mark', name: mark } } as const];
  return { name: 'lesson', as: 'earlier', lab: { header, lines, now, saved } };
}

test('a tab does not replace the earlier lab that another tab saved in the same millisecond', async () => {
  const store = new LabStore(new MemoryBackend());
  const [theirs, ours] = [earlierLab('theirs', 1, 1000), earlierLab('ours', 2, 1000)];
  for (const write of [theirs, ours, { ...earlierLab('ours', 3, 2000), replaces: versionOf(ours) }])
    await store.write(write);
  expect((await store.earlierLabs('lesson')).map(({ lab }) => lab)).toContainEqual(theirs.lab);
});
