import { expect, it } from 'vitest';
import { lessonFinder } from '../../../../src/features/classroom/cli/lesson-finder.ts';
import type { Assignment, Gradebook, Homework } from '../../../../src/features/classroom/model/marks/assignments.ts';
import { entryOf, outOf, scoreOf, totalOf } from '../../../../src/features/classroom/model/marks/entry.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { classIn } from './people-class.ts';

const lesson: Assignment = { item: 'a', title: { en: 'A', ko: 'A' }, path: 'a/', parts: ['x', 'y', 'z'] };

it('shares the points among the parts, and otherwise gives one for each', () => {
  const mark = { score: 2, late: 1 };
  const entries = [
    { ...lesson, mark },
    { ...lesson, points: 10, mark },
  ];
  expect(entries.map((entry) => scoreOf(entry))).toEqual([2, 6.67]);
  expect(totalOf(entries)).toEqual([8.67, 13]);
  expect(totalOf(entries, false)).toEqual([4.33, 13]);
});

it('keeps the share of an override when the points change', async () => {
  const { ask, post, join } = await classIn(openSqlite(':memory:'), { findLesson: lessonFinder() });
  const { id: learner, token } = await join('Ann');
  const item = 'shop-servers';
  const marks = async (): Promise<unknown> => {
    const { assignments, rows } = await ask<Gradebook>('gradebook');
    const entry = entryOf(rows[0]!, assignments[0]!);
    expect((await post<Homework>('homework', { token })).assignments[0]!.override).toEqual(entry.override);
    return [scoreOf(entry), outOf(entry)];
  };
  await ask('assign', { item });
  await ask('adjust', { learner, item, override: { score: 0.5, reason: 'Half' } });
  await ask('assign', { item, points: 20 });
  expect(await marks()).toEqual([10, 20]);
  await ask('adjust', { learner, item, override: { score: 15, reason: 'Nearly' } });
  await ask('assign', { item, due: 5_000 });
  expect(await marks()).toEqual([15, 20]);
  await ask('assign', { item, points: null });
  expect(await marks()).toEqual([0.75, 1]);
  for (const points of [0, -1, 1001, 0.001, '5'])
    await expect(ask('assign', { item, points })).rejects.toThrow('not understood');
});
