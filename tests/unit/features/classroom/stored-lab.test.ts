import { afterAll, expect, test } from 'vitest';
import { latestLab, type StoredLab } from '../../../../src/features/classroom/model/marks/stored-lab.ts';
import { labBody } from '../../../../src/features/classroom/model/work/entries.ts';
import type { Database } from '../../../../src/features/classroom/server/database.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { linesToText, toText } from '../../../../src/sharing/index.ts';
import { kinds } from './databases.ts';
import { classIn, header, typed } from './people-class.ts';

const all = kinds();
afterAll(() => Promise.all(all.map((kind) => kind.leave())));

async function classWithAnn(database?: Database) {
  const room = await classIn(database ?? openSqlite(':memory:'));
  const { id, token } = await room.join('Ann');
  let batch = 0;
  return {
    ...room,
    id,
    /** Stores a lab in the copy of her work. */
    copy: async (name: string, keys: string, saved = 1) => {
      const text = await toText({ script: { header, lines: typed(keys) }, until: header.start + 100 });
      await room.post('store-work', { token, entries: [{ name, version: 0, body: labBody(saved, text) }] });
    },
    /** Sends a new lab as her open page does. */
    send: (lesson: string, keys: string, more = {}) =>
      room.post('save', {
        ...{ token, header, batch: ++batch, lab: batch, first: 0, count: keys.length, heard: 0 },
        ...{ since: header.start, now: header.start + 100, lines: linesToText(typed(keys), header.start) },
        ...{ hand: false, agreed: false, standing: { lesson, step: 'a', solved: [], hints: 0 }, ...more },
      }),
    keysIn: async (item: string) => {
      const lab = await latestLab(await room.ask<StoredLab>('stored-lab', { learner: id, item }));
      return lab?.script.lines.map(({ input }) => ('data' in input ? input.data : '')).join('');
    },
  };
}

test.each(all)('$name finds the newest copy of a lesson’s lab, even from a class link, and no other', async (kind) => {
  const { copy, keysIn } = await classWithAnn(await kind.open());
  await copy('jobs-2', 'other', 9);
  await copy('solved jobs/first', 'solution', 9);
  expect(await keysIn('jobs')).toBeUndefined();
  expect(await keysIn('solved')).toBeUndefined();
  await copy('jobs', 'own', 2);
  await copy('jobs seed', 'linked', 10);
  expect(await keysIn('jobs')).toBe('linked');
  expect(await keysIn('%')).toBeUndefined();
});

test.each(all)('$name finds a lab without a copy after the learner has moved on', async (kind) => {
  const { send, keysIn } = await classWithAnn(await kind.open());
  await send('jobs', 'first');
  await send('nodes', 'second');
  expect([await keysIn('jobs'), await keysIn('nodes')]).toEqual(['first', 'second']);
});

test.each([
  ['the page closed before it copied the end', 'ab', 'abc', false, 'abc'],
  ['the learner went on offline', 'abc', 'ab', false, 'abc'],
  ['the learner has just started over', 'abc', 'x', false, 'x'],
  ['the learner started over offline, and has moved on', 'x', 'abc', true, 'x'],
])('the later lab counts if %s', async (_, copied, sent, hasMovedOn, later) => {
  const { copy, send, keysIn } = await classWithAnn();
  await copy('jobs', copied);
  await send('jobs', sent);
  if (hasMovedOn) await send('nodes', 'n');
  expect(await keysIn('jobs')).toBe(later);
});

test('a lab that has grown too large is refused, rather than shown as it once was', async () => {
  const { copy, send, keysIn } = await classWithAnn();
  await copy('jobs', 'a');
  await send('jobs', 'ab', { tooLarge: true });
  await expect(keysIn('jobs')).rejects.toThrow('too large');
  expect(await keysIn('nodes')).toBeUndefined();
});

test('the teacher of another class gets nothing, and nobody gets the lab of a removed learner', async () => {
  const { ask, classes, copy, id, keysIn } = await classWithAnn();
  await copy('jobs', 'a');
  const other = await classes.create({ keepDays: 7 });
  await expect(ask('stored-lab', { ...other, learner: id, item: 'jobs' })).rejects.toThrow('no such learner');
  await ask('remove', { learner: id });
  await expect(keysIn('jobs')).rejects.toThrow('no such learner');
});
