import { expect, it, vi } from 'vitest';
import { MemoryBackend } from '../../../../src/client/storage/memory.ts';
import { recover, type StrandedPage } from '../../../../src/ui/offline/recovery.ts';
import { SafeStore } from '../../../../src/ui/storage/safe-store.ts';

const pageWith = (changes: Partial<StrandedPage> = {}): StrandedPage => ({
  path: '/en/nodes/',
  release: 'old',
  store: new SafeStore(new MemoryBackend().values),
  servedRelease: () => Promise.resolve('new'),
  save: () => Promise.resolve(true),
  ...changes,
});

it.each([
  ['the server is out of reach', undefined],
  ['the server has the same release', 'old'],
])('waits while %s', async (_, served) => {
  expect(await recover(pageWith({ servedRelease: () => Promise.resolve(served) }))).toBe('wait');
});

it('reloads a page once for each release, even if servers take turns', async () => {
  const old = pageWith();
  const next = { ...old, release: 'new', servedRelease: () => Promise.resolve('old') };
  const actions = [];
  for (const page of [old, next, old, next, { ...old, path: '/en/lab/' }]) actions.push(await recover(page));
  expect(actions).toEqual(['reload', 'reload', 'ask', 'ask', 'reload']);
});

it('asks if work would be lost', async () => {
  expect(await recover(pageWith({ save: () => Promise.resolve(false) }))).toBe('ask');
});

it('asks if it cannot remember that it has reloaded', async () => {
  const page = pageWith();
  vi.spyOn(page.store, 'writeJson').mockReturnValue(false);
  expect(await recover(page)).toBe('ask');
});
