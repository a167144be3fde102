import { expect, test } from 'vitest';
import { LabStore } from '../../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../src/client/storage/memory.ts';
import { solutionKey, type SavedLab } from '../../../../src/client/storage/saved-lab.ts';
import { searchSolutions } from '../../../../src/features/classroom/model/solutions.ts';
import { headerOf } from '../../../../src/lab/index.ts';
import type { Lesson } from '../../../../src/lessons/index.ts';

const header = headerOf({ hosts: [] }, 'seed');
const lesson = { id: 'nodes', setup: ['export DB_PASSWORD=example'] } as unknown as Lesson;

const lab = (...commands: string[]): SavedLab => ({
  header,
  lines: commands.map((text, at) => ({
    at,
    seq: at,
    input: { type: 'terminal.input', terminal: 'a', data: `${text}\r` },
  })),
  now: commands.length,
});

test('a hand-in is searched in every lab that solved a step, and can leave those steps out', async () => {
  const labs = {
    one: lab('mysql -pexample'),
    two: lab('mysql -pexample', 'echo hunter2 > a'),
    three: lab('mysql -pexample', 'echo hunter2 > a', 'docker secret create db a'),
    afterReset: lab('ls'),
  };
  const stored = Object.entries(labs).map(([step, each]) => [solutionKey('nodes', step), each] as const);
  const store = new LabStore(new MemoryBackend(Object.fromEntries(stored)));
  const { all, values, withoutValues } = await searchSolutions(store, lesson, Object.keys(labs), (found) => found);
  expect(all.labs).toEqual([labs.three, labs.afterReset]);
  expect(values.map(({ value }) => value)).toEqual(['hunter2']);
  expect(withoutValues).toEqual({ solved: ['one', 'afterReset'], labs: [labs.one, labs.afterReset] });
  const confirmed = await searchSolutions(store, lesson, Object.keys(labs), () => []);
  expect(confirmed.withoutValues).toEqual(all);
});
