import { afterEach, expect, test, vi } from 'vitest';
import { filePassage, ownValues } from '../../../src/sharing/private/index.ts';
import { setConfirmed, unconfirmed } from '../../../src/ui/sharing/confirmed-values.ts';
import { memoryStorage } from './memory-storage.ts';

const found = ownValues([filePassage('a', 'sunflower\nmarigold')]);
const asked = (): string[] => unconfirmed()(found).map(({ value }) => value);

afterEach(() => vi.unstubAllGlobals());

function browserWith(storage: Storage | undefined): void {
  vi.stubGlobal('localStorage', storage);
  vi.stubGlobal('dispatchEvent', () => true);
}

test('a confirmed value is not stored, and is not asked about until it is left out again', () => {
  const storage = memoryStorage();
  browserWith(storage);
  setConfirmed(found.slice(0, 1), true);
  expect(asked()).toEqual(['marigold']);
  expect(storage.getItem('swarmbox:confirmed')).toMatch(/^\{"salt":"[\d,]+","sums":\[\d+\]\}$/);
  setConfirmed(found, false);
  expect(asked()).toEqual(['sunflower', 'marigold']);
});

test('without storage, every value is asked about', () => {
  browserWith(undefined);
  setConfirmed(found, true);
  expect(asked()).toEqual(['sunflower', 'marigold']);
});
