import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { databaseValues } from '../../../src/client/storage/database-values.ts';
import { newBrowser, restoreBrowser } from './browser-storage.ts';

beforeEach(() => void newBrowser());
afterEach(restoreBrowser);

const refuse = (): never => {
  throw new DOMException('refused', 'InvalidStateError');
};

test('the next page finds what was written, and not what was deleted', async () => {
  const first = await databaseValues('two pages');
  first.set('kept', '1');
  first.set('deleted', '2');
  first.delete('deleted');
  const next = await databaseValues('two pages');
  expect([next.keys(), next.get('kept')]).toEqual([['kept'], '1']);
});

test('a blocked database is empty, and refuses writes', async () => {
  vi.spyOn(indexedDB, 'open').mockImplementation(refuse);
  const values = await databaseValues('blocked');
  expect(values.keys()).toEqual([]);
  expect(() => values.set('key', '1')).toThrow('blocked');
});

test('a dropped connection is reported, and opened again', async () => {
  const values = await databaseValues('dropped');
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementationOnce(refuse);
  expect(() => values.set('key', '1')).toThrow('blocked');
  await vi.waitFor(() => values.set('key', '2'));
  expect((await databaseValues('dropped')).get('key')).toBe('2');
});
