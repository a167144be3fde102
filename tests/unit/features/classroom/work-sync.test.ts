import { randomBytes } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LabStore } from '../../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../src/client/storage/memory.ts';
import { progressKey } from '../../../../src/client/storage/progress-store.ts';
import type { SavedLab } from '../../../../src/client/storage/saved-lab.ts';
import { setAsideKey } from '../../../../src/features/classroom/model/work/receive.ts';
import { WorkSync } from '../../../../src/features/classroom/model/work/sync.ts';
import { statement } from '../../../../src/features/classroom/server/database.ts';
import { entryStatement } from '../../../../src/features/classroom/server/people/work.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { storedProgress, withStep } from '../../../../src/lessons/model/progress.ts';
import { classIn, header, typed } from './people-class.ts';

const keysIn = (lab: SavedLab | undefined) =>
  lab?.lines.map(({ input }) => ('data' in input ? input.data : '')).join('');

function labAt(steps: readonly string[], keys: string, saved: number): SavedLab {
  const marks = steps.map((step) => ({ at: header.start, input: { type: 'mark', name: `step ${step}` } as const }));
  const lines = [...marks, ...typed(keys)].map((line, seq) => ({ ...line, seq }));
  return { header, lines, now: header.start + 1000, saved };
}

async function twoDevices() {
  const { join, post, ask, database } = await classIn(openSqlite(':memory:'));
  const { id, token } = await join('Ann');
  const network = { losesReceipts: false, requests: [] as string[] };
  const device = () => {
    const store = new LabStore(new MemoryBackend());
    const sync = new WorkSync({
      store,
      token,
      post: async <T>(name: string, body: object) => {
        network.requests.push(name);
        const answer = await post<T>(name, body);
        if (network.losesReceipts && name === 'store-work') throw new Error('The server was killed.');
        return answer;
      },
    });
    const save = (keys: string, saved: number, name = 'jobs') =>
      store.update((labs) => labs.put(name, { header, lines: typed(keys), now: header.start + 1000 + saved, saved }));
    const progress = () => storedProgress(store.values.get(progressKey('jobs')), 'jobs');
    return {
      store,
      sync,
      save,
      progress,
      keys: async (name = 'jobs') => keysIn(await store.load(name)),
      earlier: async () => (await store.earlierLabs('jobs')).map(({ lab }) => keysIn(lab)),
      solve: (step: string, keys = step) => {
        store.values.set(progressKey('jobs'), JSON.stringify(withStep(progress(), step, 'solved')));
        return save(keys, 1, `solved jobs/${step}`);
      },
    };
  };
  const [a, b] = [device(), device()];
  const settle = async () => {
    for (const { sync } of [a, b, a, b]) await sync.exchange();
  };
  return { a, b, settle, network, ask, database, id };
}

test('a lab that was only opened gives way to work from elsewhere, even to an undo on a slow clock', async () => {
  const { a, b, settle } = await twoDevices();
  await a.save('one', 500);
  await settle();
  for (const keys of ['one two', 'on']) {
    await b.save(keys, 10);
    await b.sync.exchange();
    await a.save((await a.keys())!, 900);
    await settle();
    expect([await a.keys(), await b.keys()]).toEqual([keys, keys]);
  }
});

test('after offline work on both devices, the newer lab opens and the other is an earlier lab', async () => {
  const { a, b, settle } = await twoDevices();
  await a.save('older', 1);
  await b.save('newer', 2);
  await settle();
  for (const each of [a, b]) expect([await each.keys(), await each.earlier()]).toEqual(['newer', ['older']]);
});

test.each(['a', 'b'] as const)(
  'a lab that is further along opens on both, even if it’s older (%s sends first)',
  async (first) => {
    const devices = await twoDevices();
    const { a, b, settle } = devices;
    await a.store.update((labs) => labs.put('jobs', labAt(['one', 'two'], 'further', 1)));
    await b.store.update((labs) => labs.put('jobs', labAt(['one'], 'newer', 2)));
    await devices[first].sync.exchange();
    await settle();
    expect([await a.keys(), await b.keys(), await b.earlier()]).toEqual(['further', 'further', ['newer']]);
  },
);

test('a merge of two learners keeps the lab that is further along', async () => {
  const { join, post, code, key } = await classIn(openSqlite(':memory:'));
  const [from, into] = [await join('Ann'), await join('Ann')];
  const stores = [labAt(['one'], 'newer', 2), labAt(['one', 'two'], 'further', 1), undefined].map((lab, i) => {
    const store = new LabStore(new MemoryBackend());
    return { lab, store, sync: new WorkSync({ store, post, token: (i === 0 ? from : into).token }) };
  });
  for (const { lab, store, sync } of stores) {
    if (lab) await store.update((labs) => labs.put('jobs', lab));
    else await post('merge', { code, key, learner: from.id, into: into.id });
    await sync.exchange();
  }
  expect(keysIn(await stores[2]!.store.load('jobs'))).toBe('further');
});

