// @module-tag slow
import { afterAll, describe, expect, test } from 'vitest';
import type { RosterOutcome } from '../../../../src/features/classroom/model/people.ts';
import type { Batch } from '../../../../src/features/classroom/model/protocol.ts';
import { Sender, type LearnerState } from '../../../../src/features/classroom/model/sender.ts';
import { workLimits, type WorkEntry, type WorkReceipt } from '../../../../src/features/classroom/model/work/entries.ts';
import type { Classes } from '../../../../src/features/classroom/server/classes.ts';
import { statement } from '../../../../src/features/classroom/server/database.ts';
import { addAbsentLearner } from '../../../../src/features/classroom/server/people/roster.ts';
import { learnerTables } from '../../../../src/features/classroom/server/schema.ts';
import { hash } from '../../../../src/features/classroom/server/secrets.ts';
import { Watchers } from '../../../../src/features/classroom/server/watchers.ts';
import { kinds } from './databases.ts';
import { classIn, header, typed } from './people-class.ts';

const all = kinds();
afterAll(() => Promise.all(all.map(({ leave }) => leave())));

const entry = (name: string, body: string): WorkEntry => ({ name, version: 0, body });

/** An open page, for which half a minute passes with each look at the clock. */
function pageOf(classes: Classes, token: string, keys: string, solved?: string[]) {
  const standing = solved && { lesson: 'jobs', step: 'run', solved, hints: 0 };
  const state = {
    lab: 1,
    header,
    lines: typed(keys),
    now: header.start,
    standing,
    hand: false,
    agreed: false,
  } satisfies LearnerState;
  let time = 0;
  const sender = new Sender({
    token,
    heard: 0,
    state: () => state,
    clock: () => (time += 30_000),
    onActions: () => undefined,
    onEnded: () => undefined,
    post: <T>(_: string, batch: object) => {
      return classes.save(token, batch as Batch, 0) as Promise<T>;
    },
  });
  return { state, sender };
}

