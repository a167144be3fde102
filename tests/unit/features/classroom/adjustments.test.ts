import { afterAll, describe, expect, test } from 'vitest';
import {
  noDeadline,
  type Entry,
  type Gradebook,
  type Homework,
} from '../../../../src/features/classroom/model/marks/assignments.ts';
import { entryOf, scoreOf } from '../../../../src/features/classroom/model/marks/entry.ts';
import { groupOf } from '../../../../src/features/classroom/model/marks/homework-groups.ts';
import { day } from '../../../../src/features/classroom/model/term.ts';
import { GradingQueue } from '../../../../src/features/classroom/server/marks/grading-queue.ts';
import { kinds } from './databases.ts';
import { classIn, header } from './people-class.ts';

const shift = '1-easy-2-1';
const item = `shift/${shift}`;

const all = kinds();
afterAll(() => Promise.all(all.map(({ leave }) => leave())));

describe.each(all)('on $name', (kind) => {
  /** Ann and Ben have each earned one mark out of two, a day late. */
  async function lateClass() {
    const room = await classIn(await kind.open());
    const [ann, ben] = [await room.join('Ann'), await room.join('Ben')];
    await room.ask('assign', { item, due: day });
    room.wait(2 * day);
    for (const { token } of [ann, ben])
      await room.post('hand-in', { token, shift, index: 0, outcome: 'resolved', seconds: 1, header, lines: '' });
    await new GradingQueue(room.database, ({ part }) =>
      Promise.resolve({ verdict: 'resolved', solved: [part] }),
    ).drain();
    return {
      ...room,
      ann,
      ben,
      adjust: ({ id }: { id: string }, change: object) => room.ask('adjust', { learner: id, item, ...change }),
      ownEntry: async (learner: object) => (await room.post<Homework>('homework', learner)).assignments[0]!,
      entries: async () => {
        const { rows, assignments } = await room.ask<Gradebook>('gradebook');
        return rows.map((row) => entryOf(row, assignments[0]!));
      },
    };
  }

  test('an override counts until it is taken back, and only its learner sees it', async () => {
    const { ann, ben, adjust, entries, ownEntry } = await lateClass();
    const scores = async () => (await entries()).map((entry) => scoreOf(entry));
    await adjust(ann, { override: { score: 1.756, reason: ' <b>Outage</b> ' } });
    expect(await scores()).toEqual([1.76, 1]);
    expect(await ownEntry(ann)).toMatchObject({
      mark: { score: 1 },
      override: { score: 1.76, reason: '<b>Outage</b>' },
    });
    expect(await ownEntry(ben)).not.toHaveProperty('override');
    await adjust(ann, { due: 3 * day });
    await adjust(ben, { override: { score: 'excused', reason: 'Ill' } });
    expect(await scores()).toEqual([1.76, 'excused']);
    await adjust(ann, { override: null });
    expect((await entries())[0]).toMatchObject({ due: 3 * day });
    expect(await scores()).toEqual([1, 'excused']);
  });

  test('an override needs a reason, a possible score, and an assignment and learner of this class', async () => {
    const [{ ann, adjust }, other] = [await lateClass(), await lateClass()];
    for (const override of [
      { score: 1 },
      { score: 1, reason: ' ' },
      ...[-1, 2.01, '1', null].map((score) => ({ score, reason: 'a' })),
    ])
      await expect(adjust(ann, { override })).rejects.toThrow('not understood');
    await expect(adjust(ann, { item: 'jobs', due: day })).rejects.toThrow('no such lesson');
    await expect(other.adjust(ann, { due: day })).rejects.toThrow('no such learner');
  });

  test("an extension moves one person's deadline, but never before the class's", async () => {
    const { ask, ann, adjust, entries, ownEntry } = await lateClass();
    const late = async () => (await entries()).map(({ mark }) => mark?.late);
    await adjust(ann, { due: 1.5 * day });
    expect(await late()).toEqual([1, 1]);
    await adjust(ann, { due: 3 * day });
    expect(await late()).toEqual([undefined, 1]);
    expect(await ownEntry(ann)).toMatchObject({ due: 3 * day, isExtended: true });
    await ask('assign', { item, due: 4 * day });
    expect([(await ownEntry(ann)).due, (await ownEntry(ann)).isExtended]).toEqual([4 * day, undefined]);
    await adjust(ann, { due: noDeadline });
    expect(await ownEntry(ann)).not.toHaveProperty('due');
  });

  test("an earlier release's list of waivers leaves extensions alone", async () => {
    const { ask, ann, ben, adjust, entries } = await lateClass();
    await adjust(ann, { due: 3 * day });
    await ask('assign', { item, excused: [ben.id] });
    await ask('assign', { item, excused: [] });
    expect((await entries()).map(({ due }) => due)).toEqual([3 * day, day]);
  });

  test('a merge keeps the later deadline and an override, and erasing a learner deletes the reason', async () => {
    const { ask, database, ann, ben, adjust, entries } = await lateClass();
    await adjust(ann, { due: 3 * day });
    await adjust(ben, { due: 5 * day, override: { score: 2, reason: 'Private' } });
    await ask('merge', { learner: ben.id, into: ann.id });
    expect(await entries()).toMatchObject([{ due: 5 * day, override: { score: 2 } }]);
    for (const route of ['remove', 'erase']) await ask(route, { learner: ann.id });
    expect(await database.read("SELECT 1 FROM adjustments WHERE override LIKE '%Private%'")).toEqual([]);
  });

  test('a merge that would drop a mark is refused', async () => {
    const { ask, ann, ben, adjust, entries } = await lateClass();
    await adjust(ann, { override: { score: 0, reason: 'Missing' } });
    await adjust(ben, { override: { score: 2, reason: 'Oral check' } });
    await expect(ask('merge', { learner: ben.id, into: ann.id })).rejects.toMatchObject({ reason: 'marks differ' });
    await adjust(ann, { override: null });
    await ask('merge', { learner: ben.id, into: ann.id });
    expect(await entries()).toMatchObject([{ override: { score: 2, reason: 'Oral check' } }]);
  });

  test("a namesake's real name is kept, and a number that belongs to a name isn't mistaken for theirs", async () => {
    const { ask, join, ann, rows } = await lateClass();
    const twin = await join('Ann');
    await ask('roster', {
      people: ['Ben', 'Team', 'Team 2'].map((name) => ({ name, identity: { studentId: name } })),
      preview: false,
    });
    await ask('roster', { people: [{ name: 'Ben', identity: { studentId: '2' } }], preview: false });
    await ask('remove', { learner: ann.id });
    const realNames = ['Ben', 'Ann', 'Team', 'Team 2', 'Ben'];
    for (const list of [await rows(), (await ask<Gradebook>('gradebook')).rows])
      expect(list.map(({ name, realName = name }) => realName)).toEqual(realNames);
    await ask('edit-learner', { learner: twin.id, name: 'Anne', identity: {} });
    expect((await rows())[1]).not.toHaveProperty('realName');
  });
});

test.each<[string, Partial<Entry>, string]>([
  ['overdue homework', { due: 1 }, 'toDo'],
  ['full marks', { mark: { score: 2 } }, 'done'],
  ['a running exam', { isExam: true, item: 'shift/running' }, 'toDo'],
  ['a missed exam', { isExam: true }, 'closed'],
  ['an exam that was sat', { isExam: true, mark: { score: 0, grades: [{ verdict: 'gaveUp' }, null] } }, 'done'],
  ['excused homework', { override: { score: 'excused', reason: 'Ill' } }, 'closed'],
])("a learner's list has %s under the right heading", (_, entry, group) => {
  const assignment = { item, title: { en: '', ko: '' }, path: '', parts: ['0', '1'] };
  expect(groupOf({ ...assignment, ...entry }, { now: 2, exam: 'running' })).toBe(group);
});