test('nothing is sent to a class that has ended, and everything once it’s reopened', async () => {
  const { a, b, settle, network, ask } = await twoDevices();
  await ask('end');
  await a.save('late', 1);
  for (let i = 0; i < 3; i++) {
    await expect(a.sync.sendNews()).rejects.toThrow('class ended');
    await expect(a.sync.exchange()).rejects.toThrow('class ended');
  }
  expect(network.requests.filter((name) => name === 'store-work')).toHaveLength(1);
  await ask('term', { endsAt: 1_000_000 });
  await settle();
  expect(await b.keys()).toBe('late');
});

test('only the device whose unsent work was set aside has to say so', async () => {
  const { a, b, settle } = await twoDevices();
  const marks = () => [a, b].map(({ store }) => store.values.get(setAsideKey('jobs')));
  await a.save('one', 1);
  await settle();
  await b.save('sent', 2);
  await settle();
  expect(marks()).toEqual([undefined, undefined]);
  await a.save('unsent', 3);
  await b.save('newer', 4);
  await b.sync.exchange();
  await settle();
  expect(marks()).toEqual(['3', undefined]);
});

test('a deleted lab goes away everywhere, but labs that the browser has lost come back', async () => {
  const { a, b, settle } = await twoDevices();
  await a.save('one', 1);
  await a.solve('run');
  await settle();
  await a.store.update(async (labs) => Promise.all((await labs.keys()).map(labs.delete)));
  await settle();
  expect(await a.keys()).toBe('one');
  await a.store.update((labs) => labs.delete('jobs'));
  await settle();
  expect([await b.keys(), await b.earlier()]).toEqual([undefined, ['one']]);
});

test('a server that was restored from a backup gets the newer work again', async () => {
  const { a, b, settle, database, id } = await twoDevices();
  await a.save('one', 1);
  await a.sync.exchange();
  const [backup] = await database.read<{ body: string }>('SELECT body FROM work');
  await a.save('two', 2);
  await a.solve('run');
  await a.sync.exchange();
  await database.write([statement('DELETE FROM work'), entryStatement(id, 'jobs', backup!.body)]);
  await settle();
  expect([await b.keys(), await b.keys('solved jobs/run')]).toEqual(['two', 'run']);
});

test('a shift only moves forward, and an incident’s first ending is final', async () => {
  const { a, b, settle } = await twoDevices();
  const key = 'swarmbox:shift:1';
  a.store.values.set(key, JSON.stringify({ opened: 1, finished: ['first'] }));
  b.store.values.set(key, JSON.stringify({ opened: 3, finished: ['again', 'second'] }));
  await settle();
  for (const { store } of [a, b])
    expect(JSON.parse(store.values.get(key)!)).toEqual({ opened: 3, finished: ['first', 'second'] });
});

test('secrets stay in the browser, and a lab that is too large is reported without holding up the rest', async () => {
  const { a, database, network } = await twoDevices();
  for (const key of ['class', 'classes', 'people', 'shift-marks:a']) a.store.values.set(`swarmbox:${key}`, 'secret');
  const input = {
    type: 'file.write',
    host: 'a',
    path: '/a',
    content: randomBytes(760_000).toString('base64'),
  } as const;
  await a.store.update((labs) =>
    labs.put('lab big', { header, lines: [{ at: header.start, seq: 0, input }], now: header.start }),
  );
  await a.solve('run');
  expect([await a.sync.sendNews(), await a.sync.sendNews()]).toEqual([false, false]);
  expect([[...a.sync.tooLarge.value.keys()], network.requests]).toEqual([['lab big'], ['store-work']]);
  expect(await database.read('SELECT name FROM work ORDER BY name')).toEqual([
    { name: 'solved jobs/run' },
    { name: progressKey('jobs') },
  ]);
});

test('whatever two devices do, they end up with all that was solved and the same lab, and then fall silent', async () => {
  const move = fc.tuple(
    fc.constantFrom('a', 'b'),
    fc.constantFrom('type', 'solve', 'delete', 'exchange', 'news', 'killed'),
    fc.nat(5),
  );
  await fc.assert(
    fc.property(fc.array(move, { maxLength: 30, size: 'max' }), async (moves) => {
      const { settle, network, ...devices } = await twoDevices();
      const solved = new Set<string>();
      for (const [who, what, n] of moves) {
        const device = devices[who];
        network.losesReceipts = what === 'killed';
        if (what === 'type') await device.save(`${await device.keys()}${who}`, n);
        else if (what === 'solve') await device.solve(`s${n}`, who).then(() => solved.add(`s${n}`));
        else if (what === 'delete') await device.store.update((labs) => labs.delete('jobs'));
        else if (what === 'news') await device.sync.sendNews();
        else await device.sync.exchange().catch(() => undefined);
      }
      network.losesReceipts = false;
      await settle();
      expect(await devices.a.keys()).toBe(await devices.b.keys());
      for (const device of [devices.a, devices.b]) {
        expect(new Set(Object.keys(device.progress().steps))).toEqual(solved);
        for (const step of solved) expect(await device.keys(`solved jobs/${step}`)).toBeDefined();
      }
      network.requests = [];
      await settle();
      expect(new Set(network.requests)).toEqual(new Set(['list-work']));
    }),
    { seed: 7, numRuns: 40 },
  );
});
