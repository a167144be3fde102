import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest';
import {
  itemAfter,
  minutesLeft,
  startTimes,
  withoutItem,
  withSwap,
} from '../../../../src/features/plans/model/agenda.ts';
import { actionsToReach } from '../../../../src/features/classroom/model/agenda-actions.ts';
import type { Batch, LearnerProgress, LearnerRow } from '../../../../src/features/classroom/model/protocol.ts';
import type { AgendaItem } from '../../../../src/features/plans/model/agenda.ts';
import { Classes } from '../../../../src/features/classroom/server/classes.ts';
import type { Database } from '../../../../src/features/classroom/server/database.ts';
import { headerOf, topologyOf } from '../../../../src/lab/index.ts';
import { placesIn, votesOn } from '../../../../src/features/classroom/ui/state/tally.ts';
import { kinds } from '../classroom/databases.ts';

const minute = 60_000;
const title = { ko: '제목', en: 'Title' };
const lesson = (folder: string): AgendaItem => ({ kind: 'lesson', title, minutes: 20, folder, who: 'pairs' });
const rest: AgendaItem = { kind: 'pause', title, minutes: 10 };
const items = [lesson('a'), rest, { ...lesson('demo'), who: 'shown' as const }, lesson('b')];

test('learners are sent to lessons, but not to breaks or demos', () => {
  expect([0, 1, 2, 4].map((at) => actionsToReach(items, at).map(({ type }) => type))).toEqual([
    ['agenda', 'lesson'],
    ['agenda'],
    ['agenda'],
    ['agenda'],
  ]);
  expect(['a', 'b', 'unplanned'].map((folder) => itemAfter({ items, at: 0 }, folder)?.folder)).toEqual([
    'b',
    undefined,
    'a',
  ]);
});

test('the class stays with its item and its clock while the plan changes around it', () => {
  const agenda = { items, at: 1, since: 5 };
  for (const changed of [
    withSwap(agenda, 0),
    withSwap(agenda, 1),
    withSwap(agenda, 2),
    withSwap(agenda, 3),
    withoutItem(agenda, 0),
    withoutItem(agenda, 3),
  ])
    expect([changed.items[changed.at], changed.since]).toEqual([rest, 5]);
  expect(withoutItem(agenda, 1)).toEqual({ items: items.toSpliced(1, 1), at: 1 });
});

test('an item that runs over delays the later ones', () => {
  const agenda = { items, at: 1, since: 0 };
  const times = (now: number): unknown[] => startTimes(agenda, now * minute).map((time) => time && time / minute);
  expect(times(4)).toEqual([undefined, 0, 10, 30, 50]);
  expect(times(13)).toEqual([undefined, 0, 13, 33, 53]);
  expect([-1, 4.5, 13].map((now) => minutesLeft(agenda, now * minute))).toEqual([10, 6, -3]);
});

const all = kinds();
afterAll(() => Promise.all(all.map(({ leave }) => leave())));

describe.each(all)('a class on $name', ({ open, empty }) => {
  const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'class');
  let database: Database;
  let classes: Classes;
  let now: number;
  let teacher: { code: string; key: string };
  let ada: { id: string; token: string };
  beforeEach(async () => {
    await empty();
    now = 1000;
    database = await open();
    classes = new Classes(database, () => now);
    teacher = await classes.create({ keepDays: 1 });
    ada = await classes.join(teacher.code, { name: 'Ada', language: 'en' });
  });
  afterEach(() => database.close());

  const row = async (): Promise<LearnerRow> => (await classes.rows(teacher.code))!.rows[0]!;
  /** Sends Ada's progress a second after the last time. */
  const save = async (progress: Partial<LearnerProgress>, hand = false): Promise<LearnerRow> => {
    now += 1000;
    const standing = { lesson: 'a', step: 'one', solved: [], hints: 0, ...progress };
    const batch: Batch = {
      batch: now,
      lab: 1,
      header,
      first: 0,
      count: 0,
      since: 0,
      now: 0,
      lines: '',
      hand,
      agreed: false,
      standing,
    };
    await classes.save(ada.token, batch, 0);
    return row();
  };

  test('keeps only its latest agenda, with the time at which the item began', async () => {
    for (const at of [0, 1]) await classes.act(teacher.code, teacher.key, { type: 'agenda', items, at });
    const latest = [{ n: 2, deed: { type: 'agenda', items, at: 1, since: now } }];
    expect((await classes.rejoin(ada.token)).actions).toEqual(latest);
    expect(await classes.actionsFor({ id: ada.id, class: teacher.code }, 0)).toEqual(latest);
  });

  test.each([{ type: 'lower' }, { type: 'hint', text: 'Look' }] as const)(
    'lowers the hand of a closed page on $type',
    async (action) => {
      await save({}, true);
      await classes.act(teacher.code, teacher.key, action, ['another']);
      expect((await row()).hand).toBe(true);
      await classes.act(teacher.code, teacher.key, action, [ada.id]);
      expect((await row()).hand).toBe(false);
    },
  );

  test('knows how old a command is, also when it is run again', async () => {
    const ages = [];
    for (const commandId of [1, 1, 2]) ages.push((await save({ command: 'ls', commandId })).commandSince);
    expect(ages).toEqual([2000, 2000, 4000]);
  });

  test('marks a shown solution until the step is solved without it', async () => {
    expect((await save({ solved: ['one'], shown: ['one'] })).records[0]!.shown).toEqual(['one']);
    expect((await save({})).records[0]!.shown).toEqual(['one']);
    expect((await save({ solved: ['one'] })).records[0]!.shown).toBeUndefined();
  });

  test('counts the votes and the steps of a learner who has moved on', async () => {
    await save({ solved: ['one'], guesses: { 'one/what': 'this' } });
    const rows = [await save({ lesson: 'b' })];
    expect(votesOn('a', 'one/what', rows)).toEqual(['this']);
    expect(placesIn('a', ['one'], rows)).toEqual({ atStep: [0], finished: 1, elsewhere: 0 });
    expect(placesIn('a', ['one', 'two'], rows)).toEqual({ atStep: [0, 0], finished: 0, elsewhere: 1 });
  });
});
