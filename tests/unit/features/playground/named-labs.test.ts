import { afterEach, beforeEach, expect, test } from 'vitest';
import type { LabStore } from '../../../../src/client/storage/lab-store.ts';
import { NamedLabs } from '../../../../src/features/playground/model/named-labs.ts';
import type { SavedLab } from '../../../../src/client/storage/saved-lab.ts';
import { headerOf, topologyOf } from '../../../../src/lab/index.ts';
import { fillDatabase, keysIn, newBrowser, restoreBrowser } from '../../client/browser-storage.ts';

const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'lab');
const start: SavedLab = { header, lines: [], now: header.start + 1 };

let store: LabStore;
let named: NamedLabs;

beforeEach(async () => {
  store = newBrowser();
  named = new NamedLabs(store);
  await named.create('Mine', start);
  await store.update(async (labs) => {
    await labs.put('lab S3', start);
    await labs.put('lab Mine', { ...start, now: start.now + 5, saved: 7 });
    await labs.put('earlier/lab Mine/6', { ...start, saved: 6 });
    await labs.put('nodes', start);
  });
});
afterEach(restoreBrowser);

test('labs are listed, renamed and deleted with all that belongs to them', async () => {
  expect((await named.list()).map(({ name, saved }) => [name, saved])).toEqual([
    ['Mine', 7],
    ['S3', undefined],
  ]);

  const name = 'a / b $& c';
  expect(await named.rename('Mine', name)).toBe(name);
  expect(await keysIn(store)).toEqual([`earlier/lab ${name}/6`, 'lab S3', `lab ${name}`, 'nodes', `start ${name}`]);
  expect(await named.startOf(name)).toMatchObject({ now: start.now });
  expect((await store.load(`lab ${name}`))?.now).toBe(start.now + 5);

  await named.delete(name);
  expect(await keysIn(store)).toEqual(['lab S3', 'nodes']);
  expect(await named.startOf(name)).toBeUndefined();
});

test('a built-in lab keeps its start, also under a new name', async () => {
  const builtIn = { ...start, now: start.now + 30 };
  expect(await named.startOf('S3', builtIn)).toBe(builtIn);
  expect(await named.startOf('S3', { ...builtIn, header: { ...header, seed: 'other' } })).toMatchObject({ header });
  await named.rename('S3', 'Renamed', builtIn);
  expect(await named.startOf('Renamed')).toMatchObject({ now: builtIn.now });
});

test('a name that is taken gets a number', async () => {
  expect(await named.create('Mine', start)).toBe('Mine 2');
  expect(await named.rename('S3', 'Mine')).toBe('Mine 3');
});

test.each([0, 1, 2])(
  'a rename with room for %i of 3 entries reports full storage, and deletes nothing',
  async (room) => {
    const before = await keysIn(store);
    fillDatabase(room);
    await expect(named.rename('Mine', 'Yours')).rejects.toMatchObject({ problem: 'full' });
    expect(await keysIn(store)).toEqual(before);
  },
);