describe.each(all)('$name', ({ open }) => {
  test('a link works in a locked class and under a new key, and only its hash is stored', async () => {
    const { classes, database, code, key, join, links, ask } = await classIn(await open());
    const { id } = await join('Ann');
    await classes.setDoor(code, key, false);
    const token = (await links())[id]!;
    expect(await links()).toEqual({ [id]: token });
    expect(await database.read('SELECT hash FROM tokens WHERE learner = $1', id)).toEqual([{ hash: hash(token) }]);
    await database.write([statement('UPDATE classes SET key_hash = $2 WHERE code = $1', code, hash('new'))]);
    const second = (await ask<Record<string, string>>('links', { key: 'new' }))[id]!;
    for (const each of [token, second]) expect(await classes.rejoin(each)).toMatchObject({ id, name: 'Ann' });
  });

  test('replacing a link ends all earlier tokens and their streams', async () => {
    const { classes, database, code, join, links, ask, post } = await classIn(await open());
    const { id, token } = await join('Ann');
    const old = (await links())[id]!;
    let end!: () => void;
    const ended = new Promise<void>((resolve) => (end = resolve));
    await new Watchers(classes, database).watchActions(old, 0, { send: () => undefined, end });
    await ask('replace-link', { learner: id });
    await ended;
    expect(await classes.rejoin((await links())[id]!)).toMatchObject({ id });
    for (const each of [token, old]) await expect(classes.rejoin(each)).rejects.toThrow('no such learner');
    expect(await post('enrolled', { code, id })).toEqual({ isEnrolled: true });
  });

  test('neither a learner nor another class’s teacher gets at somebody’s work or link', async () => {
    const { classes, code, join, links, post } = await classIn(await open());
    const [ann, other] = [await join('Ann'), await join('Ann')];
    await post('store-work', { token: ann.token, entries: [entry('jobs', '1 abc')] });
    const fields = { learner: ann.id, id: ann.id, into: other.id, name: 'X', identity: {}, people: [], preview: false };
    for (const token of [other.token, (await links())[other.id]]) {
      expect(await post('read-work', { ...fields, token, names: ['jobs'] })).toEqual([]);
      expect(await post('list-work', { ...fields, token, known: 1 })).toMatchObject({ versions: [] });
      for (const name of ['links', 'replace-link', 'edit-learner', 'merge', 'roster'])
        await expect(post(name, { ...fields, code, token, key: token })).rejects.toThrow('not allowed');
    }
    const stranger = await classes.create({ keepDays: 1 });
    for (const name of ['replace-link', 'edit-learner', 'merge'])
      await expect(post(name, { ...fields, ...stranger })).rejects.toThrow('no such learner');
  });

  test('a long name stays whole, and is recognized by what an earlier release kept of it', async () => {
    const { join, post, code } = await classIn(await open());
    const [whole, cut] = ['Maria del Carmen Fernández de la Vega', 'Hubert Blaine Wolfeschlegelsteinhausen'];
    expect((await join(whole)).name).toBe(whole);
    await join(cut.slice(0, 24));
    for (const name of [whole, cut]) expect(await post('name-taken', { code, name })).toEqual({ isTaken: true });
  });

  test('a roster adds only new people, all or none', async () => {
    const { classes, database, code, key, join, ask, rows, links } = await classIn(await open());
    await join('ann lee');
    const long = 'Maria de los Ángeles Fernández-Rodríguez';
    const people = [
      { name: 'Lee, Ann', identity: { email: 'ann@example.org' } },
      { name: '김지우', identity: { studentId: '001' } },
      { name: '김지우', identity: { studentId: '002' } },
      { name: long, identity: {} },
      { name: long, identity: {} },
    ];
    const run = async (list: object[], preview = false) =>
      (await ask<RosterOutcome[]>('roster', { people: list, preview })).map(({ status }) => status).join();
    expect(await run(people, true)).toBe('completed,new,new,new,new');
    await expect(run([...people, { name: ' ', identity: {} }])).rejects.toThrow('not understood');
    await expect(run(Array.from({ length: 500 }, (_, i) => ({ name: `P${i}`, identity: {} })))).rejects.toThrow(
      'class full',
    );
    expect(await rows()).toHaveLength(1);
    await Promise.all([run(people), run(people)]);
    const added = (await rows()).slice(1);
    expect(added).toMatchObject(['김지우', '김지우 2', long, `${long} 2`].map((name) => ({ name, seen: 0 })));
    await ask('list-work', { token: (await links())[added[0]!.id], known: 0 });
    expect((await rows())[1]!.seen).toBeGreaterThan(0);
    await classes.remove(code, key, added[0]!.id);
    expect(await run(people.toReversed())).toBe('known,known,known,removed,known');
    expect(await run(['3', '2'].map((studentId) => ({ name: '김지우', identity: { studentId } })))).toBe('new,known');
    expect(await ask('name-taken', { name: long.toUpperCase() })).toEqual({ isTaken: true });
    expect(await addAbsentLearner(database, code, 'ann lee', 5)).toMatchObject({ name: 'ann lee 2' });
    await expect(ask('edit-learner', { learner: added[1]!.id, name: long, identity: {} })).rejects.toThrow(
      'name taken',
    );
  });

  test('a merge unites everything, and both devices go on', async () => {
    const { classes, database, code, key, join, ask, post, rows, links } = await classIn(await open());
    const [ann, twin] = [await join('Ann'), await join('Ann')];
    const name = 'swarmbox:progress:jobs';
    for (const [{ token }, step] of [
      [ann, 'run'],
      [twin, 'retry'],
    ] as const) {
      await pageOf(classes, token, step, [step]).sender.send();
      await post('store-work', {
        token,
        entries: [
          entry(name, JSON.stringify({ steps: { [step]: 'solved' } })),
          entry('jobs', `${step.length} ${step}`),
        ],
      });
    }
    await ask('edit-learner', { learner: twin.id, name: 'Annie', identity: { studentId: '007', email: '' } });
    await database.write([
      statement('UPDATE learners SET extra_minutes = 10 WHERE id = $1', twin.id),
      statement(
        `INSERT INTO submissions (id, learner, item, part, received, body) VALUES ($1, $1, 'a', 'b', 1, '')`,
        twin.id,
      ),
    ]);
    const tokens = [ann.token, twin.token, ...Object.values(await links())];
    await ask('merge', { learner: twin.id, into: ann.id });
    expect(await rows()).toMatchObject([
      {
        name: 'Ann',
        identity: { studentId: '007' },
        extraMinutes: 10,
        inputs: 5,
        records: [{ solved: ['run', 'retry'] }],
      },
    ]);
    expect((await classes.labFor(code, key, ann.id, 0)).parts).toHaveLength(1);
    for (const token of tokens) {
      const [progress, lab] = await post<WorkEntry[]>('read-work', { token, names: [name, 'jobs'] });
      expect([JSON.parse(progress!.body), lab!.body]).toMatchObject([
        { steps: { run: 'solved', retry: 'solved' } },
        '5 retry',
      ]);
    }
    expect(await database.read('SELECT id FROM submissions WHERE learner = $1', ann.id)).toHaveLength(1);
    for (const table of learnerTables)
      expect(await database.read(`SELECT * FROM ${table} WHERE learner = $1`, twin.id)).toEqual([]);
  });

  test('work has limits, which leave room for solutions, and of two writes at once only one is stored', async () => {
    const { join, post } = await classIn(await open());
    const { token } = await join('Ann');
    const store = async (...entries: WorkEntry[]) =>
      (await post<WorkReceipt[]>('store-work', { token, entries })).map((receipt) =>
        typeof receipt === 'number' ? 'stored' : receipt,
      );
    expect((await Promise.all([store(entry('jobs', '1 a')), store(entry('jobs', '1 b'))])).flat().sort()).toEqual([
      'conflict',
      'stored',
    ]);
    const large = '1 '.padEnd(workLimits.entry, 'a');
    expect(await store(entry('lab a', `${large}a`))).toEqual(['too large']);
    const labs = Array.from({ length: 10 }, (_, i) => entry(`lab ${i}`, large));
    expect((await store(...labs, entry('solved jobs/run', large))).slice(8)).toEqual(['stored', 'too large', 'stored']);
    for (const wrong of [entry('swarmbox:classes', '[]'), entry('solved jobs/run', ''), entry('jobs', '{}')])
      await expect(store(wrong)).rejects.toThrow('not understood');
  });

  test.each(['ls', ''])('a device that is left open with %j typed leaves the board to the one in use', async (keys) => {
    const { classes, join, rows } = await classIn(await open());
    const { token } = await join('Ann');
    const [idle, used] = [pageOf(classes, token, keys), pageOf(classes, token, 'abc')];
    for (let length = 3; length < 9; length++) {
      await idle.sender.send();
      used.state.lines = typed('a'.repeat(length));
      await used.sender.send();
      expect(await rows()).toMatchObject([{ inputs: length }]);
    }
    expect(idle.sender.isUpToDate).toBe(true);
    idle.state.lines = typed('ls -l');
    await idle.sender.send();
    expect(await rows()).toMatchObject([{ inputs: 5 }]);
  });
});
